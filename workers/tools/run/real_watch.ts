// A watch on a real member. Like the simulated client, it does not reconnect.

import { fromUtf8 } from "#core/base/bytes.ts";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import { resultOf } from "#core/etcd/api/answers.ts";
import { watchCall } from "#core/etcd/ctl/grpc_calls.ts";
import { ENDED_WITHOUT_LEADER } from "#core/teaching/lessons/client_streams.ts";
import { channelTo, type GrpcChannel } from "#workers/deno/client/grpc_channel.ts";
import { Responses } from "#workers/deno/client/responses.ts";
import type { OpenedWatch } from "./observed_run.ts";

export class RealWatch {
  /** In the words of the command `heard`, without revisions. */
  readonly events: string[] = [];
  /** True once the member has accepted or refused the watch. */
  isAnswered = false;
  readonly #channel: GrpcChannel;

  constructor(clientUrl: string, watch: OpenedWatch) {
    this.#channel = channelTo(clientUrl);
    void this.#follow(watch);
  }

  close(): void {
    this.#channel.close();
  }

  async #follow({ create, requireLeader }: OpenedWatch): Promise<void> {
    const responses = new Responses(this.#channel, { ...watchCall(create), requireLeader });
    for (;;) {
      const received = await responses.next(Infinity);
      this.isAnswered = true;
      if (received.kind !== "answer") {
        if (received.message.endsWith(ETCD_ERRORS.noLeader.message)) this.events.push(ENDED_WITHOUT_LEADER);
        return;
      }
      const { events, compactRevision } = resultOf(received.answer, "watch");
      for (const { kind, kv } of events) {
        const key = fromUtf8(kv.key);
        this.events.push(kind === "delete" ? `delete ${key}` : `put ${key}=${fromUtf8(kv.value)}`);
      }
      if (compactRevision) this.events.push(`ended: history before revision ${compactRevision} is gone`);
    }
  }
}
