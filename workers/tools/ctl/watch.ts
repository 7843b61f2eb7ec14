// A watch that outlives its member: it resumes at any endpoint, after the last event that it has seen.

import { resultOf } from "#core/etcd/api/answers.ts";
import { watchCall } from "#core/etcd/ctl/grpc_calls.ts";
import type { WatchUpdate } from "#core/etcd/ctl/step.ts";
import type { WatchCreate } from "#core/member/io.ts";
import { asClientError, type CtlClient, RETRY_MS } from "./client.ts";
import { sleep } from "./sleep.ts";

export async function* watchUpdates(
  client: CtlClient,
  endpoints: readonly string[],
  create: WatchCreate,
): AsyncGenerator<WatchUpdate, WatchUpdate> {
  for (let { startRevision } = create;; await sleep(RETRY_MS)) {
    const connection = await client.connect(endpoints, performance.now() + client.settings.timeoutMs);
    if (connection === null) continue;
    const responses = connection.open(watchCall({ ...create, startRevision }));
    let received = await responses.next(Infinity);
    try {
      for (; received.kind === "answer"; received = await responses.next(Infinity)) {
        const { events, revision } = resultOf(received.answer, "watch"), last = events.at(-1);
        if (last !== undefined) startRevision = last.kv.modRevision + 1;
        else startRevision ||= revision + 1;
        yield { kind: "response", response: { kind: "ok", ...received.answer } };
      }
    } finally {
      responses.cancel();
    }
    if (!["unavailable", "cancelled", "ok"].includes(received.code) || /for learner/.test(received.message)) {
      return { kind: "response", response: asClientError(received) };
    }
  }
}
