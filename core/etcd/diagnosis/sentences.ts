// The sentences of a diagnosis, in English. A command ends its sentence, without a full stop, so that it can be
// copied.

import { FLOTILLA } from "../../base/command_name.ts";
import { type Reason, reasonsOf } from "../../base/reason.ts";
import { shellWord } from "#core/base/shell_word.ts";

const be = (count: number) => count === 1 ? "is" : "are";
const share = (up: number, all: number) => `${up} of ${all} member${all === 1 ? "" : "s"} ${be(up)}`;
const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;
const manual = (heading: string) => `"${heading}" in docs/repair.md`;

/** Pages show these too, so sentences_zh.ts translates them. */
export const SHARED_SENTENCES = {
  comma: (first: string, next: string) => `${first}, ${next}`,
  and: (first: string, last: string) => `${first} and ${last}`,
  or: (first: string, last: string) => `${first} or ${last}`,
  itsDataDir: () => "its data directory",
  holding: (dataDir: string, contents: string) => `${dataDir} (${contents})`,
  noKeys: () => "no keys",
  command: (line: string) => line,

  upCount: (up: number, all: number, needed: number) =>
    `${share(up, all)} up, and ${needed} ${be(needed)} needed`,
  reachableCount: (up: number, all: number, needed: number) =>
    `${share(up, all)} reachable, and ${needed} ${be(needed)} needed`,
  waiting: (name: string, count: string) => `${name} is waiting for a majority: ${count}.`,
  majorityLost: (name: string, count: string) =>
    `${name} has lost its majority: ${count}. Writes and linearizable reads fail.`,
  clusterWaits: (count: string) => `The cluster is waiting for a majority: ${count}.`,
  start: (names: string) => `Start ${names}.`,
  startSome: (count: number, names: string) => `Start ${count} of ${names}.`,

  storedList: (name: string, dataDir: string, list: string) =>
    `${name} ignores --initial-cluster, because ${dataDir} belongs to the cluster ${list}.`,
  storedId: (name: string, dataDir: string) =>
    `${name} ignores --initial-cluster-token and --initial-cluster-state, because ${dataDir} has the cluster ID of an earlier start.`,
  useFlags: (name: string, dataDir: string) =>
    `To follow the flags, stop ${name}, rename ${dataDir} and start it again.`,

  otherCluster: (name: string, names: string) => `${name} is not in the same cluster as ${names}.`,
  otherToken: () =>
    "The member lists agree, so either --initial-cluster-token differs, or one side has data from an earlier cluster.",
  otherList: (ours: string, theirs: string) =>
    `The member list is ${ours} here, but ${theirs} there: either --initial-cluster differs, or one side has data from an earlier cluster.`,
  copyFlags: (name: string, dataDir: string, flag: string, model: string) =>
    `Stop ${name}, rename ${dataDir}, and start it with the ${flag} that ${model} was first started with.`,
  agreeOn: (flag: string) =>
    `Neither side has keys. Give all members the same ${flag}, and rename the data directories of those that were first started differently.`,
  addAnew: (name: string, dataDir: string, command: string) =>
    `Stop ${name}, rename ${dataDir}, and start it with the settings from: ${command}`,
  hadOtherData: (name: string) => `Use ${name}'s earlier --data-dir if it still exists. If not:`,
  restartAsExisting: (name: string, dataDir: string, list: string) =>
    `Stop ${name}, rename ${dataDir}, and start it with --initial-cluster-state existing and --initial-cluster ${
      shellWord(list)
    }.`,
  unknownCaller: (name: string, urls: string, list: string) =>
    `Another cluster dials ${name} as its member from ${urls}, but ${name}'s own cluster is ${list}.`,
  eitherJoins: (name: string, dataDir: string) =>
    `If ${name} belongs there, stop it, rename ${dataDir}, and start it with that cluster's --initial-cluster and --initial-cluster-token. Otherwise the caller needs member add, an empty data directory and --initial-cluster-state existing.`,
};

