// What a member logs while it starts. Tools search for etcd's wording, so each line keeps it where etcd has one.

import { reasonsOf } from "../../base/reason.ts";

/** The bootstrap lessons show these too, so start_sentences_zh.ts translates them. */
export const START_SENTENCES = {
  nameNotListed: (name: string, url: string) =>
    `couldn't find local name "${name}" in the initial cluster configuration; add ${name}=${url} to --initial-cluster, or set --name to a name that is in it`,
  listedAsOther: (name: string, listed: string) =>
    `couldn't find local name "${name}" in the initial cluster configuration, which calls this member's URL ${listed}; set --name to ${listed}, or correct the list`,
  urlNotAdvertised: (listed: string, advertised: string) =>
    `--initial-cluster has ${listed} but missing from --initial-advertise-peer-urls=${advertised}; make the two agree`,
  nameOfOther: (listed: string, advertised: string, name: string) =>
    `--initial-cluster has ${listed} but missing from --initial-advertise-peer-urls=${advertised}; make the two agree, or start it with --name ${name}, as the list calls it`,
  urlNotListed: (advertised: string, listed: string) =>
    `--initial-advertise-peer-urls has ${advertised} but missing from --initial-cluster=${listed}; make the two agree`,
  duplicateUrl: (list: string, url: string, first: string, second: string) =>
    `initial cluster ${list} has duplicate url (${url} of ${first} and ${second}); each member needs peer URLs of its own`,
  notAnEntry: (entry: string, why: string) =>
    `--initial-cluster: "${entry}": ${why}; write name=http://host:2380`,
  foundsAlone: (name: string) =>
    `${name} has a token but no --initial-cluster, so it founded a cluster of its own; to form one with others, list them all in --initial-cluster, and start each with a new --data-dir`,
  flagsIgnored: (flags: string) =>
    `the data-dir already holds this member: ${flags} ignored, they only have an effect at the first start`,

  awaitsPeers: (found: number, missing: number) => `found ${found} peer(s), waiting for ${missing} more`,
  clusterFull: (token: string) =>
    `failed to join discovery cluster (discovery: cluster is full); discovery token ${token} is used up`,
  addInstead: () => "join that cluster with member add, or use a new token for another",
  becomesProxy: () => "discovery cluster full, falling back to proxy",
  noOwnRecord: (name: string, list: string) =>
    `cannot find local etcd member "${name}" in SRV records (${list})`,
  addRecord: (urls: string) => `let one of the records point to ${urls}, this member's advertised peer URL`,

  hasMajority: (name: string, leader: string) => `${name} has a majority now, and ${leader} is the leader.`,
  serves: () => "ready to serve client requests",
};

export const SAY_AT_START = reasonsOf(START_SENTENCES);
