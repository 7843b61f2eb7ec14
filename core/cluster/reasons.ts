// English messages for why a member is not running, an action has no effect, or a saved run cannot be opened.

import { reasonsOf } from "../base/reason.ts";

const ENGLISH = {
  // Members.
  removed: () => "it was removed from the cluster",
  notStarted: () => "It was added and has not started yet.",
  bootstrapped: (id: string) => `member ${id} has already been bootstrapped; remove it and add it again`,
  noPeerAnswers: () => "cannot fetch cluster info from peer urls: no other member answers",
  staleMemberList: (name: string) =>
    `error validating peerURLs: it asked ${name}, whose member list differs from its own`,
  panicked: () => "it panicked, because a wiped disk left its log at odds with the leader's",
  noSpace: () => "no space left on device",
  // Actions.
  noMember: (name: string, names: string) => `there is no member ${name}; the members are ${names}`,
  noMemberId: (id: string) => `there is no member ${id}`,
  hereAlready: (name: string) => `${name} is here already`,
  nobodyLeads: () => "nobody leads",
  notRunning: (name: string) => `${name} is not running`,
  isInState: (name: string, state: string) => `${name} is ${state}`,
  cutAlready: () => "that direction is cut already",
  notCut: () => "that direction is not cut",
  messageGone: () => "that message is no longer on its way",
  heldAlready: () => "that message is held already",
  fullAlready: () => "that disk is full already",
  notFull: () => "that disk is not full",
  emptyAlready: (name: string) => `the disk of ${name} is empty already`,
  noDiskKept: (name: string) => `no disk of ${name} was kept`,
  nothingToCorrupt: () => "there is nothing to corrupt",
  forcedLearner: (name: string) =>
    `${name} is a learner, so etcd would panic with "removed all voters"; restore its snapshot instead`,
  moveNeedsQuorum: (name: string) => `moving ${name} is a membership change, which needs a quorum`,
  // Sites.
  noSite: (name: string, names: string) => `there is no site ${name}; the sites are ${names}`,
  sameSite: () => "a link joins two different sites",
  badSiteName: () => "a site's name is one word that begins with a letter, such as B or room2",
  tooManySites: (count: number) => `a cluster has at most ${count} sites`,
  badRoundTrip: (ms: number) => `a round trip takes 0 to ${ms} ms`,
  // Timing.
  badTimer: (tickMs: number, msMax: number) => `a timer is a multiple of ${tickMs} ms, up to ${msMax} ms`,
  reversedTimeouts: () => "the shortest election timeout comes first",
  badLoss: (percent: number) => `0 to ${percent}% of the messages can be lost`,
  ownTimers: () => "this code keeps its own timers",
  sitesHaveRoundTrips: () => "with sites, set the round trips between them",
  noRandomTimeouts: () => "this cluster runs without random timeouts",
  // Saved runs and links.
  runTooLarge: () => "it is too large to be a run",
  endMissing: () => "its end is missing",
  partMissing: () => "a part of it is missing",
  badJson: () => "it is not valid JSON",
  badJsonLine: (line: number) => `line ${line} is not valid JSON`,
  badRunField: (name: string) => `its field "${name}" is missing or invalid`,
  linkFieldUnknown: (name: string) => `a run's link has no field "${name}"`,
  linkFieldRepeated: (name: string) => `its field "${name}" is given twice`,
  linkFieldChoices: (name: string, choices: string) => `its field "${name}" must be one of ${choices}`,
  linkFieldNeeds: (name: string, other: string) => `its field "${name}" needs the field "${other}"`,
  linkSize: (name: string, max: number) =>
    `its field "${name}", the number of members, must be from 1 to ${max}`,
  linkSizesDiffer: (one: string, other: string) =>
    `its fields "${one}" and "${other}" give different numbers of members`,
  linkNeedsPage: () => "only the full page can build it. Open it there, and use the link from Share",
  badPlan: () => "its plan is invalid",
  tooManyActions: (max: number) => `it has more than ${max} actions`,
  badAction: (number: number) => `its action ${number} is invalid`,
  badActionField: (number: number, name: string) =>
    `the field "${name}" of its action ${number} is missing or invalid`,
  badActionTime: (number: number) => `the time of its action ${number} is invalid or out of order`,
  eventNotReached: (number: number) => `it never reaches event ${number}`,
  replayDiffers: () => "its replay differs from what was recorded",
  keysReordered: () =>
    "a program has rewritten its JSON, and its checksum no longer matches; use the original",
  damagedState: (hasCorruptedDisk: boolean) =>
    "This run cannot go on. The saved cluster that it began from may be damaged, or " +
    (hasCorruptedDisk ? "a corrupted disk may have lost a write." : "Flotilla may have a bug."),
  failsFromState: (name: string) =>
    `its replay fails, and the saved cluster in its field "${name}" may be damaged`,
  unverifiedStart: () => "This run began from a saved cluster, so damage to the file could also cause this.",
  badCluster: () => "the cluster in it cannot be read",
  runGone: () => "it no longer exists",
  notFetched: () => "it cannot be fetched",
};

export const REASONS = reasonsOf(ENGLISH);
export type ClusterPhrases = typeof ENGLISH;
