/// <reference lib="dom" />
// Makes a page's time advance by 1/60 s in each animation frame, however long that frame really takes. A busy
// machine then drops no work, so the cost of a second can be compared between runs. Only for pages without workers.

/** Runs inside the page, so it cannot refer to anything outside this function. */
export function stepTime(): void {
  const FRAME_MS = 1000 / 60;
  const requestFrame = requestAnimationFrame.bind(globalThis);
  const clearRealTimeout = clearTimeout.bind(globalThis);
  const timers = new Map<number, { run: () => void; atMs: number }>();
  let nowMs = performance.now();
  // Far above the IDs of the real timers that are still pending.
  let lastId = 1e9;
  performance.now = () => nowMs;
  Object.assign(globalThis, {
    requestAnimationFrame: (run: FrameRequestCallback) => requestFrame(() => run(nowMs)),
    setTimeout(run: () => void, ms = 0) {
      lastId += 1;
      timers.set(lastId, { run, atMs: nowMs + ms });
      return lastId;
    },
    clearTimeout: (id: number) => timers.delete(id) || clearRealTimeout(id),
  });

  // Timers run in a task of their own, as real ones do.
  const { port1, port2 } = new MessageChannel();
  const dueTimers = () => [...timers].filter(([, { atMs }]) => atMs < nowMs + FRAME_MS);
  port1.onmessage = () => {
    for (const [id, { run }] of dueTimers()) if (timers.delete(id)) run();
  };
  const step = () => {
    requestFrame(step);
    nowMs += FRAME_MS;
    if (dueTimers().length > 0) port2.postMessage(null);
  };
  step();
}
