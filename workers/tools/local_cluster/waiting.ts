// Polls until a condition holds, and meanwhile reports what is in the way.

import { type NoticeOptions, withNotices } from "../../deno/process/notices.ts";
import { ClusterError } from "./cluster_error.ts";
import { until } from "./gateway.ts";

export interface WaitOptions extends NoticeOptions {
  /** Default: no limit. */
  readonly timeoutMs?: number;
}

/**
 * @param findObstacle returns null once the wait is over.
 * @throws ClusterError with the last obstacle, when the time is up.
 */
export async function waitFor(
  what: string,
  findObstacle: () => Promise<string | null>,
  waitOptions: WaitOptions,
): Promise<void> {
  const { timeoutMs = Infinity } = waitOptions;
  const endMs = performance.now() + timeoutMs;
  let obstacle: string | null = "no response yet";
  const polling = until(
    async () => (obstacle = await findObstacle()) === null,
    () => performance.now() > endMs,
  );
  if (await withNotices(polling, () => `${what}: ${obstacle}`, waitOptions)) return;
  throw new ClusterError(`gave up waiting for ${what} after ${Math.round(timeoutMs / 1000)} s: ${obstacle}`);
}
