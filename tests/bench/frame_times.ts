// The cost of a frame on the page's main thread (scripting, style, layout and paint), read from Chromium's
// own trace. Only the thread's CPU time is counted, so that other load on the machine is not attributed to
// the page.

import type { Page } from "playwright-core";

interface TraceEvent {
  readonly name: string;
  readonly cat: string;
  readonly ph: string;
  readonly pid: number;
  readonly tid: number;
  /** Microseconds. */
  readonly ts: number;
  readonly dur?: number;
  /** The part of `dur` during which the thread ran. */
  readonly tdur?: number;
  readonly args?: {
    readonly name?: string;
    readonly data?: { readonly frames?: readonly { readonly url?: string; readonly processId?: number }[] };
  };
}

/**
 * Only the categories needed to tell frames and whole tasks apart: writing the trace costs time on the
 * measured thread.
 */
const CATEGORIES = ["toplevel", "disabled-by-default-devtools.timeline.frame"];

/** Milliseconds of main-thread work in each frame of `durationMs` of the page's time, sorted. */
export async function frameTimes(page: Page, durationMs: number): Promise<readonly number[]> {
  const browser = page.context().browser()!;
  await browser.startTracing(page, {
    categories: CATEGORIES,
  });
  await waitInPage(page, durationMs);
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString()) as {
    traceEvents: readonly TraceEvent[];
  };
  const main = mainThreadOf(traceEvents);
  const onMain = traceEvents.filter(({ pid, tid }) => pid === main.pid && tid === main.tid);
  const frames = onMain.filter(({ name }) => name === "BeginMainThreadFrame").map(({ ts }) => ts).sort((
    a,
    b,
  ) => a - b);
  // Only outermost tasks are counted; the tasks inside them are included in their time.
  const tasks = onMain.filter(({ name, ph, tdur }) =>
    ph === "X" && tdur !== undefined && name === "ThreadControllerImpl::RunTask"
  );
  const costs = frames.slice(0, -1).map((from, at) => {
    const to = frames[at + 1]!;
    const inside = tasks.filter(({ ts }) => ts >= from && ts < to);
    return inside.reduce((sum, { tdur }) => sum + tdur!, 0) / 1_000;
  });
  return costs.sort((a, b) => a - b);
}

export async function waitInPage(page: Page, durationMs: number): Promise<void> {
  await page.evaluate((ms) => new Promise((resolve) => setTimeout(resolve, ms)), durationMs);
}

/** The main thread of the page's renderer: the thread that begins most frames. */
function mainThreadOf(events: readonly TraceEvent[]): { readonly pid: number; readonly tid: number } {
  const counts = new Map<string, number>();
  for (const { name, pid, tid } of events) {
    if (name !== "BeginMainThreadFrame") continue;
    counts.set(`${pid} ${tid}`, (counts.get(`${pid} ${tid}`) ?? 0) + 1);
  }
  const [most] = [...counts].sort(([, a], [, b]) => b - a);
  if (most === undefined) throw new Error("the page drew no frame");
  const [pid, tid] = most[0].split(" ").map(Number) as [number, number];
  return { pid, tid };
}

/** The value below which this share (0 to 1) of a sorted list lies. */
export function quantile(sorted: readonly number[], share: number): number {
  return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? NaN;
}
