// What `cluster start` prints about its cluster, in English.

import { FLOTILLA } from "#core/base/command_name.ts";
import { reasonsOf } from "#core/base/reason.ts";
import { ETCD_LINE } from "./sentences.ts";

/** start_sentences_zh.ts translates them. */
export const CLUSTER_SENTENCES = {
  startsMembers: (logs: string) => `Starting the members. Their logs go to ${logs}`,
  startsWith: (flags: string) => `Starting the members with ${flags}`,
  viewAt: (url: string) => `Live view: ${url}`,
  hasStopped: (data: string) => `The cluster has stopped.${data && ` Its data is in ${data}.`}`,

  noEtcdFound: () =>
    `Found no etcd in this Procfile, so cluster run controls only its processes: ${ETCD_LINE}.`,
  isReady: () => "The cluster is ready. Ctrl-C stops it.",
  atSite: (site: string) => `site ${site}`,
  alarmIsOn: (alarm: string) =>
    `The ${alarm} alarm is active: puts fail until you fix its cause and run ${FLOTILLA} ctl alarm disarm.`,
  staysDown: (name: string, run: string) =>
    `${name} has lost its data and stays down. Replace it: ${run} remove ${name}, then add.`,
  flagsRow: (flags: string) => `Flags:        ${flags}`,
  logsRow: (logs: string) => `Logs:         ${logs}    (--raw-logs prints them here)`,
  writeRow: (command: string) => `Write to it:  ${command}`,
  breakRow: (command: string) => `Break it:     ${command}`,
  otherFaultsRow: (verbs: string) => `              (also: ${verbs})`,
  watchRow: (url: string) => `Watch it:     ${url}`,
  otherViewRow: () => "              (or enter a member's URL in the web UI's live view)",

  started: (name: string) => `${name} started.`,
  startedAsLearner: (name: string) => `${name} started as a learner.`,
  wentDown: (name: string) => `${name} is down.`,
  exited: (name: string, logLine: string) => `${name} exited: ${logLine}.`,
  wasPaused: (name: string) => `${name} is paused.`,
  resumed: (name: string) => `${name} resumed.`,
  promoted: (name: string) => `${name} was promoted to a voter.`,
  wasWiped: (name: string) => `${name} lost its data.`,
  leftCluster: (name: string) => `${name} was removed from the cluster.`,
  becameLeader: (name: string) => `${name} is the leader.`,
  awaitsElection: () => "There is no leader: writes wait for an election.",
  oneWay: (near: string, far: string) => `from ${near} to ${far}`,
  bothWays: (near: string, far: string) => `from ${near} to ${far}, in both directions`,
  routeCut: (route: string) => `The network is cut ${route}.`,
  routeHealed: (route: string) => `The network is healed ${route}.`,
  routeDelayed: (ms: number, route: string) => `Messages take ${ms} ms longer ${route}.`,
  delayOver: (route: string) => `The delay is over ${route}.`,
};

export const REPORT = reasonsOf(CLUSTER_SENTENCES);
