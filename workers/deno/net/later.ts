// A timer for code that `ctl` runs on every start. The first `setTimeout` loads Node's timers, which takes half as
// long as Deno's own start.

/** Runs `work` after `ms`. It cannot be cancelled, and does not keep the process alive. */
export function later(ms: number, work: () => void): void {
  AbortSignal.timeout(Math.ceil(ms)).addEventListener("abort", () => work());
}
