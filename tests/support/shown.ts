// Assertions about what a page shows of a running cluster. Its parts are redrawn at different rates: the
// stage follows the cluster a frame later, and the logs later still (web/watch/frame_schedule.ts). So a test
// that has waited for one part cannot read another part just once.

import assert from "node:assert/strict";
import { STEP_MS_MAX } from "./browser_context.ts";

const POLL_MS = 40;

/** Asserts that `read` gives `expected`, or matches it, once the page has been redrawn. */
export async function assertShown<T>(
  read: () => Promise<T>,
  expected: T | RegExp,
  message?: string,
): Promise<void> {
  const endMs = performance.now() + STEP_MS_MAX;
  for (;;) {
    // Check the deadline first, because a single read can take longer than the whole timeout.
    const isLast = performance.now() > endMs;
    const shown = await read();
    try {
      if (expected instanceof RegExp) assert.match(String(shown), expected, message);
      else assert.deepEqual(shown, expected, message);
      return;
    } catch (error) {
      if (isLast) throw error;
    }
    await new Promise((turn) => setTimeout(turn, POLL_MS));
  }
}
