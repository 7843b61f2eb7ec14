// Polls until a condition holds, and meanwhile reports what is in the way.

import type { Language } from "#core/base/language.ts";
import type { Reason } from "#core/base/reason.ts";
import { type NoticeOptions, whileWaiting } from "#workers/deno/process/notices.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { until } from "./gateway.ts";
import { RUN } from "../text/sentences.ts";
import { phraseIn } from "../text/sentences_zh.ts";

export interface WaitOptions extends NoticeOptions {
  /** Default: no limit. */
  readonly timeoutMs?: number;
  /** Of the notices. Default: English. */
  readonly language?: Language;
}

/**
 * @param findObstacle returns null once the wait is over.
 * @throws ClusterError with the last obstacle, when the time is up.
 */
export async function waitFor(
  what: Reason | string,
  findObstacle: () => Promise<Reason | string | null>,
  waitOptions: WaitOptions,
): Promise<void> {
  const { timeoutMs = Infinity } = waitOptions;
  const endMs = performance.now() + timeoutMs;
  let obstacle: Reason | string | null = RUN.noResponse();
  const polling = until(
    async () => (obstacle = await findObstacle()) === null,
    () => performance.now() > endMs,
  );
  if (await whileWaiting(polling, () => sayWaiting(RUN.because(what, obstacle ?? ""), waitOptions))) return;
  throw new ClusterError(RUN.gaveUp(what, Math.round(timeoutMs / 1000), obstacle));
}

export function sayWaiting(what: Reason, { onWait, language = "en" }: WaitOptions): void {
  onWait?.(phraseIn(language)(RUN.waitingFor(what)));
}
