// What a member tells a person at its terminal, in English. A line that starts with two spaces holds a command.

import { reasonsOf } from "../base/reason.ts";
import { catchingUpText } from "./catch_up.ts";

/** A member can check only its own links, but the survivors of a failure must also reach each other. */
const IF_LINKED = "if the rest can reach each other";

/** story_sentences_zh.ts translates them. The kinds differ from those of a diagnosis, which quotes some of these. */
export const STORY_SENTENCES = {
  followedBy: (first: string, next: string) => `${first} ${next}`,
  listComma: (first: string, next: string) => `${first}, ${next}`,
  listAnd: (first: string, last: string) => `${first} and ${last}`,
  listOr: (first: string, last: string) => `${first} or ${last}`,
  unnamed: (id: string) => `Member ${id}`,

  onlyVoter: (name: string) => `${name} is the only voter in its cluster.`,
  voters: (names: string) => `The voters are ${names}.`,
  leaderless: () => "This member has no leader. Writes wait until one is elected.",
  dependents: (leases: number, watches: number) =>
    `Until then, ${
      [
        leases && `${leases} ${leases === 1 ? "lease" : "leases"} cannot be renewed here`,
        watches && `${watches} ${watches === 1 ? "watch gets" : "watches get"} no changes`,
      ].filter(Boolean).join(", and ")
    }.`,
  /** @param keys "" if they are not shown. */
  leasesExpired: (count: number, keys: string, moreCount: number) =>
    keys === ""
      ? `${count === 1 ? "A lease" : `${count} leases`} expired.`
      : count === 1
      ? `The lease of ${keys} expired.`
      : `${count} leases expired${moreCount > 0 ? ", among them" : ":"} those of ${keys}.`,
  leads: (name: string, term: number) => `${name} is the leader in term ${term}.`,
  leadsHere: (name: string, term: number) => `${name} (this member) is the leader in term ${term}.`,
  handedOver: (from: string, to: string) => `${from} handed over the leadership to ${to}.`,
  handedOverLast: (from: string, to: string) =>
    `${from} handed over the leadership to ${to} before stopping.`,
  /** @param applied -1 if the member does not tell. */
  catchingUp: (applied: number, committed: number) =>
    catchingUpText({ member: null, applied: applied < 0 ? null : applied, committed }),
  isBehind: (name: string, catchingUp: string) => `${name} is ${catchingUp}.`,
  caughtUp: (name: string) => `${name} has caught up.`,
  wasRemoved: (name: string) => `${name} was removed.`,
  addedAsLearner: (name: string) => `${name} was added as a learner.`,
  addedUnstarted: (name: string) => `${name} was added, but has not started.`,
  isLearner: (name: string) => `${name} is a learner: it copies the log, but has no vote.`,
  joined: (name: string, catchingUp: string) => `${name} joined${catchingUp && `, and is ${catchingUp}`}.`,
  isBack: (name: string, catchingUp: string) => `${name} is back${catchingUp && `, and is ${catchingUp}`}.`,
  isUnreachable: (name: string) => `${name} is unreachable.`,

  quorum: (needed: number, all: number) => `Quorum is ${needed} of ${all}`,
  tooFewUp: (quorum: string, up: number) => `${quorum}, but this member counts only ${up}.`,
  tooFewReady: (quorum: string, needed: number) =>
    `${quorum}, so writes wait until ${needed} have caught up.`,
  someBehind: (quorum: string, ready: number, spare: number) =>
    `${quorum} and ${ready} are up to date, so ${
      spare === 0 ? "none of them may fail for now" : `only ${spare} of them may fail for now, ${IF_LINKED}`
    }.`,
  someDown: (quorum: string, up: number, spare: number) =>
    `${quorum} and ${up} are up, so ${
      spare === 0 ? "no more may fail" : `${spare} more may fail ${IF_LINKED}`
    }.`,
  allUp: (quorum: string, spare: number) =>
    spare === 0
      ? `${quorum}, so no member may fail.`
      : `${quorum}, so ${spare === 1 ? "one member" : `${spare} members`} may fail ${IF_LINKED}.`,
  addThird: () => "Add a third.",
  noGain: (count: number) => `That is no more than with ${count}.`,

  toPeers: (names: string) => `to ${names}`,
  fromPeers: (names: string) => `from ${names}`,
  toAndFromPeers: (names: string) => `to and from ${names}`,
  drops: (peers: string) => `Injected fault: this member drops all messages ${peers}.`,
  delays: (peers: string, ms: number) => `Injected fault: this member delays messages ${peers} by ${ms} ms.`,
  endFault: () => "To end it, restart this member, or run this in its folder:",
  faultsOver: () => "The injected faults are over: this member's links work again.",

  servesAt: (urls: string) => `The member serves clients at ${urls}. Ctrl-C stops it.`,
  crashOnWindows: (pid: number) => `To crash it, run "taskkill /F /PID ${pid}".`,
  crashOrFreeze: (pid: number) =>
    `To crash it, run "kill -9 ${pid}". "kill -STOP ${pid}" freezes it, and -CONT resumes it.`,
  thenFg: () => "If the shell has then put it in the background, fg brings it back.",
  inAnotherTerminal: () => "In another terminal:",
  addMember: (command: string) => `  Add a member:  ${command}`,
  writeKey: (command: string) => `  Write a key:   ${command}`,
  readIt: (command: string) => `  Read it:       ${command}`,
  watchIt: (command: string) => `  Watch it:      ${command}`,
  tryRead: (command: string) => `  Try a read:    ${command}`,
  orThree: (command: string) => `Or stop it, and run a new cluster of three in one terminal:  ${command}`,
  onlyThisMachine: () => "Only this machine can reach this member.",
  anyAddress: () => "any address of this machine",
  openToAll: (where: string, ports: string) =>
    `Anyone who can reach ${where} on port ${ports} can read and change every key. Use a network that you trust.`,

  withEtcd: () => "With etcd, you would run:",
  joinsAsLearner: (name: string) =>
    `${name} joins as a learner, catches up, and then becomes a voter. With etcd, you would run:`,
  joinCancelled: (name: string) => `The join is cancelled, and the learner ${name} is removed.`,
  joinsAnew: (name: string, dataDir: string) =>
    `${name} was removed from the cluster, so it joins anew.${dataDir && ` Its old data is in ${dataDir}.`}`,
  hasMoved: (name: string, urls: string) => `${name} has moved from ${urls}. With etcd, you would run:`,
  stillListed: (name: string, urls: string) =>
    `The cluster still lists ${name} at ${urls}. Start it again to retry this:`,
  isNext: (where: string) => `Another member is joining at ${where}. This one is next.`,
  abandoned: (where: string, name: string) =>
    `The join at ${where} was abandoned. Removing its learner, ${name}.`,
  awaitsJoin: (where: string) => `Waiting for the join at ${where}. Ctrl-C in its terminal cancels it.`,
  awaitsPromotion: (name: string, error: string) => `Waiting for the promotion of ${name}: ${error}.`,
  awaitsLeader: (urls: string) => `Waiting for a leader, which must be able to reach ${urls}.`,
  awaitsEntries: (name: string, count: number) => `Waiting for ${name} to catch up: it has ${count} entries.`,
  cancelsJoin: () => "Ctrl-C cancels the join.",

  resuming: (name: string, dataDir: string, flags: string) =>
    `Resuming ${name} from ${dataDir}${flags && `, with ${flags} as before`}.`,
  startAgain: (names: string, folder: string, count: number) =>
    `To start ${names} again, run ${count > 1 ? "its command" : "this"} in ${folder}:`,
  /** @param names "" if only one member is meant. */
  runIn: (names: string, folder: string, count: number) =>
    `${names === "" ? "Run" : `For ${names}, run`} ${count > 1 ? "its command" : "this"} in ${folder}:`,
  runByItsData: (name: string, host: string) =>
    `${name === "" ? "Run" : `For ${name}, run`} this in the folder that holds its data${
      host && `, on ${host}`
    }:`,
  startAsBefore: (names: string) => `Start ${names} with the command and the settings that last started it.`,
  folderGone: (name: string) => `The folder in which ${name} was started no longer exists.`,
  strayData: (dataDir: string) =>
    `${dataDir} holds the separate cluster. Delete it unless you need its keys.`,
  resumeStray: (command: string) => `To keep that cluster instead, resume it here with: ${command}`,
  startOver: (dataDirs: string) =>
    `To start over without the keys, stop all members of this cluster and delete their data: here, ${dataDirs}.`,
  foundsBeside: (name: string, dataDir: string, others: string) =>
    `${name} founds a new, empty cluster in ${dataDir}, beside the stopped ${others}. If you meant to resume, stop it with Ctrl-C.`,
  startAsFirst: (names: string) => `Start ${names} with the command that first started it.`,
};

// The page imports the commands beside these sentences, and none of the sentences.
export const TELL = /* @__PURE__ */ reasonsOf(STORY_SENTENCES);