/** Only a real member has the evidence for these. log_sentences_zh.ts translates them. */
export const LOG_SENTENCES = {
  noLeader: (name: string) =>
    `${name} reaches a majority, but has no leader. Either the leader cannot reach it, or --election-timeout is too short for this network or disk.`,
  anotherMember: () => "another member",
  noMembership: (name: string) =>
    `${name} has not received the member list yet. Start the other members: their leader will send it.`,

  foundedOwn: (name: string) =>
    `${name} was added, but has a cluster of its own, from --initial-cluster-state new or old data.`,
  neverStarted: (id: string, url: string) =>
    `Member ${id} was added with the peer URL ${url}, but has never started. Start it there with --initial-cluster-state existing.`,
  remove: (command: string) => `If its machine or its data is gone for good, remove it: ${command}`,
  removed: (name: string) => `${name} was removed from its cluster.`,
  addAgain: (dataDir: string, command: string) =>
    `To bring it back, rename ${dataDir}, and start it with the settings from: ${command}`,
  joinAgain: (command: string) =>
    `Its data is kept. To join as a new member, run this in the same folder: ${command}`,
  checkKeys: (name: string) => `No member answers, so ${name} may hold the last copy of some writes.`,
  maybeForced: (name: string) => `${name} may have been started with --force-new-cluster.`,
  dropForce: (name: string) =>
    `Take --force-new-cluster out of ${name}'s flags: it is meant for one start, and removes all other members.`,
  lostLog: (name: string, dataDir: string) =>
    `${name} has lost acknowledged entries: ${dataDir} was emptied, or replaced by an older copy.`,
  useLatest: () => "Start it with its latest data, if you have that.",
  askAgain: (name: string) =>
    `Otherwise start ${name} again while the others run, so that it can compare its data with theirs.`,
  recheck: (name: string) => `If disks have since been replaced, restart ${name} for new advice.`,
  lostData: (name: string) =>
    `${name} has run before, but its data directory is new, so its vote is refused: it could elect a member that lacks committed writes.`,
  findData: (name: string) =>
    `If its earlier --data-dir still exists, start ${name} with that. Otherwise the others need a majority without it.`,

  unknownKeys: () => "an unknown number of keys",
  keysAt: (revision: number) => `keys up to revision ${revision}`,
  keyCount: (keyCount: number, pendingCount: number, hasUsers: number) =>
    counted(keyCount, "key") + (pendingCount > 0 ? `, ${counted(pendingCount, "logged write")}` : "") +
    (hasUsers ? ", users or roles" : ""),
  keyCountAt: (keyCount: number, revision: number, pendingCount: number, hasUsers: number) =>
    `${counted(keyCount, "key")} at revision ${revision}${hasUsers ? ", with users or roles" : ""}` +
    (pendingCount > 0 ? `, plus ${counted(pendingCount, "write")} in the log` : ""),
  logEnd: (dataDir: string, contents: string, term: number, index: number) =>
    `${dataDir} holds ${contents}; its log ends at term ${term}, index ${index}`,
  bothHold: (name: string, ours: string, other: string, theirs: string) =>
    `${name} holds ${ours}; ${other} holds ${theirs}.`,
  lastCopy: (name: string, contents: string) => `Back up ${name} (${contents}): it may be the last copy.`,
  hasAll: (name: string, other: string) => `${name} has all of ${other}'s writes.`,
  bothHaveWrites: () =>
    `Back up both: each may be the last copy of some writes. Then choose one (${manual("Two clusters")}).`,
  otherHistory: (name: string, names: string) => `${name} has another history than ${names}.`,
  foundedAgain: () => "One side was wiped or restored.",
  fork: (name: string, names: string) =>
    `${name} and ${names} are separate clusters. If that is intended, only correct --initial-cluster; otherwise merge them.`,
  staysOut: (name: string) => `${name} stops, and keeps its data.`,
  restoredAlone: () => "A restore without --initial-cluster also has this effect.",
  keepData: (dataDir: string, contents: string) => `Keep ${dataDir}: it holds ${contents}.`,
  grow: (names: string, command: string) =>
    `Start any of ${names} that has data, to compare it. Add the others one by one: ${command}`,
  stray: (name: string, urls: string, dataDir: string) =>
    `Another cluster is calling ${name} from ${urls}. It misses a member at this address, but ${dataDir} belongs to a separate cluster.`,
  leaveStray: () => "Unless you want two clusters, stop this member.",
  leaveStrayWith: (others: string) => `Unless you want two clusters, stop this member, and also ${others}.`,
  callersAdvise: () =>
    "The callers then say how to bring theirs back. To keep this cluster instead, stop them.",
  strayCaller: (name: string, urls: string) =>
    `A separate, newer cluster is calling ${name} from ${urls}. It was probably founded in another folder, and does not affect this one. Stop the callers, unless you want two clusters.`,
  strayMember: (name: string, url: string) =>
    `The member at ${url} is not this cluster's ${name}: it belongs to an older cluster. This one was probably founded in another folder.`,
  keepStray: () => "To keep this cluster instead, stop the other one's members.",
  strayCluster: (name: string, url: string) =>
    `The member at ${url} does not have ${name}'s data: it belongs to a separate cluster, and does not count. That cluster was probably founded in another folder.`,
  stopStrays: (members: string) => `Stop ${members}, and this member will name the next step.`,
  strayFounder: (name: string, url: string) =>
    `The member at ${url} does not have ${name}'s data: it has founded a cluster of its own, and does not count. It was probably started in another folder. Stop it, and this member will name the next step.`,
  askCaller: (dataDir: string, contents: string) =>
    `Keep ${dataDir}: it holds ${contents}. If the caller is Flotilla, its log compares the two sides and names the next step.`,

  agrees: (name: string, contents: string) =>
    `The problem is over: ${name} reaches every member of its cluster, and their data agrees. It holds ${contents}.`,
  noSpace: () =>
    `The NOSPACE alarm is raised: the database has reached --quota-backend-bytes, and puts fail. Delete keys or raise that quota. With ${FLOTILLA} ctl, run compact and defrag, and then alarm disarm.`,

  needsMajority: (name: string) => `${name} needs its majority first.`,
  ifNoMajority: (revision: number) =>
    `If a majority can never return, keep every disk and follow ${manual("A lost majority")}${
      revision > 1 ? ` (revision ${revision})` : ""
    }.`,
  recover: (clusterId: string, revision: number, except: string) =>
    `Recover cluster ${clusterId} from its newest disk${
      revision > 1 ? ` that reaches revision ${revision}` : ""
    }${except && `, not ${except}`} (${manual("A lost majority")}).`,

  refused: (name: string, url: string) =>
    `Nothing listens at ${url}: ${name} is not running, or its --listen-peer-urls has another address.`,
  worksWithout: () => "The cluster works without it.",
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
    "If the URL is what is wrong, correct --initial-cluster wherever it has that URL. Data directories remember it, so rename those whose members log that they hold no keys.",
  updateUrl: (command: string) => `If the URL is what is wrong: ${command}`,

  refuses: (checker: string, name: string, cause: string) => `${checker} refuses ${name}: ${cause}.`,
  rejected: (checker: string, name: string) =>
    `${checker} refuses ${name}'s TLS connections, and its log says why. Check ${name}'s --peer-cert-file against ${checker}'s --peer-trusted-ca-file, --peer-cert-allowed-cn, --peer-cert-allowed-hostname and --peer-crl-file.`,
  ownCertificate: (name: string, file: string, cause: string) =>
    `Peers cannot accept ${name} with --peer-cert-file ${file}: ${cause}.`,

  ownClientPort: (name: string, url: string, listening: string) =>
    `Peers dial ${name} at ${url}, which is its client port; it listens for them at ${listening}.`,
  swapPorts: (name: string) => `Restart ${name} with --listen-client-urls and --listen-peer-urls swapped.`,
  listensElsewhere: (name: string, url: string, listening: string) =>
    `Peers dial ${name} at ${url}, but it listens for them at ${listening}.`,
  listenAt: (name: string, url: string) => `Restart ${name} with --listen-peer-urls ${shellWord(url)}.`,
  maybeElsewhere: (name: string, url: string, listening: string) =>
    `${name} cannot reach itself at ${url}, which is harmless if other machines can. If they cannot, compare that URL with its --listen-peer-urls, ${listening}.`,
  storedUrl: (name: string, url: string, dataDir: string, listening: string) =>
    `Peers dial ${name} at ${url}, but it listens at ${listening}. The URL in ${dataDir} overrides the flags.`,
  storedPeerUrl: (name: string, url: string, dataDir: string, listed: string) =>
    `${name} is not at ${url}. That URL is stored in ${dataDir}, which overrides the ${listed} in --initial-cluster.`,
  loopbackUrl: (name: string, url: string) =>
    `The cluster lists ${name} at ${url}, which other machines cannot reach. Give ${name} a --listen-peer-urls that they can, and store that URL with ${FLOTILLA} ctl member update. If adding a member has cost it the majority, first start it once with --force-new-cluster, and add that member again afterwards.`,
  moveUrl: (name: string, command: string) => `To move ${name}, run this while a majority is up: ${command}`,
  moveBack: (name: string, url: string) =>
    `To keep the old address, restart ${name} with --listen-peer-urls ${shellWord(url)}.`,
  useHost: (name: string, command: string) => `Stop ${name}, and start it at that address: ${command}`,
  tellsMove: (name: string, command: string) =>
    `${name} will store its new address once it has a majority. Restart the other members, each in its own folder: ${command}`,
  orNewCluster: (dataDir: string) => `For a new cluster instead, rename ${dataDir}.`,
};

