// The page's texts in English. Present tense; the member, then the cause, then the effect; at most 20 words;
// digits for counts. `zh.ts` has the same shape, which the type checker enforces.

import { extraLabels } from "../app/extras.ts";
import type { HostingProblem } from "#workers/browser/cluster.ts";
import type { TrackMark } from "../watch/player/time_track.ts";
import { LABELS_EN } from "#core/cluster/sentences/actions_en.ts";
import { ENGLISH } from "#core/cluster/sentences/sentences_en.ts";
import { eventText } from "./event_text.ts";
import { offlineEn } from "../offline/en.ts";
import { runsEn } from "../watch/player/runs_en.ts";
import type { OperationOutcome } from "#core/cluster/verification/history.ts";
import type { DrawnRole } from "#core/cluster/reading.ts";
import { type Rich } from "./rich.ts";
import {
  list,
  plural,
  quorum,
  quorumHolders,
  situation,
  term,
  wait,
  Word,
  word,
} from "../watch/headline/situation_en.ts";
import type { Flight } from "#core/cluster/frame.ts";
import { flightsEn, flightText } from "../watch/stage/flights_en.ts";
import type { Reason } from "#core/base/reason.ts";
import { watchEn } from "../watch/actions/watch_en.ts";

const roles: Record<DrawnRole, string> = {
  leader: "leader",
  follower: "follower",
  candidate: "candidate",
  "pre-candidate": "pre-candidate",
  learner: "learner",
  stopped: "stopped",
  paused: "paused",
};

