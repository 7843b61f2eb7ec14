// The page's texts in English. Present tense; the member, then the cause, then the effect; at most 20 words;
// digits for counts. `zh.ts` has the same shape, which the type checker enforces.

import { extraLabels } from "../extras.ts";
import type { HostingProblem } from "#workers/browser/cluster.ts";
import { ENGLISH } from "#core/cluster/sentences/sentences_en.ts";
import { eventText } from "./event_text.ts";
import { offlineEn } from "../offline/en.ts";
import { runsEn } from "../watch/text/runs_en.ts";
import type { DrawnRole } from "#core/cluster/frame/reading.ts";
import { list, quorum, quorumHolders, situation, wait } from "../watch/text/situation_en.ts";
import type { Reason } from "#core/base/reason.ts";
import { watchEn } from "../watch/text/watch_en.ts";
import { stageEn } from "../watch/parts/stage/en.ts";
import { actionsEn } from "../watch/parts/actions/en.ts";
import { logEn } from "../watch/drawings/log/en.ts";
import { inspectorEn } from "../watch/parts/inspector/en.ts";
import { drawersEn } from "../watch/parts/drawers/en.ts";
import { playerEn } from "../watch/parts/playback/en.ts";
import { introEn } from "../watch/parts/intro/en.ts";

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
    unknown: (address: string) => `There is nothing at ${address}, so this page opened instead.`,
    unknownLanguage: "The address asks for another language. Flotilla has lang=en and lang=zh.",
    more: "More",
    extras: "Extras",
    pages: {
      playground: "Playground",
      run: "Playground",
      learn: "Lessons",
      moments: "Classic scenarios",
      possible: "Can this happen?",
      gallery: "Raft bug gallery",
      setup: "Set up",
      attach: "Live view",
      lab: "Sizing",
      snapshot: "Snapshot",
      glossary: "Glossary",
      ...extraLabels("en", "title"),
    } as Readonly<Record<string, string>>,
    /** A line under each entry of the menu. */
    about: {
      moments: "Split votes, Figure 8 and more, ready to replay",
      gallery: "What breaks when one rule is left out",
      possible: "Check whether a set of logs could occur",
      glossary: "The terms of Raft and etcd",
      snapshot: "Browse the keys in an etcd backup",
      ...extraLabels("en", "about"),
    } as Readonly<Record<string, string>>,
    source: "Source code",
    manual: "Manual",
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
    fewer: "Remove a member",
    more: "Add a member",
    remove: (name: string) => `Remove ${name}`,
    sites: "Start over, or place the members in sites",
    refused: {
      add:
        "The cluster refused: too few voters were known to be connected for a quorum of the larger cluster.",
      remove:
        "The cluster refused: without that member, too few voters were known to be connected for a quorum.",
    },
    notChanged: (why: string) => `The change was not confirmed (${why}).`,
    startOverAsk: (size: number) => `Replace this cluster with a new one of ${size}?`,
    /** What becomes of the visitor's cluster. It is kept while a lesson's cluster is on the stage. */
    afterStartOver: {
      canUndo: "You can undo this.",
      kept: "Your own cluster is kept.",
      gone: "This run will be gone.",
    },
    /** The two clocks that a cluster can be built with. */
    clocks: { teaching: "short timeouts", etcd: "etcd’s timeouts" },
    rulesAsk: (rules: string) => `Start a new cluster (${rules})?`,
    startOver: "Start over",
    keep: "Keep this one",
    rules: "Rules",
    rulesAndClock: (rules: string, clock: string) => `${rules} with ${clock}`,
    rulesNames: { etcd: "as in etcd", textbook: "textbook Raft", paper: "figures of the Raft paper" },
    rulesTitle: {
      etcd: "PreVote and CheckQuorum are on, as in etcd",
      textbook:
        "Neither PreVote nor CheckQuorum. Unlike in the paper, requests from an older term get no reply",
      paper: "Raft as in the paper's figures: a new leader appends no no-op entry",
    },
    language: "Language",
    theme: { auto: "Theme: system", light: "Theme: light", dark: "Theme: dark" },
    help: "Shortcuts and help",
    find: "Find an action, page or term",
    menu: "Menu",
  },

  reason: ({ text }: Reason) => text,
  ...stageEn,
  ...actionsEn,
  ...logEn,
  ...inspectorEn,
  ...drawersEn,
  ...playerEn,
  ...introEn,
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
