// English error messages for clusters in a browser tab: workers, storage and runs.

import { type Reason, reasonsOf, verbatim } from "#core/base/reason.ts";

const ENGLISH = {
  // Members in workers.
  diskFailed: (why: string) => `Its disk failed: ${why}.`,
  diskUnreadable: (why: string) => `Its disk cannot be read: ${why}.`,
  workerFailed: (why: string) => `Its worker failed: ${why}.`,
  notLoaded: () => "the worker could not be loaded",
  workerSilent: (seconds: number) => `the worker did not respond within ${seconds} seconds`,
  diskDeleted: () =>
    "The browser deleted its disk, so it has forgotten its votes. Remove it and add a new member, or start over.",
  wasRemoved: () => "It was removed from its cluster.",
  runsElsewhere: (name: string) => `${name} is running in another tab. It starts here once that tab closes.`,
  refusesToStart: (why: string) => `It refuses to start: ${why}.`,
  withRemedy: (why: string, remedy: string) => `${why} ${remedy}`,
  brokePromise: (why: string) => `It failed an internal assertion and was stopped: ${why}.`,
  // Actions and requests.
  tooMuchForBranch: () => "the members hold too much data for a branch",
  needsLeader: () => "there is no leader, and only a leader can do that",
  needsLogin: () => "authentication is on; log in first",
  noneResponds: () => "no member responds to this page",
  isSilent: (name: string) => `${name} does not respond to this page`,
  noneRuns: () => "no member is running; restart one first",
  crashFirst: (name: string) => `${name} is running: crash it first`,
  runsAlready: (name: string) => `${name} is already running`,
  startFirst: (name: string) => `${name} was added but has not started: start it first`,
  notPaused: (name: string) => `${name} is not paused`,
  noAnswer: (name: string) => `${name} is not responding`,
  answersLater: (name: string) => `${name} is paused: it will respond once it is resumed`,
  cannotAnswer: (name: string) => `${name} is not running, so it cannot respond`,
  stoppedMeanwhile: (name: string) => `${name} stopped before it responded; the outcome is unknown`,
  runEnded: () => "this run ended before it responded; the outcome is unknown",
  clockPaused: () =>
    "the clock is paused, so no member can respond; the request may still take effect when it resumes",
  proxyAlone: () => "the proxy cannot reach any member: none is running",
  watchEnded: () => "the watch ended",
  ownLink: (name: string) => `${name} has no link to itself`,
  namesUsedUp: (count: number) => `all ${count} names have been used in this cluster; start a new cluster`,
  noPlan: (countMax: number) => `a cluster has 1 to ${countMax} members and a whole-number seed`,
  noSpeed: (given: number) => `the speed must be a number above 0, such as 1/80, not ${given}`,
  noDelay: (msMax: number, given: number) =>
    `the delay must be 0 to ${msMax} whole milliseconds, not ${given}`,
  tooLongAgo: () => "the history no longer goes back that far",
  tooEarly: () => "not every member had started by then: act a little later",
  onlyLog: () => "this is a log of another program; nothing in it can be changed",
  memberGone: () => "that member was removed",
  joinsWhenAdded: () => "a member joins when it is added",
  needsSimulator: () => "only the simulator can do that: branch first",
  beforeBranch: () => "that was before this branch: switch to the parent run to see it",
  onlyBeside: () => "this run is only shown for comparison; switch to it to act on it",
  afterViolation: () => "the run ends here with an invariant violation; rewind to act before it",
  restoreNeedsLive: () => "a snapshot cannot be restored here, because this tab's cluster is simulated",
  formerGone: () => "the previous cluster and its disks no longer exist",
  beingReplaced: () => "the cluster is being replaced; try again in a moment",
  historyFailed: (why: string) => `the history cannot be read: ${why}`,
  closed: () => "this cluster was closed",
  memberElsewhere: (name: string) => `${name} is running in another tab`,
  // Storage.
  notEmptied: (why: string) => `its disk cannot be wiped: ${why}`,
  notRead: (why: string) => `this disk cannot be read: ${why}`,
  notBegun: (why: string) => `a new cluster cannot start: ${why}`,
  notBack: (why: string) => `the old cluster cannot be restored: ${why}`,
  notRemembered: (why: string) => `the browser could not save it: ${why}`,
  storageFull: () => "the browser's storage is full",
  storageClosed: () => "its storage was closed by the browser",
  storageSilent: () => "the browser's storage is not responding",
  storageEmptied: () => "it was emptied",
  storageDenied: () => "the browser does not allow this page to store anything",
  storageFailed: (error: string) => `the browser's storage failed (${error})`,
  noChunk: () => "its storage holds something that is not a file chunk",
  chunkMissing: (count: number, file: string, at: number) => `${count} bytes of ${file} are missing at ${at}`,
  newerPage: () => "it was written by a newer version of this page",
  // Embedded pages.
  nothingToEmbed: () => "its address names nothing that can be embedded",
  noMoment: (name: string) => `there is no moment "${name}"`,
  noRule: (name: string) => `there is no rule "${name}"`,
  noLesson: (name: string) => `there is no lesson "${name}"`,
};

export const TAB_REASONS = reasonsOf(ENGLISH);
export type TabPhrases = typeof ENGLISH;

/** The error event of a worker whose script could not be loaded has no message. */
export function workerError({ message }: { readonly message?: string }): Reason {
  return message ? verbatim(message) : TAB_REASONS.notLoaded();
}

const CURED_BY_RELOAD: readonly string[] = ["notLoaded", "workerSilent", "storageSilent", "storageClosed"];

/** Whether the cause lies with the browser or a download, so that reloading the page is worth a try. */
export function reloadMayHelp({ kind, values }: Reason): boolean {
  return CURED_BY_RELOAD.includes(kind) ||
    values.some((value) => typeof value === "object" && reloadMayHelp(value));
}
