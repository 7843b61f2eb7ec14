// The texts of the page "Write Raft" in English, loaded on demand. `zh.ts` has the same shape.

import type { CodeFailureReason } from "../core/host/sandbox.ts";
import type { CompleteSearch, PassVerdict } from "../core/verdict.ts";

const count = (number: number, one: string, many: string) =>
  number === 1 ? `1 ${one}` : `${number.toLocaleString("en")} ${many}`;

export const writeEn = {
  title: "Write Raft",
  byHandFirst: "Decide it by hand first.",
  lede:
    "Raft is made of small decisions. Write them yourself, one function at a time. Run puts your code into a cluster, crashes members and cuts links, and shows the shortest run in which it violates an invariant.",
  rules: "One rule at a time",
  rulesNote: "A function of a few lines each. The rest of the cluster is correct.",
  minutes: (minutes: number) => `${minutes} min`,
  done: "done",
  begun: "started",
  doneOf: (done: number, all: number) => `${done} of ${all} done`,
  begin: "Begin",
  goOn: "Continue",
  whole: "The whole algorithm",
  wholeNote: "All of Raft in one file, in four stages.",
  teachers: "For teachers",
  teachersNote: "To grade your students’ files with the same tests, run this in a terminal:",
  trust:
    "Your code runs in a sandbox, with no access to this page or the network. Code from a link or a file is shown first, and runs only when you press Run.",
  kept: "Your code is kept in this browser.",
  mayBeCleared:
    "Your code is kept in this browser, which may clear it when space is short or after a while. Save anything important as a file.",
  notKept: (why: string) =>
    `Your code cannot be kept in this browser: ${why}. Save it as a file before you close the tab.`,
  unknown: (name: string) => `There is no exercise called “${name}”. Here are all of them.`,

  exercise: (number: number, all: number) => `Exercise ${number} of ${all}`,
  all: "All exercises",
  steps: "Exercises",
  editor: (name: string) => `Code of ${name}`,
  empty: "Write the function here.",
  tab: "Tab indents. Esc, then Tab leaves the editor.",
  run: "Run",
  stop: "Stop",
  startOver: "Start over",
  startedOver: "This is the starter code.",
  undo: "Undo",
  save: "Save as a file",
  open: "Open a file",
  share: "Copy a link",
  copied: "Link copied. It holds the code.",
  copyThis: "Copy this link:",
  tooLongToShare: "This code is too long for a link. It was saved as a file.",

  fromLink: "This code came with a link. It has not run yet: read it, then press Run.",
  fromFile: (name: string) => `This code came from ${name}. It has not run yet: read it, then press Run.`,
  mine: "Back to my code",
  earlier: (count: number) => `Earlier versions (${count})`,
  earlierNote: (typedMax: number, receivedMax: number) =>
    `Replaced code is kept here: the last ${typedMax} versions that you typed, and ${receivedMax} from links or files.`,
  versionKinds: { typed: "Typed by you", received: "From a link or a file", starter: "Starter code" },
  lineCount: (lines: number) => count(lines, "line", "lines"),
  restore: "Restore",
  edited: "You have changed the code since the last run.",
  linkBroken:
    "The code in this link is incomplete. Ask the sender to share it again. Your own code is unchanged.",
  linkNewer: "This link was made by a newer version of Flotilla. Reload the page, then open it again.",
  noText: (name: string) =>
    `${name} is not text in UTF-8. If it is code, save it as UTF-8. Your code is unchanged.`,
  tooLong: (name: string) => `${name} is longer than any answer. Your code is unchanged.`,

  gets: "What the function gets",
  situation: {
    self: "this member",
    candidate: "candidate",
    leader: "leader",
    client: "client",
    before: "before",
    after: "after",
    request: "vote request",
    vote: "vote",
    heartbeat: "heartbeat",
    memory: "in memory",
    disk: "on disk",
  },
  getsNote: "The values are from a real run.",
  right: "Correct answer here",

  begins: "Loading the cluster …",
  searching: (runs: number, events: number) =>
    `${count(runs, "run", "runs")}, ${count(events, "event", "events")}: nothing broken so far`,
  searchShare: "Search progress",
  stopped: "Stopped. Nothing had broken so far.",
  failed: (why: string) => `The check itself has failed, not your code: ${why}`,

  breaks: "It breaks.",
  /** What Raft invariants, and what happened instead. */
  invariants: {
    oneLeaderPerTerm:
      "There are two leaders in the same term. Each can commit entries that the other does not have.",
    logMatching: "Two logs share an entry and differ before it. It is then unknown which log is right.",
    leaderCompleteness:
      "A member was elected that lacks a committed entry. It will overwrite that entry on the others.",
    committedNeverChanges: "A committed entry was replaced. This write was already acknowledged to a client.",
    monotone: "A member's term or commit index decreased, or the member changed its vote within a term.",
    durableBeforeAnswer:
      "A member acknowledged something that was not on its disk yet. A power cut can now delete it.",
    statesAgree: "Two members applied the same number of entries and hold different keys.",
    acknowledgedStays: "A write that was acknowledged to a client is gone.",
    servedOnce: "A client retried a command, and it took effect twice. A payment would be made twice.",
    comesBack: "A member cannot start from its own disk.",
    linearizable: "A client read a stale value after another client had received a newer one.",
    leadershipStays: "A leader that reaches a quorum stepped down without a reason.",
    watchTellsAll: "A watch missed a change.",
    leaseKept: "A lease expired too early.",
    leaseEnds: "A lease did not expire.",
    convergence: "All faults are over, but the cluster makes no progress.",
    assertion: "A member found a contradiction in its own state, and stopped.",
  } as Readonly<Record<string, string>>,
  shortest: (runs: number, seconds: string) =>
    `Found in run ${runs.toLocaleString("en")}, reduced to ${seconds} s of cluster time.`,
  decidedBy: "The call that decided wrongly",
  on: (member: string) => `on ${member}`,
  onLine: (line: number) => `line ${line}`,
  returned: "Your answer",
  expected: "Correct",
  noSingleCall: "No single call decided this. It took several answers together.",
  follows: "What follows from it",
  watch: "Watch it again",
  wrongHere: (returned: string, expected: string) =>
    `Returned ${returned} here. The correct answer is ${expected}.`,
  yours: "With your code",
  correct: "With correct Raft",
  sideArguments: "Arguments",
  sideRun: "The run",
  side: "Beside the code",

  held: "It passed.",
  heldSoFar: "It passed a shortened search.",
  unsolved: "Safe, but not yet what the task asks.",
  unsolvedNote:
    "A reply can be lost, and the candidate then asks again. If the second answer differs from the first, it loses a vote that it was given, and perhaps the election.",
  heldNote({ runs, events, isCutShort }: PassVerdict, seconds: string) {
    const played = `${count(runs, "run", "runs")} with ${count(events, "event", "events")}`;
    return isCutShort
      ? `The search was cut short: its time ran out after ${played}, so it may have missed a mistake. Run it again when this computer is less busy.`
      : `${played}, ${seconds} of cluster time, and no invariant was violated.`;
  },
  duration: (seconds: number) =>
    seconds < 120
      ? `${seconds.toFixed(0)} s`
      : seconds < 7200
      ? `${(seconds / 60).toFixed(0)} minutes`
      : `${(seconds / 3600).toFixed(0)} hours`,
  faults: "What happened to the cluster",
  /** By the action's name; actions that only mend something have none and are left out. */
  faultNames: {
    crash: "A member crashes",
    pause: "A member is paused",
    cut: "A link is cut one way",
    cutBoth: "A link is cut",
    partition: "The network is partitioned",
    link: "Messages are delayed",
    slowDisk: "A disk is slow",
    fillDisk: "A disk is full",
    corruptDisk: "A disk is damaged",
    wipe: "A disk is wiped",
    clock: "A clock is fast or slow",
    leap: "A clock jumps",
    transfer: "Leadership is transferred",
    elect: "An election is forced",
    memberAdd: "A member is added",
    memberRemove: "A member is removed",
  } as Readonly<Record<string, string>>,
  times: (number: number) => `${number.toLocaleString("en")} ×`,
  complete: ({ members, terms, writes, crashes, states }: CompleteSearch) =>
    `The model checker also tried every order of events in a cluster of ${members} members with ${terms} terms, ${
      count(writes, "write", "writes")
    } and ${count(crashes, "crash", "crashes")}: ${count(states, "state", "states")}.`,
  differs: (call: string, returned: string, expected: string) =>
    `One answer differs from correct Raft: ${call} returned ${returned}, where it returns ${expected}. No run was found in which that violates an invariant.`,
  noProof: "This is a test and not a proof: it shows that nothing broke in these runs.",
  next: "Next",

  milestoneOf: (at: number, all: number) => `The whole algorithm, stage ${at} of ${all}`,
  sideTests: "Tests",
  testsOf: (held: number, all: number) => `${held} of ${all}`,
  testHeld: "passed",
  testFailed: "failed",
  failedTest: (name: string) => `“${name}” failed.`,
  watchTest: "Watch",
  opening: "Opening …",
  ownRun: "Run a cluster with my code",
  ownTitle: "Your code runs this cluster",
  ownNote:
    "Every member runs your algorithm and no other Raft code. Try what could happen to it in production:",
  ownWrite: "Write a key",
  ownWriteNote: "The leader must replicate it to a majority before the client gets a response.",
  ownCrash: "Crash the leader",
  ownCrashNote: "The others should have a new leader within a second of cluster time.",
  ownBack: (names: string) => `Bring ${names} back`,
  ownCut: "Isolate the leader",
  ownCutNote: "It still considers itself the leader, but must not acknowledge a write.",
  ownHeal: "Heal all links",
  ownMore: "The rest of the playground works here too: select a member, a link or a message.",
  ownCode: "Back to the code",
  ownMissing: "There is no code of yours yet. Write the algorithm first.",
  ownFailed: (why: string) => `Your code cannot start a cluster: ${why}`,

  fails: "It does not run.",
  failure: {
    syntax: (line: number | null) => `${line === null ? "The code" : `Line ${line}`} has a syntax error.`,
    threw: (line: number | null) => `${line === null ? "The code" : `Line ${line}`} threw an error.`,
    endless: (line: number | null) =>
      `${line === null ? "The function" : `The loop at line ${line}`} does not end. The call was stopped.`,
    memory: (line: number | null) =>
      `The code${line === null ? "" : ` at line ${line}`} needs more and more memory. The call was stopped.`,
    wrongValue: (_line: number | null) => "The function returned a value of the wrong type.",
    missingFunction: (_line: number | null) => "The function is missing.",
    unsteady: (_line: number | null) =>
      "The same arguments got different answers. The function may use its arguments only.",
  } satisfies Record<CodeFailureReason, (line: number | null) => string>,
  failedHere: {
    syntax: "cannot be read from here on",
    threw: "threw an error here",
    endless: "does not end",
    memory: "needs more and more memory",
    wrongValue: "has the wrong type",
    missingFunction: "",
    unsteady: "differs for the same arguments",
  } satisfies Record<CodeFailureReason, string>,
  wanted: { boolean: "Expected: true or false.", number: "Expected: a number." } as Readonly<
    Record<string, string>
  >,
  missing: (name: string) => `Expected: a function called ${name}, as in the starter code.`,
  calledWith: "It was called with",
  engineSays: "The engine says",
  unreadable: (message: string) => `Cannot be read from here on: ${message}`,
};

export type WriteStrings = typeof writeEn;
