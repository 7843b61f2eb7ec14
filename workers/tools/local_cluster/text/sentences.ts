// What `cluster run` and `cluster view` print, in English. A line that starts with two spaces is a command.

import { FLOTILLA } from "#core/base/command_name.ts";
import { reasonsOf } from "#core/base/reason.ts";

const NEEDS_START = `needs a cluster from ${FLOTILLA} cluster start.`;
export const ETCD_LINE = "a line must start etcd itself, with an HTTP client URL on loopback";

/** sentences_zh.ts translates them. */
export const RUN_SENTENCES = {
  liveView: (url: string) => `Live view: ${url}\nCtrl-C closes it. The members keep running.`,
  faultsRemain: () => `The injected faults still hold. To end them, run:`,

  row: (start: string, facts: string) => `${start}  ${facts}`,
  facts: (first: string, next: string) => `${first}, ${next}`,
  running: () => "running",
  paused: () => "paused",
  stopped: () => "stopped",
  absent: () => "stopped or disconnected",
  notOnLoopback: (url: string) => `not on loopback, at ${url}`,
  leader: () => "leader",
  learner: () => "learner",
  wiped: () => "wiped",
  cutOff: (names: string) => `cut off from ${names}`,
  delayed: (ms: number, name: string) => `+${ms} ms to ${name}`,
  addedByHand: (name: string, isLeader: number) =>
    `${name}${isLeader ? ", the leader," : ""} was added by hand: partitions and delays do not apply to it.`,
  leaderIs: (name: string) => `The leader is ${name}.`,
  withoutMemberList: () => "No member has sent its member list.",
  withoutLeader: () => "There is no leader.",
  share: (names: string, count: number, all: number) =>
    `${names} ${count > 1 ? "are" : "is"} ${count} of ${all} voters`,
  minority: (share: string) => `${share}, a minority. A write there times out:`,
  majority: (share: string, hasLeader: number) =>
    `${share}, a majority. A write there succeeds${hasLeader ? "" : ", once they have elected a leader"}:`,
  noDirectQuorum: (share: string) =>
    `${share}, but none of them reaches a quorum directly. A write there times out:`,
  cutFromLeader: (names: string, leader: string) =>
    `${names} cannot reach the leader, ${leader}. A write there times out:`,
  servedPart: (names: string, leader: string) =>
    leader === ""
      ? `${names} can reach whichever member is elected. A write there succeeds, once they have elected a leader:`
      : `${names} form a quorum with ${leader} as the leader. A write there succeeds:`,
  dependsOnElection: (share: string, names: string) =>
    `${share}, a majority, with cuts between them. Only ${names} can be elected, and a write needs a member that reaches the winner. Try it:`,
  dependsOnDelays: (share: string) =>
    `${share}, a majority. They can commit only if the delays between them are well below the election timeout. Try it:`,
  dependsOnUnseen: (share: string, names: string) =>
    `${share}, a majority, but this machine cannot see ${names}, which may be stopped. Try it:`,

  waitingFor: (what: string) => `Waiting for ${what}`,
  because: (what: string, obstacle: string) => `${what}: ${obstacle}`,
  gaveUp: (what: string, seconds: number, obstacle: string) =>
    `gave up waiting for ${what} after ${seconds} s: ${obstacle}`,
  noResponse: () => "no response yet",
  clusterAt: (address: string) => `the cluster on ${address}`,
  aLeader: () => "a leader",
  toStop: (process: string) => `${process} to stop`,
  allToStop: () => "the processes to stop",
  toJoin: (name: string) => `${name} to join`,
  toCatchUp: (name: string) => `${name} to catch up`,
  toLearnOf: (name: string) => `the members to learn of ${name}`,
  toChange: (change: string) => `the cluster to ${change}`,
  change: (verb: string, name: string) => `${verb} ${name}`,
  noneElected: () => "none is elected",
  tooFewRun: (up: number, all: number, quorum: number) =>
    `${up} of ${all} voters running; a quorum is ${quorum}`,
  noMemberList: () => "no member has sent its member list",
  lacksQuorum: (name: string) => `${name} cannot reach a quorum`,
  leaderUnknown: () => "not all members know the leader yet",
  lacksLeader: () => "there is no leader",
  lags: (name: string, catchingUp: string) => `${name} is ${catchingUp}`,
  itLags: (catchingUp: string) => `it is ${catchingUp}`,
  listIsOld: (name: string) => `${name} is behind`,
  notApplied: () => "the change is not applied yet",
  tooEarly: (error: string) => `${error} (members must have been connected for 5 s)`,
  withFaults: (obstacle: string, faults: string) => `${obstacle} (${faults})`,
  isDown: (name: string) => `${name} is down`,
  linksAreCut: () => "links are cut",

  error: (text: string) => `error: ${text}`,
  /** `cluster start` has phrased it in the language of the request. */
  fromRunner: (text: string) => text,
  needsVerb: () => "run needs a command, such as status or fail infra1; --help lists them",
  unknownVerb: (verb: string, verbs: string) => `unknown command "${verb}"; there are ${verbs}`,
  needsName: (verb: string) => `${verb} needs the name of a member or a process`,
  usage: (verb: string, operands: string) =>
    `write ${verb} ${operands}${verb === "add" ? "" : ", where WHAT is a site, a member or leader"}`,
  noLink: () => "there is no link between these members",
  unknownMember: (word: string, known: string) => `there is no site or member "${word}"; there are ${known}`,
  unknownProcess: (word: string, known: string) => `unknown proc: ${word}; there are ${known}`,
  notASite: (word: string, operands: string) =>
    `"${word}" is not a site; write add ${operands}, which names the member itself`,
  notADelay: (word: string, seconds: number) =>
    `"${word}" is not a delay of 0 to ${seconds} s; write it as 100ms`,
  noFormerLeader: (command: string) => `no member was taken down as "leader"; write ${command}`,
  noRunner: (verb: string, address: string) =>
    `no cluster answers "${verb}" on ${address}; if ${FLOTILLA} cluster start is running, name its control port with -p`,
  notManaged: (name: string) =>
    `${name} was added by hand, so this command controls neither its process nor its links; replace it with "cluster run remove ${name}" and "cluster run add"`,
  wouldBypass: (names: string) =>
    `this fault would not hold: traffic to ${names} bypasses the relays, because its peer URL was set by hand; replace it with "cluster run remove ${names}" and "cluster run add"`,
  mustNotRejoin: (name: string) =>
    `${name} has lost its data and must not rejoin under its old ID; remove ${name}, then add a new member`,
  notForProcfile: (what: string) =>
    `the ${what} of a Procfile's members cannot be changed; use cluster start --members 3`,
  noEtcdInProcfile: () => `found no etcd in this Procfile: ${ETCD_LINE}`,
  notInProcfile: (name: string) =>
    `no process of this Procfile is known to run ${name}; name a process with stop or start`,
  noneRunning: () => "no member of this Procfile is running",
  notServing: () => "the members do not serve clients yet; try again when the cluster is ready",
  isRunning: (name: string) => `${name} is already running`,
  isNotRunning: (name: string) => `${name} does not run`,
  notRestarted: (process: string, why: string) => `${process} was not restarted: ${why}`,
  hasExited: (name: string) => `${name} has exited`,
  changeInProgress: () => "another membership change is in progress",
  notListed: (name: string) => `${name} is not in the cluster's member list`,
  isVoter: (name: string) => `${name} is already a voter`,
  lastVoter: (name: string) => `cannot remove ${name}: it is the last voter that this command runs`,
  cannotChange: (change: string, why: string) => `cannot ${change}: ${why}`,
  needsRoot: () => "authentication is on; log in as root (cluster run --user root:PASSWORD)",
  repairFirst: (names: string) => `restart or remove ${names} first`,
  healFirst: () => "heal the network first",
  refusedUntil: (error: string, step: string) => `${error}; ${step}`,

  noneAnswers: () => "no member of this cluster answers on this machine",
  notTaken: (name: string) => `${name} did not take the change; try again`,
  elsewhere: (one: string, other: string) =>
    `neither ${one} nor ${other} answers on this machine; run this command on the machine of ${one}`,
  notByHand: (verb: string) =>
    `"${verb}" ${NEEDS_START} These members run in terminals of their own, where Ctrl-C stops them; they take isolate, cut, delay, heal, status, wait`,
  changeByHand: (verb: string, commands: string) =>
    `"${verb}" ${NEEDS_START} To ${verb} a member here, run:${commands}`,
  memberRefuses: (url: string, why: string) => `the member at ${url} refuses: ${why}`,
  takesNoFaults: () =>
    `these members take only status and wait: they are etcd's own, require client certificates, or run on another machine. For faults, start a cluster with ${FLOTILLA} cluster start, which can also run etcd (--etcd)`,
  needsLogin: (url: string, error: string) =>
    `the member at ${url} needs a login (${error}); run status with --user NAME:PASSWORD`,
  notFound: (endpoints: string) =>
    "found no cluster at the usual ports on loopback, the only addresses that this command connects to. If " +
    "cluster start runs with another control port, name it with -p. For members at other addresses, run:\n" +
    `  ${FLOTILLA} ctl --endpoints ${endpoints} endpoint status --cluster`,
  notLoopback: () =>
    "this command connects only to loopback, and ETCDCTL_ENDPOINTS names no such address. For those members, " +
    `run:\n  ${FLOTILLA} ctl endpoint status --cluster`,
  silentEndpoints: (urls: string, isSecure: number) =>
    `no member answers at ETCDCTL_ENDPOINTS (${urls})${
      isSecure ? "; for TLS, check ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY" : ""
    }`,
};

export const RUN = reasonsOf(RUN_SENTENCES);
