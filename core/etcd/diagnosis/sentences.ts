// The sentences of a diagnosis, in English.

import { type Reason, reasonsOf } from "../../base/reason.ts";

const be = (count: number) => count === 1 ? "is" : "are";
const share = (up: number, all: number) => `${up} of ${all} member${all === 1 ? "" : "s"} ${be(up)}`;

/** Pages show these too, so sentences_zh.ts translates them. */
export const SHARED_SENTENCES = {
  comma: (first: string, next: string) => `${first}, ${next}`,
  and: (first: string, last: string) => `${first} and ${last}`,
  or: (first: string, last: string) => `${first} or ${last}`,
  itsDataDir: () => "its data directory",

  upCount: (up: number, all: number, needed: number) =>
    `${share(up, all)} up, and ${needed} ${be(needed)} needed`,
  reachableCount: (up: number, all: number, needed: number) =>
    `${share(up, all)} reachable, and ${needed} ${be(needed)} needed`,
  waiting: (name: string, count: string) => `${name} is waiting for a majority: ${count}.`,
  majorityLost: (name: string, count: string) =>
    `${name} has lost its majority: ${count}. Writes and linearizable reads fail.`,
  keepLastCopy: (dataDir: string) =>
    `If the others are gone for good, back up ${dataDir}: it may be the last copy.`,
  clusterWaits: (count: string) => `The cluster is waiting for a majority: ${count}.`,
  start: (names: string) => `Start ${names}.`,
  startSome: (count: number, names: string) => `Start ${count} of ${names}.`,

  storedList: (name: string, dataDir: string, list: string) =>
    `${name} belongs to another cluster than its flags describe. Its data in ${dataDir} lists ${list}, so --initial-cluster is ignored.`,
  storedId: (name: string, dataDir: string) =>
    `${name} belongs to another cluster than its flags describe. Its data in ${dataDir} has the cluster ID of an earlier start, so --initial-cluster-token and --initial-cluster-state are ignored.`,
  useFlags: (dataDir: string) => `To follow the flags, stop it, rename ${dataDir} and start it again.`,
  growInstead: () => "To keep its keys instead, add the others one by one with etcdctl member add.",

  otherCluster: (name: string, names: string) => `${name} is not in the same cluster as ${names}.`,
  otherToken: () =>
    "The member lists agree, so either --initial-cluster-token differs, or one side has data from an earlier cluster.",
  otherList: (ours: string, theirs: string) =>
    `The member list is ${ours} here, but ${theirs} there: either --initial-cluster differs, or one side has data from an earlier cluster.`,
  copyFlags: (name: string, dataDir: string, flag: string, model: string) =>
    `Stop ${name}, rename ${dataDir}, and start it with the ${flag} that ${model} was first started with.`,
  agreeOn: (flag: string) =>
    `Give all members the same ${flag}, and rename the data directory of each one that was first started differently.`,
  orAgreeOn: (flag: string) =>
    `For a new cluster instead, give all members the same ${flag}, and rename the data directory of each one that was first started differently.`,
  findOwnData: (name: string) =>
    `${name} has run with other data before: start it with that --data-dir. If that data is lost, replace it with etcdctl member remove and member add.`,
  notListed: (name: string, urls: string, dataDir: string) =>
    `To join that cluster, run etcdctl member add ${name} --peer-urls=${urls} there, stop ${name}, rename ${dataDir}, and start it with --initial-cluster-state existing.`,
  unknownCaller: (name: string, urls: string, list: string) =>
    `Another cluster counts ${name} as a member and dials it from ${urls}, but ${name}'s own cluster is ${list}.`,
  eitherJoins: (name: string, dataDir: string) =>
    `If ${name} belongs there, stop it, rename ${dataDir}, and start it with that cluster's --initial-cluster and --initial-cluster-token. If the caller belongs here, it needs etcdctl member add, an empty data directory and --initial-cluster-state existing.`,
};

