// Times out requests to a member, by the cluster's clock: while that is paused, a request waits.

import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import type { Timing } from "#core/member/options.ts";
import type { LeadingClock } from "../virtual_clock.ts";

/** How often waiting requests are checked, in real milliseconds. */
const POLL_MS = 100;
/**
 * A running member itself responds with "request timed out". A paused one cannot, so the page gives up after
 * this many of the member's timeouts.
 */
const TIMEOUT_FACTOR = 1.5;

/** The response. Rejects with etcd's message when the member's own timeout is long over. */
export async function withTimeout<T>(
  answer: Promise<T>,
  clock: () => LeadingClock,
  { tickMs, requestTimeoutTicks }: Timing,
): Promise<T> {
  const deadlineMs = clock().now() + TIMEOUT_FACTOR * requestTimeoutTicks * tickMs;
  let watch: ReturnType<typeof setInterval> | undefined;
  const timeout = new Promise<never>((_, reject) => {
    watch = setInterval(() => {
      if (!clock().record.paused && clock().now() > deadlineMs) {
        reject(new Error(ETCD_ERRORS.timeout.message));
      }
    }, POLL_MS);
  });
  try {
    return await Promise.race([answer, timeout]);
  } finally {
    clearInterval(watch);
  }
}
