// Deadlines for waits on workers and on the browser's storage, either of which can stay silent for ever.

import { Failure, type Reason } from "#core/base/reason.ts";
import { TAB_REASONS } from "./reasons.ts";

/** For opening a database, or reading or writing one small record. */
export const RECORD_SECONDS_MAX = 8;
/** For work that grows with the data or needs a download: reading a disk, starting a worker, a replay. */
export const WORK_SECONDS_MAX = 30;
/** A running worker that does not respond for this long hangs. */
export const HANG_SECONDS = 5;

/**
 * Calls `onMissed` unless the returned function is called first. Seconds are counted one by one, so the time
 * during which the tab was frozen or the laptop slept counts as one.
 */
export function startDeadline(seconds: number, onMissed: () => void): () => void {
  const timer = setInterval(() => {
    if (--seconds > 0) return;
    clearInterval(timer);
    onMissed();
  }, 1_000);
  return () => clearInterval(timer);
}

/** Settles like `work`, or rejects with `why`. The work itself is not cancelled. */
export function withDeadline<T>(work: Promise<T>, seconds: number, why: Reason): Promise<T> {
  return new Promise((resolve, reject) => {
    work.then(resolve, reject).finally(startDeadline(seconds, () => reject(new Failure(why))));
  });
}

export function withStorageDeadline<T>(work: Promise<T>, seconds = RECORD_SECONDS_MAX): Promise<T> {
  return withDeadline(work, seconds, TAB_REASONS.storageSilent());
}

/** Waits for a database to open. One that opens too late is closed, so that it blocks nothing. */
export async function openedInTime<T extends { close(): void }>(opening: Promise<T>): Promise<T> {
  try {
    return await withStorageDeadline(opening);
  } catch (error) {
    opening.then((late) => late.close(), () => {});
    throw error;
  }
}
