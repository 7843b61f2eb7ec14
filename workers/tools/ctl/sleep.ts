// node:timers/promises would be loaded at every start of `ctl`, although most commands never sleep.

/** The longest delay that a timer takes. */
const WAIT_MS_MAX = 2 ** 31 - 1;

export function sleep(ms: number): Promise<null> {
  return new Promise((resolve) => setTimeout(() => resolve(null), Math.max(0, Math.min(ms, WAIT_MS_MAX))));
}
