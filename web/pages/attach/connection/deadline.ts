// A deadline for a member's response. It counts only the time in which this page could have read that response, so a
// page that hangs or sleeps does not blame the member.

const SLICE_MS = 250;
/** A hidden tab runs its timers only once a second, although it reads responses at once. */
const HIDDEN_SLICE_MS = 1_000;

/** Runs a request with a signal that aborts as `AbortSignal.timeout` does. */
export async function withDeadline<Result>(
  ms: number,
  request: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const deadline = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const wait = (leftMs: number): void => {
    if (leftMs <= 0) return deadline.abort(new DOMException("The member did not respond.", "TimeoutError"));
    // However late a timer fires, it counts only for the time that was asked for.
    const sliceMs = Math.min(leftMs, globalThis.document?.hidden ? HIDDEN_SLICE_MS : SLICE_MS);
    timer = setTimeout(() => wait(leftMs - sliceMs), sliceMs);
  };
  wait(ms);
  try {
    return await request(deadline.signal);
  } finally {
    clearTimeout(timer);
  }
}