export const SAY = reasonsOf({ ...SHARED_SENTENCES, ...LOG_SENTENCES });

/** People do not read a longer diagnosis. */
export const WORD_COUNT_MAX = 60;
/** These only explain, so a long diagnosis does without them, in this order. */
const BACKGROUND: readonly (keyof typeof SAY)[] = [
  "restoredAlone",
  "maybeForced",
  "staysOut",
  "foundedAgain",
  "otherList",
  "otherToken",
  "hadOtherData",
  "useLatest",
];

export function shortened(sentences: readonly Reason[]): readonly Reason[] {
  return BACKGROUND.reduce(
    (kept, kind) => wordCount(kept) > WORD_COUNT_MAX ? kept.filter((one) => one.kind !== kind) : kept,
    sentences,
  );
}

/** The name of our command is one word, however it is typed. */
export function wordCount(sentences: readonly Reason[]): number {
  return inEnglish(sentences).replaceAll(FLOTILLA, "flotilla").split(" ").length;
}

/** "a, b and c". There must be at least one name. */
export function joined(names: readonly (string | Reason)[], last: "and" | "or"): string | Reason {
  return names.reduce((list, name, at) => SAY[at === names.length - 1 ? last : "comma"](list, name));
}

export function inEnglish(sentences: readonly Reason[]): string {
  return sentences.map(({ text }) => text).join(" ");
}
