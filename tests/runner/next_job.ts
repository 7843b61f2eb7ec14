// Chooses the next job to start. Jobs that drive browsers or members are mostly idle, so more of them run
// than there are cores. CPU-bound jobs use the remaining time.

import type { Job } from "./jobs.ts";

/**
 * Above this load average per core, the machine is busy with other work, and the number of slots is halved.
 */
const LOAD_PER_CORE_MAX = 5;
const BROWSER_SLOTS = 2;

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

/**
 * The number of slots for mostly idle jobs. A browser takes two, and any other job one. Pages and members use
 * processor time for as long as their test lasts, so more slots would add to the work, and make them respond late.
 */
export function slotCount(cores: number): number {
  return cores + Math.min(cores, 4);
}

export function nextJob({ queue, ready, running, cores, load }: PoolState): Job | undefined {
  // Once no CPU-bound job is left to use the idle time, allow another browser if there is such time.
  const hasIdleCpu = load < cores && running.some(isBrowser) &&
    [...queue, ...running].every(({ waits }) => waits);
  const slotLimit = load > LOAD_PER_CORE_MAX * cores
    ? Math.ceil(slotCount(cores) / 2)
    : slotCount(cores) + (hasIdleCpu ? BROWSER_SLOTS : 0);
  const taken = running.reduce((sum, job) => sum + slotsUsed(job), 0);
  // Reserve slots for browsers. Otherwise small jobs would take them all, and the run would end with only
  // browsers, which leave the cores half idle.
  const lacksBrowser = running.filter(isBrowser).length < Math.floor(slotLimit / BROWSER_SLOTS);
  const idleJob = (lacksBrowser ? ready.find(isBrowser) : undefined) ??
    ready.find((job) => job.waits && !isBrowser(job));
  if (idleJob !== undefined && taken + slotsUsed(idleJob) <= slotLimit) return idleJob;

  const computingMax = queue.some(({ waits }) => waits) ? Math.ceil(cores / 2) : cores;
  if (running.filter(({ waits }) => !waits).length >= computingMax) return undefined;
  return ready.find(({ waits }) => !waits);
}

function isBrowser({ waits, needs }: Job): boolean {
  return waits && needs.includes("sites");
}

function slotsUsed(job: Job): number {
  return isBrowser(job) ? BROWSER_SLOTS : Number(job.waits);
}
