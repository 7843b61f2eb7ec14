// The texts around the lessons in English, loaded on demand. `zh.ts` has the same shape. The text of
// each lesson is in the lesson's folder.

import { extraLabels } from "#web/extras.ts";
import { sceneEn } from "./picture/en.ts";
import { movesEn } from "./moves/en.ts";
import { yourTurnEn } from "./your_turn/en.ts";
import { sizesEn } from "./sizes/en.ts";
import { startEn } from "./start/en.ts";

/** What is true now, and what it means. */
export type Caption = readonly [fact: string, meaning: string];

export const learnEn = {
  title: "Watch a cluster, size it, then run a real one",
  lede: "In each lesson you predict what a cluster will do, or try to break it yourself.",
  progress: (done: number, all: number) => `${done} of ${all}`,
  clusterFinished:
    "You have finished all seven lessons on the cluster. The eighth is about programs that use it.",
  playsByItself: "plays by itself",
  kept: "Progress is saved in this browser. (Safari deletes saved data after a week without a visit.)",
  notKept: (why: string) => `Your progress cannot be saved: ${why}. Everything else works.`,
  saveFile: "Save to a file",
  parts: {
    agreement: "Consensus",
    "how-many": "Cluster sizing",
    breaking: "Failures and consistency",
    real: "Hands-on",
    challenges: "Challenges",
    running: "Operating etcd",
  } as Readonly<Record<string, string>>,
  minutes: (minutes: number) => `${minutes} min`,
  done: "done",
  continue: "Continue",
  start: "Start",
  stepsDone: (done: number, all: number) => `${done} of ${all} steps`,
  shortRoute: "The ten-minute route",
  ifNeeded: "If you need it",
  beyond: "Go deeper",
  map: {
    title: "Glossary",
    count: (met: number) => `${met} so far`,
    note: "A term appears here once a lesson has introduced it. Select one to see its definition.",
    places: {
      outside: "Clients, outside the cluster",
      agreement: "The cluster: how members agree",
      roles: "Roles of a member",
      member: "Inside a member",
      operation: "Operating a cluster",
    } as Readonly<Record<string, string>>,
  },
  /** After the last lesson. */
  exam: {
    question: "Can you reason about a cluster you have never seen?",
    topic: "Final exam",
    result: (right: number, all: number) => `${right} of ${all} right`,
  },

  lesson: (number: number) => `Lesson ${number}`,
  stepOf: (step: number, all: number) => `Step ${step} of ${all}`,
  steps: "Steps",
  back: "All lessons",
  unknown: "There is no lesson or step at this address. Here is the full list.",
  story: "About this step",
  background: "Background",
  getFlotilla: "How to get Flotilla",
  newCluster: "New cluster",
  newClusters: "New clusters",
  timeline: "What has happened",
  rigged: (what: string) => `Scripted setup: ${what}`,
  commit: "Test my prediction",
  nextQuestion: "Next question",
  chooseFirst: "Choose an answer first. A guess is fine.",
  numberFirst: "Enter a whole number.",
  yours: "your prediction",
  yoursUntested: "your prediction, not yet tested",
  yoursRight: "you were right",
  answer: "the answer",
  missed: "you missed this",
  orderPlace: (place: number, count: number) => `It is now step ${place} of ${count}.`,
  orderUp: (what: string) => `Move up: ${what}`,
  orderDown: (what: string) => `Move down: ${what}`,
  number: "A whole number",
  hint: "Hint",
  findIt: "Select a member to act on it. To cut single links, turn on All controls.",
  premise: "How this step began",
  strayed: "You are trying something of your own.",
  tasks: {
    points: "Move the points until every read is valid, or decide that no order works.",
    lists: "Move members across the partition. Can both sides elect a leader?",
  },
  returned: (members: number, entries: number) =>
    `Your ${members} members read ${entries} log entries back from their disks.`,
  hurry: "Skip ahead",
  undoes: "This first undoes your own changes.",
  showMe: "Show me",
  reset: "Start over",
  skip: "Skip this step",
  verdict: (answer: string, isRight: boolean) =>
    `Your prediction was ${isRight ? "right" : "wrong"}. The answer: ${answer}.`,
  comma: ", ",
  more: "More detail",
  less: "Less detail",
  tryAgain: "Try again",
  guide: "Read about this in the sizing guide",
  next: "Next step",
  finish: "Finish",
  finished: "What you have learned",
  pathFinished: "What you now know",
  notPlayed: (title: string) => `Not played yet: ${title}`,
  ownService: {
    run: "Now try it on real members. In a clone of Flotilla, start three, with their live view:",
    node: "In a second terminal, start a service and a gateway that follow these rules. With Node:",
    deno: "Or with Deno:",
    cut:
      "Click infra1 in the live view, and isolate it. Within 20 seconds, the renewals and the watch move to infra2.",
    guide: "The rules, with their settings in Go, are in ",
    guideFile: "docs/service-discovery.md",
    stop: ".",
  },
  runExample: "Run the example design as real processes:",
  runDesign: "Run your design as real processes:",
  recap: (part: string) => `Earlier in “${part}”`,
  again: "Start the lesson again",
  nextLesson: "Next lesson",
  picture: {
    term: "term",
    site: (name: string) => `Site ${name}`,
    noQuorum: "no quorum",
    down: "down",
    empty: "empty",
    distance: (ms: number, site: string) => `${ms} ms from ${site}`,
    running: "running",
    isolated: "isolated",
    refused: "won't start",
    forced: "forced",
    steppedDown: "stepped down",
    wiped: "empty disk",
    removed: "removed",
    notStarted: "not started",
    timedOut: "no leader",
    votes: (count: number) => `${count} ${count === 1 ? "vote" : "votes"}`,
    vote: {
      for: (name: string, isShort: boolean) => `${isShort ? "for" : "voted for"} ${name}`,
      itself: "itself",
      newerLog: "no: my log is newer",
      refused: "voted no",
    },
    values: (count: number) => count === 1 ? "1 value" : `${count} values`,
    voters: (list: string) => `voters ${list}`,
    partition: "Network partition",
    cut: (a: string, b: string, isOneWay: boolean) =>
      `The link between ${a} and ${b} is cut${isOneWay ? " in one direction" : ""}`,
    disk: (ms: number) => `disk ${ms} ms`,
    databaseKey: (kib: number) => `Databases, with a quota of ${kib} KiB`,
    alarm: "NOSPACE alarm",
    file: (kib: number) => `file ${kib} KiB`,
    inUse: (kib: number) => `in use ${kib} KiB`,
    saving: "saving…",
    entry: (label: string, term: number, state: "writing" | "stored" | "committed") =>
      `${label} (term ${term}${
        { writing: ", not on disk yet", stored: "", committed: ", committed" }[state]
      })`,
  },
  state: {
    leads: (name: string) => `${name} is the leader.`,
    reaches: (count: number, { all, hasLearners }: { all: number; hasLearners: boolean }) =>
      `${count} of ${all} ${hasLearners ? "voters" : "members"} are connected.`,
    alone: "It is the only voter.",
    servers: (count: number): string =>
      ["No server is running.", "One server is running.", "Two servers are running."][count] ??
        `${count} servers are running.`,
    stale: (name: string) => `${name} still thinks it is the leader.`,
    stopped: "Writes have stopped.",
    votes: (count: number, needed: number) =>
      `Only ${count} of the ${needed} votes needed ${count === 1 ? "is" : "are"} available.`,
    joint: "They need a majority of both configurations.",
    cutOff: (name: string) => `${name} is a leader without a quorum.`,
    cannotCommit: "It cannot commit.",
    noLeader: "There is no leader.",
    timers: "The next member to time out will ask for votes.",
    campaign: (names: readonly string[]) =>
      names.length === 1
        ? `${names[0]} is asking for votes.`
        : `${names.join(" and ")} are competing for votes.`,
    alarm: ["The NOSPACE alarm is raised.", "Every member refuses puts."] as Caption,
    splitBrain: ["Two clusters accept writes.", "This is split brain."] as Caption,
    violated: ["Raft's safety is broken.", "The simulation stops here."] as Caption,
  },
  outcome: {
    written: (pair: string) => `The write ${pair} succeeded.`,
    writtenIn: (pair: string, ms: number) => `The write ${pair} succeeded in ${ms} ms.`,
    read: (found: string) => `The read returned ${found}.`,
    nothing: "nothing",
    version: (version: number) => `The key has been written ${version === 1 ? "once" : `${version} times`}.`,
    holds: "The comparison held, and the write succeeded.",
    differs: "The comparison failed, so nothing was written.",
    found: (pairs: string) => `It returned ${pairs}.`,
    unchanged: "not written",
    lease: (seconds: number) => `The lease has ${seconds} s left.`,
    watched: (changes: string) => `The watch delivered: ${changes}.`,
    deletion: "key deleted",
    listing: { put: (name: string) => `${name} added`, delete: (name: string) => `${name} deleted` },
    compacted: ["The watch failed.", "Its revision has been compacted."] as Caption,
    leaderless: ["The watch failed.", "Its member has no leader."] as Caption,
    expired: ["The renewal failed.", "The lease has expired."] as Caption,
    timedOut: {
      write: "The write timed out.",
      read: "The read timed out.",
      change: "The membership change timed out.",
    },
    failed: {
      write: "The write returned an error.",
      read: "The read failed.",
      change: "The change was rejected.",
    },
    timeout: "timed out",
    error: "error",
  },
  /** Other ways to go on after a lesson. */
  ways: {
    title: "Or try",
    titleAtEnd: "What next",
    "longest-outage": "A challenge: the longest outage from one partition",
    "no-leader": "A challenge: no leader although a majority is running",
    crashes: "Crash the leader 100 times: how much randomness do the timeouts need?",
    gallery: "Raft bug gallery: see what breaks without each rule",
    possible: "Can this happen? Enter logs, and see whether Raft can produce them",
    playground: "Experiment with a cluster of your own",
    lab: "Sizing: how many members do you need?",
    setup: "Start-up files for your own machines",
    attach: "Attach a real cluster to this page",
    ...extraLabels("en", "invitation"),
  } as Readonly<Record<string, string>>,
  sandbox: "Open in playground",
  sandboxNote: "Continue with this cluster in the playground; your place in the lesson is kept",
  explained: (term: string) => `What ${term} means`,
  close: "Close",
  /** The accessible name of each kind of picture. */
  table: {
    cluster: "The cluster",
    nothing: "Next action",
    starts: "Machines to start",
    sizes: "Clusters side by side",
    board: "Exercise",
    moves: "The cluster",
  },
  machines: startEn,
  sizes: sizesEn,
  scene: sceneEn,
  moves: movesEn,
  yourTurn: yourTurnEn,
  /** Clients that watch a key, with and without a proxy. */
  crowd: {
    proxy: "proxy",
    cluster: "member",
    direct: (count: number) => count === 0 ? "No client is watching yet." : watchesOf(count, count),
    through: watchesOf,
    killed: "The proxy is gone, and its clients have lost their watches.",
  },
};

export type LearnStrings = typeof learnEn;

function watchesOf(clients: number, watches: number): string {
  return `${clients} ${clients === 1 ? "client" : "clients"}, ${watches} ${
    watches === 1 ? "watch" : "watches"
  } at a member`;
}
