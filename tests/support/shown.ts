// Assertions about what a page shows of a running cluster. Its parts are redrawn at different rates: the
// stage follows the cluster a frame later, and the logs later still (web/watch/frame_schedule.ts). So a test
// that has waited for one part cannot read another part just once.

import { expect as playwrightExpect } from "playwright/test";
import { STEP_MS_MAX } from "./browser_context.ts";

const POLL_MS = 40;

export const expect = playwrightExpect.configure({ timeout: STEP_MS_MAX });

/** For what no locator's assertion can read: waits until `read` gives `expected`, or matches it. */
export async function assertShown<T>(
  read: () => Promise<T>,
  expected: T | RegExp,
  message?: string,
): Promise<void> {
  const options = { message, intervals: [POLL_MS] };
  if (expected instanceof RegExp) {
    await expect.poll(async () => String(await read()), options).toMatch(expected);
  } else await expect.poll(read, options).toEqual(expected);
}
