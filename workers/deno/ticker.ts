// A member's clock. `setInterval` counts each period from the last call, so every delay is lost for good: a
// hundredth of the time on an idle machine, and far more on a busy one. Election timeouts would grow by as much.
// Like Go's ticker, this keeps to a fixed schedule, and drops the ticks that a stall has missed.

/** @returns the function that stops it. */
export function startTicker(tickMs: number, onTick: () => void): () => void {
  let dueAtMs = performance.now() + tickMs;
  const tick = () => {
    const nowMs = performance.now();
    // A timer may also fire a little early.
    const missedCount = Math.max(0, Math.floor((nowMs - dueAtMs) / tickMs));
    dueAtMs += (1 + missedCount) * tickMs;
    timer = setTimeout(tick, dueAtMs - nowMs);
    onTick();
  };
  let timer = setTimeout(tick, tickMs);
  return () => clearTimeout(timer);
}