export const en = {
  htmlLang: "en",
  title: "Flotilla: a Raft cluster in this tab",
  ...eventText(ENGLISH),
  situation,
  quorum,
  quorumHolders,
  wait,
  roles,
  quorumShort: (needed: number, size: number) => `Quorum ${needed} of ${size}`,
  termWord: (number: number) => `term ${number}`,
  /** A list entry: a name, and what the entry is about. */
  about: (whom: string, what: string) => `${whom}: ${what}`,
  pair: (one: string, other: string) => `${one}, ${other}`,
  list,

  nav: {
    label: "Pages",
    skip: "Skip the navigation",
    /** The main navigation links. */
    main: { playground: "Watch", lab: "Sizing", setup: "Real cluster", learn: "Lessons" },
    runReal: "Run a real cluster",
    essay: "Sizing guide",
    more: "More",
    groups: { watch: "More to watch", course: "For a course", operators: "For operators" },
    pages: {
      playground: "Playground",
      run: "Playground",
      learn: "Lessons",
      moments: "Classic scenarios",
      possible: "Can this happen?",
      gallery: "Raft bug gallery",
      setup: "Set up",
      attach: "Attach",
      lab: "Sizing",
      snapshot: "Snapshot",
      glossary: "Glossary",
      ...extraLabels("en", "title"),
    } as Readonly<Record<string, string>>,
    notLoaded: "This part of the page could not be loaded. You may be offline, or the site has been updated.",
    reload: "Reload the page",
  },

  questions: {
    lost: "Can it still be lost?",
    lead: "Can it be elected?",
    stop: "Is it safe to stop?",
  },
  top: {
    members: (size: number): string => (size === 1 ? "member" : "members"),
    fewer: "Fewer members",
    more: "More members",
    sites: "Place the members in sites",
    startOverAsk: (size: number) => `Replace this cluster with a new one of ${size}? You can undo this.`,
    /** The same two questions when a lesson's cluster is on the stage. */
    anotherSizeAsk: (size: number) =>
      `Replace this cluster with a new one of ${size}? Your own cluster is kept.`,
    otherRulesAsk: (rules: string) => `Start a new cluster (${rules})? Your own cluster is kept.`,
    /** The two clocks that a cluster can be built with. */
    clocks: { teaching: "short timeouts", etcd: "etcd’s timeouts" },
    clocksTitle: {
      teaching: "Heartbeat every 60 ms, election timeout 180 to 330 ms: easy to watch",
      etcd: "Heartbeat every 100 ms, election timeout 1 to 2 s, as in etcd",
    },
    rulesAsk: (rules: string) => `Start a new cluster (${rules})? You can undo this.`,
    startOver: "Start over",
    keep: "Keep this one",
    rules: "Rules",
    rulesAndClock: (rules: string, clock: string) => `${rules} with ${clock}`,
    rulesNames: { etcd: "as in etcd", textbook: "textbook Raft", paper: "figures of the Raft paper" },
    rulesTitle: {
      etcd: "PreVote and CheckQuorum are on, as in etcd",
      textbook: "Raft as in the paper: neither PreVote nor CheckQuorum",
      paper: "Raft as in the paper's figures: a new leader appends no no-op entry",
    },
    language: "Language",
    theme: { auto: "Theme: system", light: "Theme: light", dark: "Theme: dark" },
    help: "Shortcuts and help",
    find: "Find an action, page or term",
    menu: "Menu",
  },

  reason: ({ text }: Reason) => text,
  stage: {
    /** What a message says, in a few words. */
    summary: (flight: Flight) => flightText(flight, flightsEn),
    label: "Cluster view",
    memberLabel: (m: { name: string; role: string; term: number; commit: number; last: number }) =>
      `${m.name}, ${m.role}, term ${m.term}, committed ${m.commit} of ${m.last}`,
    linkLabel: (a: string, b: string) => `Link between ${a} and ${b}`,
    inSite: (site: string) => `in site ${site}`,
    outside: "outside",
    you: "you",
    stale: "leader, stale",
    noMajority: "leader, no quorum",
    starting: "starting",
    notes: {
      answers: (count: number, peers: number) => `${count} of ${peers} respond`,
      votes: (have: number, needed: number) => `${have} ${have === 1 ? "vote" : "votes"}, needs ${needed}`,
      nearlyOut: "about to time out",
      votedFor: (name: string) => `voted for ${name}`,
      keeps: (count: number) => (count === 1 ? "1 entry on its disk" : `${count} entries on its disk`),
      wiped: "its disk is empty",
      starting: "reading its disk",
      refused: "cannot start",
      elsewhere: "runs in another tab",
    },
    gauge: {
      label: (count: number, size: number) => `On ${count} of ${size} disks`,
      quorum: "quorum",
      committed: "committed",
    },
    waterLabel: (count: number, size: number) => `quorum, ${count} of ${size}`,
    paused: "Paused",
    pausedBecause: {
      hidden: "Paused while this tab was hidden",
      late: "Paused: this computer was asleep or overloaded",
    },
    resume: "Resume",
    heal: "Heal",
    healTitle: "Heal all links",
    count: (count: number) => `×${count}`,
    key: {
      open: "Legend",
      follower: "follower",
      candidate: "candidate",
      leader: "leader",
      timer: "election timer",
      term: "term",
      vote: "vote request",
      append: "append",
      heartbeat: "heartbeat",
      reply: "reply: yes, no",
      stopped: "stopped",
    },
  },

  verbs: {
    ...LABELS_EN,
    add: (name: string) => `Add ${name}`,
    link: { slow: "Add 100 ms delay", lossy: "30% packet loss", double: "30% duplicates" },
    linkSound: { slow: "Remove the delay", lossy: "No packet loss", double: "No duplicates" },
    isolateThem: "Isolate them",
    hushThem: "Cut outgoing only",
    rejoinThem: "Reconnect them",
    crashThem: "Crash them",
    restartThem: "Restart them",
    pauseThem: "Pause them",
    resumeThem: "Resume them",
    partitions: {
      halves: "Partition in half",
      quorumLoss: "Leave no quorum",
      leaderAlone: "Isolate the leader",
      leaderInMinority: "Leave the leader with a minority",
      followerAlone: "Isolate a follower",
      splitVote: "Cause a split vote",
      chained: "Chain: neighbours only",
      constrained: "Star: one reaches all",
      deafLeader: "Leader receives nothing",
    },
    healAll: "Heal all links",
    cluster: "The whole cluster",
    all: "All actions …",
    addLearner: (name: string) => `Add ${name} as learner`,
    write: "Write",
    read: "Read",
    faults: "Disk and clock faults",
    writeThrough: "Write via it",
    forwards: (name: string) => `${name} forwards it`,
    cutBoth: "Cut both ways",
    cutOne: (from: string, to: string) => `Cut ${from} → ${to}`,
    mendOne: (from: string, to: string) => `Heal ${from} → ${to}`,
    mendBoth: "Heal the link",
    off: {
      leads: (name: string) => `Not now: ${name} is already the leader.`,
      stopped: (name: string) => `Not now: ${name} is stopped.`,
      paused: (name: string) => `Not now: ${name} is paused.`,
      starting: (name: string) => `Not now: ${name} is starting.`,
      learner: "Not now: a learner cannot be elected.",
      alone: "Not now: there is no other member.",
      elsewhere: "Not now: another tab runs this member.",
      noLeader: "Not now: there is no leader.",
      nobodyLeads: "Not now: there is no leader, and this change has to go through the log.",
      noQuorum: (name: string) =>
        `Not now: the leader ${name} has no quorum, and this change has to go through the log.`,
      lastVoter: "Not now: this is the only voter.",
      tooFew: (count: number) => `Not now: this needs ${count} members.`,
      whole: "Not now: no link is cut.",
      noName: "Not now: all nine names are used. Start over for a new cluster.",
      notCut: "Not now: this link is not cut.",
      everyone: "Not now: all members are selected.",
      apart: "Not now: they are already isolated.",
      unheard: "Not now: outgoing links are cut.",
      noneRuns: "Not now: none of them is running.",
      noneStopped: "Not now: none of them is stopped.",
      allRun: "Not now: all members are running.",
      nonePaused: "Not now: none of them is paused.",
      cut: "Not now: this link is already cut.",
      emptyDisk: "Not now: its disk is empty.",
    },
  },

  matrix: {
    label: "Log matrix",
    index: "index",
    onDisk: "on disk",
    legendTitle: "One member’s copy of an entry",
    memory: "in memory only",
    disk: "on its disk",
    committed: "known committed",
    applied: "applied",
    match: "match",
    next: (leader: string | null) => (leader === null ? "next" : `next (${leader}’s view)`),
    snapshot: (index: number) => `≤ ${index}`,
    start: "setup",
    replaced: "Overwritten by another leader’s entry",
    onItsWay: "in flight",
    endsAt: (index: number) => `This member has nothing after entry ${index}`,
    snapshotTitle: (index: number) => `Entries up to ${index} are not shown`,
    fold: (last: number) => `Hide the ${last} entries that set up the cluster`,
    unfold: (last: number) =>
      `Show the ${last} entries that set up the cluster: members, addresses and version`,
    foldShort: "Hide setup",
    unfoldShort: "Show setup",
    earlier: "Earlier",
    newest: "Newest",
    edges: "What the borders mean",
    follow: (index: number) => `Follow entry ${index}`,
    cellLabel: (c: { name: string; index: number; term: number; label: string; safety: string }) =>
      `${c.name}, entry ${c.index}, term ${c.term}, ${c.label}, ${c.safety}`,
    entryLine: (index: number, disks: number, size: number): string =>
      `Entry ${index} is on ${disks} of ${size} disks.`,
    entryWhy: { safe: "A quorum has stored it.", open: "It can still be lost." },
  },

  inspector: {
    label: "Inspector",
    close: "Close",
    tabs: { raft: "Raft", disk: "Disk", keys: "Keys", flags: "Flags" },
    subtitle: (role: string, termNumber: number) =>
      `${role[0]!.toUpperCase()}${role.slice(1)}, term ${termNumber}`,
    survives: "Survives a crash",
    forgotten: "Lost in a crash",
    wasForgotten:
      "Lost in the crash: its role, known leader, election timer, commit index and applied index.",
    commitNote:
      "Raft does not have to persist the commit index: the leader sends it again. Like etcd, these members save it along with other records, so it may be out of date after a restart.",
    term: "Term",
    votedFor: "Voted for",
    nobody: "none",
    logOnDisk: "Log on disk",
    snapshotUpTo: "Snapshot up to",
    commit: "Commit index",
    leader: "Leader",
    unknown: "unknown",
    applied: "Applied",
    memoryOnly: "Log in memory only",
    revision: "Store revision",
    hash: "Hash of all keys",
    range: (
      first: number,
      last: number,
    ) => (last < first ? "empty" : first === last ? `${first}` : `${first} – ${last}`),
    peers: "Peers, as this leader sees them",
    peer: "Peer",
    mode: "Mode",
    modes: { probe: "probe", replicate: "replicate", snapshot: "snapshot" },
    matchHead: "Match",
    nextHead: "Next",
    heard: "Last reply",
    ms: (value: number) => `${value} ms`,
    never: "never",
    links: "Links",
    linkStates: {
      open: "open",
      cut: "cut",
      cutOut: "outgoing cut",
      cutIn: "incoming cut",
    },
    cut: "Cut",
    mend: "Heal",
    linkToggle: (a: string, b: string, cut: boolean) => (cut ? `Cut ${a} and ${b}` : `Heal ${a} and ${b}`),
  },

  keys: {
    key: "Key",
    value: "Value",
    at: "Endpoint",
    any: "the leader",
    proxy: "the proxy",
    proxyAsks: (name: string) => `proxy to ${name}`,
    many: (count: number, waiting: number) => `${plural(count, "client", "clients")}, ${waiting} waiting`,
    waits: (what: string, ms: number) => `${what} · no response for ${ms} ms`,
    outcomes: { ok: "succeeded", failed: "rejected", unknown: "no response", waiting: "pending" } as Readonly<
      Record<OperationOutcome, string>
    >,
    put: "Put",
    get: "Get",
    del: "Delete",
    waiting: "Waiting for a response …",
    putDone: (key: string, value: string, revision: number) =>
      `${key}=${value} is stored, revision ${revision}.`,
    gotOne: (a: { key: string; value: string; modRevision: number; version: number }) =>
      `${a.key}=${a.value}, last changed at revision ${a.modRevision}, version ${a.version}.`,
    gotNone: (key: string) => `There is no key ${key}.`,
    deleted: (key: string, count: number, revision: number) =>
      count === 0 ? `There was no key ${key}.` : `${key} is deleted, revision ${revision}.`,
    stored: (pair: string, revision: number) => `${pair} is stored, revision ${revision}.`,
    txnDone: (
      held: boolean,
    ): string => (held ? "txn: the comparison succeeded" : "txn: the comparison failed"),
    /** A request that timed out may still be applied. */
    failed: (message: string) => `${/timed\sout/.test(message) ? "Outcome unknown" : "Error"}: ${message}`,
    noSpace:
      "The database is out of space. Delete some keys, then run etcdctl compact with the latest revision, etcdctl defrag and etcdctl alarm disarm in the terminal.",
    serializable: "Serializable read (may be stale)",
    emptyKey: "A key needs at least one character.",
    agree: (hash: string) => `All running members hold the same keys: ${hash}.`,
    differ: "The members’ keys currently differ.",
  },

  drawers: {
    label: "Panels",
    tabs: {
      spacetime: "Space-time",
      history: "History",
      meters: "Metrics",
      terminal: "Terminal",
      events: "Events",
    },
    workers: (count: number): string => (count === 1 ? "1 worker, this tab" : `${count} workers, this tab`),
    loading: "Loading …",
  },

  time: {
    /** What each mark above the time line is. */
    marks: {
      preVote: "A member requests pre-votes",
      candidate: "A member requests votes",
      voteYes: "A vote",
      request: "A client’s request",
      snapshot: "A snapshot",
      leader: "A new leader",
      leaderLost: "A leader steps down",
      commit: "An entry is committed",
      crash: "A member stops",
      silent: "A member stops responding",
      added: "A member is added",
      removed: "A member is removed",
      back: "A member is back",
      cut: "The network is partitioned or healed",
    } satisfies Record<TrackMark, string>,
    label: "Time",
    pause: "Pause the clock",
    run: "Resume the clock",
    step: "Run to the next event",
    speed: "speed",
    slider: "Speed of the cluster’s clock",
    auto: "auto",
    autoTitle: "Fast between events, slow during elections",
    hurry: "Speed up",
    at: (seconds: string, event: number) => `${seconds} s of cluster time · event ${event}`,
    seconds: (seconds: string) => `${seconds} s`,
    seed: "Seed",
    track: "Timeline",
    start: "start",
    replayed: (count: number) => `replayed ${plural(count, "entry", "entries")}`,
  },

  firstRun: {
    headline: "A Raft cluster, running in your browser.",
    opening: (size: number) =>
      `${Word(size)} members, each with its own log. The first to time out starts an election.`,
    leads: (size: number, name: string) =>
      `${Word(size)} members, each with its own log. The leader, ${name}, sends heartbeats to the others.`,
    crash: "Crash the leader",
    countdown: (name: string, seconds: number) => `${name} will crash automatically in ${seconds} s`,
    skip: "Skip the intro",
    partition: "Cause a partition",
    sizes: "Three or five members?",
    gone: ["The leader is gone.", "The cluster is not."] as readonly string[],
    waiting: (name: string) =>
      [`${name} lost power. The others are still waiting for its heartbeats.`] as Rich,
    askingFirst: (
      name: string,
    ): Rich => [`${name} timed out. It requests pre-votes to see whether it could win.`],
    asking: (name: string, number: number): Rich => [
      `${name} timed out. It requests votes in `,
      term(number),
      ".",
    ],
    after: (name: string, number: number, needed: number, size: number): Rich => [
      `${name} timed out, requested votes in `,
      term(number),
      ` and got them. ${Word(needed)} of ${word(size)} is a quorum.`,
    ],
    back: (name: string) => `Bring ${name} back`,
    kept: (number: number) => `Its term (${number}), vote and log are still on disk.`,
    next: {
      break: ["Break it yourself", "crashes, pauses, partitions"],
      learn: ["Learn how it works", "lesson 1: five minutes, on a cluster like this"],
      partition: ["Cause a partition", "and write to both sides, step by step"],
      write: ["Write a key", "and watch it replicate to a quorum"],
      grow: ["Make it five", "a new cluster that survives two failures"],
      sizes: "ten minutes on how many to run, and where",
      open: "Open",
    },
    notes: {
      heartbeat: ["Heartbeats.", "They reset the election timers."],
      timer: (name: string) => ["Election timer.", "If this ring runs out,", `${name} starts an election.`],
      term: (
        number: number,
      ) => [`Term ${number}.`, "Each election starts a new", "term, shown in a new colour."],
    },
    now: (slowdown: number) =>
      slowdown === 1 ? "playing in real time" : `playing at 1/${slowdown} of real time`,
  },

  returned: {
    headline: (first: string, last: string, count: number) =>
      `${first === last ? first : `${first}–${last}`} replayed ${
        plural(count, "entry", "entries")
      } from disk.`,
    text:
      "Terms, votes and logs are on disk. Leadership is not: the first member to time out starts an election.",
    textOne: "Its term, its vote and its log are on disk. It elects itself again.",
    read: "Read from disk",
    entries: "Entries",
    term: "Term",
    vote: "Vote",
    commit: "Commit",
    go: "Continue",
    startOver: "Start over with empty disks",
    sure: "Delete the disks?",
  },

  phone: {
    tabs: { lesson: "Lesson", stage: "Cluster", log: "Log", member: "Member", keys: "Keys", time: "Time" },
    bringBack: (name: string) => `Bring ${name} back`,
    waiting: "No leader yet",
    touch: "Select a member or a link to see its actions. Drag around several members to act on all of them.",
  },

  simulated: (problem: HostingProblem) =>
    `This cluster is simulated and will not survive a reload: ${
      {
        otherTab: "another tab is running your saved cluster.",
        noWorkers: "this browser has no Web Workers.",
        noIndexedDb: "this browser blocks storage (IndexedDB), as private windows often do.",
        noBroadcastChannel: "this browser has no BroadcastChannel.",
        plainHttp: "browsers run live members only over https or on localhost, not over plain http.",
        storageSilent: "the browser’s storage is not responding. Close this site’s other tabs, then reload.",
        noLocks: "this browser has no Web Locks.",
        quota: "the browser’s storage for this site is full.",
      }[problem]
    }`,

  hosting: {
    disksDeleted:
      "The browser deleted this site’s data, including the members’ disks. This is a new, empty cluster.",
    otherTabClosed:
      "The other tab no longer runs your saved cluster. This one is still simulated, and is not saved.",
    takeOver: "Open the saved cluster",
  },

  error: {
    notDrawn: "This panel could not be drawn because of an error in Flotilla.",
    title: "The cluster cannot run here.",
    unknown: (message: string) => `An error in Flotilla: ${message}`,
    again: "Try again",
    memberStopped: (name: string, why: string) => `${name} is not running: ${why}`,
    dismiss: "Dismiss",
  },

  offline: offlineEn,
  runs: runsEn,
  watch: watchEn,
};

/** The texts that every language must have. */
export type Strings = typeof en;