/** Only a real member has the evidence for these. */
const LOG_SENTENCES = {
  noLeader: (name: string) =>
    `${name} reaches a majority, but has no leader. Either the leader cannot reach it, or --election-timeout is too short for this network or disk.`,
  noMembership: (name: string) =>
    `${name} has not received the member list yet. Start the other members: their leader will send it.`,

  foundedOwn: (name: string) =>
    `${name} was added to a running cluster, but has a cluster of its own: it was first started with --initial-cluster-state new, or on old data.`,
  restartAsExisting: (name: string, dataDir: string) =>
    `Stop ${name}, rename ${dataDir}, and start it with --initial-cluster-state existing.`,
  neverStarted: (id: string, url: string) =>
    `Member ${id} was added with the peer URL ${url}, but has never started. Start it there with --initial-cluster-state existing.`,
  removeAdded: (id: string) => `If it was added by mistake, run etcdctl member remove ${id}.`,
  cannotRemove: () =>
    "Removing it needs a majority too. If none can be reached, stop all members, back up their data, and restart only the most up-to-date one, once, with --force-new-cluster.",
  removed: (name: string, urls: string, dataDir: string) =>
    `${name} was removed from its cluster, and its ID cannot be used again. To bring it back, run etcdctl member add ${name} --peer-urls=${urls}, rename ${dataDir}, and start it with --initial-cluster-state existing.`,
  lostLog: (name: string, dataDir: string) =>
    `${name} has lost entries that it had acknowledged: ${dataDir} was emptied, or replaced by an older copy. Start it with its latest data. If that is lost, run etcdctl member remove and member add, rename ${dataDir}, and start it with --initial-cluster-state existing.`,

  refused: (name: string, url: string) =>
    `Nothing listens at ${url}: ${name} is not running, or its --listen-peer-urls has another address.`,
  worksWithout: () => "The cluster works without it, and it will catch up once you start it.",
  restartOrReplace: (id: string) =>
    `The cluster works without it. Start it again; if its data is lost, run etcdctl member remove ${id} and add it again.`,
  starting: (name: string, url: string) =>
    `${name} answers at ${url}, but is still starting. Its log says what it waits for.`,
  closed: (name: string, url: string) =>
    `Connections to ${url} are closed without an answer: ${name} is down behind a proxy, or another program has that port.`,
  silent: (name: string, url: string) =>
    `${name} does not answer at ${url}. Check whether it is paused or overloaded, or the network drops its packets.`,
  maybeClientPort: () =>
    "Check too that this is its peer port: a client port is silent until there is a leader.",
  unreachable: (name: string, url: string) =>
    `${name} cannot be reached at ${url}. Check that address, that its machine is up, and that no firewall blocks the port.`,
  unresolved: (name: string, url: string) =>
    `The host name in ${name}'s peer URL, ${url}, does not resolve. Add it to DNS or /etc/hosts, or start the container of that name.`,
  clientPort: (name: string, url: string) =>
    `${name}'s peer URL, ${url}, leads to a client port. Check whether its --listen-client-urls and --listen-peer-urls are swapped.`,
  notEtcd: (name: string, url: string) =>
    `${name}'s peer URL, ${url}, leads to a program that is not a member. Free that port for ${name}.`,
  otherMember: (name: string, url: string) =>
    `${name}'s peer URL, ${url}, leads to another member of this cluster, or to an incompatible release. Check ${name}'s --data-dir, --listen-peer-urls and version.`,
  speaksTls: (name: string, url: string) =>
    `${name}'s peer URL is ${url}, but that port expects TLS. Start ${name} with http:// in --listen-peer-urls.`,
  speaksHttp: (name: string, url: string) =>
    `${name}'s peer URL is ${url}, but that port speaks plain HTTP. Start ${name} with https:// in --listen-peer-urls, and with --peer-cert-file and --peer-key-file.`,
  correctFlag: () => "If the URL is what is wrong, correct --initial-cluster.",
  correctList: () =>
    "If the URL is what is wrong, correct --initial-cluster wherever it has that URL, and rename those members' data directories, which remember it.",
  updateUrl: (id: string) => `If the URL is what is wrong, run etcdctl member update ${id} --peer-urls=URL.`,

  refuses: (checker: string, name: string, cause: string) => `${checker} refuses ${name}: ${cause}.`,
  rejected: (checker: string, name: string) =>
    `${checker} refuses ${name}'s TLS connections, and its log says why. Check ${name}'s --peer-cert-file against ${checker}'s --peer-trusted-ca-file, --peer-cert-allowed-cn, --peer-cert-allowed-hostname and --peer-crl-file.`,
  ownCertificate: (name: string, file: string, cause: string) =>
    `Peers cannot accept ${name} with --peer-cert-file ${file}: ${cause}.`,

  ownClientPort: (name: string, url: string, listening: string) =>
    `Peers dial ${name} at ${url}, which is its client port; it listens for them at ${listening}.`,
  swapPorts: (name: string) =>
    `Restart ${name} with --listen-client-urls and --listen-peer-urls swapped. If the list is what is wrong, put the peer ports in --initial-cluster and --initial-advertise-peer-urls, and rename the data directories, which remember it.`,
  listensElsewhere: (name: string, url: string, listening: string) =>
    `Peers dial ${name} at ${url}, but it listens for them at ${listening}.`,
  listenAt: (name: string, url: string) => `Restart ${name} with --listen-peer-urls ${url}.`,
  storedUrl: (name: string, url: string, dataDir: string, listening: string) =>
    `Peers dial ${name} at ${url}, but it listens for them at ${listening}. That URL is stored in ${dataDir}, which overrides --initial-cluster and --initial-advertise-peer-urls.`,
  moveUrl: (url: string, id: string, wanted: string) =>
    `Restart it with --listen-peer-urls ${url}. To move it, run etcdctl member update ${id} --peer-urls=${wanted} while the cluster works, and only then change its flags.`,
  orNewCluster: () => "For a new cluster instead, give it another --data-dir.",
};

export const SAY = reasonsOf({ ...SHARED_SENTENCES, ...LOG_SENTENCES });

/** "a, b and c". There must be at least one name. */
export function joined(names: readonly (string | Reason)[], last: "and" | "or"): string | Reason {
  return names.reduce((list, name, at) => SAY[at === names.length - 1 ? last : "comma"](list, name));
}

export function inEnglish(sentences: readonly Reason[]): string {
  return sentences.map(({ text }) => text).join(" ");
}
