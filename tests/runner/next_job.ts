// Chooses the job that starts next. Jobs with pages or members mostly wait, so there are more of them than cores; jobs that
// only compute fill the gaps that they leave.

import type { Job } from "./jobs.ts";

/** There is half the room while each core has more processes to run than this: the machine has other work, too. */
const LOAD_PER_CORE_MAX = 5;
const BROWSER_PLACES = 2;

export interface PoolState {
  /** The jobs that have not started, long ones first. */
  readonly queue: readonly Job[];
  /** The queued jobs with all their builds finished. */
  readonly ready: readonly Job[];
  readonly running: readonly Job[];
  readonly cores: number;
  /** The system's load average. */
  readonly load: number;
}

/** Room for the jobs that wait: a browser takes two places, any other job one. With more, pages and members answer late. */
export function placesOn(cores: number): number {
  return cores + Math.min(cores, 4) + 1;
}

export function nextJob({ queue, ready, running, cores, load }: PoolState): Job | undefined {
  // When no job is left to fill the gaps that browsers leave, another browser does.
  const hasGaps = running.some(isBrowser) && [...queue, ...running].every(({ waits }) => waits);
  const room = load > LOAD_PER_CORE_MAX * cores
    ? Math.ceil(placesOn(cores) / 2)
    : placesOn(cores) + (hasGaps ? BROWSER_PLACES : 0);
  const taken = running.reduce((sum, job) => sum + placesOf(job), 0);
  // Places are kept free for browsers. Otherwise small jobs would take each one, and the run would end with browsers
  // alone, which leave the cores half idle.
  const lacksBrowser = running.filter(isBrowser).length < Math.floor(room / BROWSER_PLACES);
  const waiter = (lacksBrowser ? ready.find(isBrowser) : undefined) ??
    ready.find((job) => job.waits && !isBrowser(job));
  if (waiter !== undefined && taken + placesOf(waiter) <= room) return waiter;

  const computingMax = queue.some(({ waits }) => waits) ? Math.ceil(cores / 2) : cores;
  if (running.filter(({ waits }) => !waits).length >= computingMax) return undefined;
  return ready.find(({ waits }) => !waits);
}

function isBrowser({ waits, needs }: Job): boolean {
  return waits && needs.includes("sites");
}

function placesOf(job: Job): number {
  return isBrowser(job) ? BROWSER_PLACES : Number(job.waits);
}
