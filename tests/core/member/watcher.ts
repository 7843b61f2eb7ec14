// One watch stream on a single member, with the test as its client.

import assert from "node:assert/strict";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import type { SimDisk } from "#core/cluster/sim/sim_disk.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import type { WatchCreate, WatchResult } from "#core/member/io.ts";
import type { MemberOptions } from "#core/member/options.ts";
import { ManualMember } from "./manual_member.ts";

export const put = (key: string, value = "v") => putRequest({ key: utf8(key), value: utf8(value) });

export class Watcher {
  readonly member: ManualMember;
  readonly stream: number;
  /** Reads every response at once, as a fast client does. */
  reads = true;

  constructor(fields: Partial<MemberOptions> = {}, requireLeader = false, disk?: SimDisk) {
    this.member = ManualMember.alone(fields, disk);
    this.stream = this.member.send({ kind: "watch", requireLeader });
  }

  create(key: string, fields: Partial<WatchCreate> = {}): void {
    const create: WatchCreate = {
      key: utf8(key),
      rangeEnd: new Uint8Array(0),
      startRevision: 0,
      watchId: 0,
      prevKv: false,
      noPut: false,
      noDelete: false,
      progressNotify: false,
      fragment: false,
      ...fields,
    };
    this.member.handle({
      kind: "streamMessage",
      requestId: this.stream,
      message: { kind: "create", create },
    });
  }

  cancel(watchId: number): void {
    this.member.handle({
      kind: "streamMessage",
      requestId: this.stream,
      message: { kind: "cancel", watchId },
    });
  }

  askProgress(): void {
    this.member.handle({ kind: "streamMessage", requestId: this.stream, message: { kind: "progress" } });
  }

  take(count: number): void {
    this.member.handle({ kind: "responsesAcked", requestId: this.stream, count });
  }

  /** The stream's responses since the last call. */
  results(): WatchResult[] {
    const responses = this.member.drainResponsesTo(this.stream);
    if (this.reads) this.take(responses.length);
    return responses.map(({ response, last }) => {
      if (response.kind !== "ok" || response.result.kind !== "watch" || last) {
        assert.fail(JSON.stringify(response));
      }
      assert.equal(response.header.revision, response.result.revision);
      return response.result;
    });
  }

  /** As `results`, for a client that reads until the member has no more to send. */
  allResults(): WatchResult[] {
    const all: WatchResult[] = [];
    for (;;) {
      this.member.settle();
      const results = this.results();
      if (results.length === 0) return all;
      all.push(...results);
    }
  }

  /** As `results`, in short: "0 created", "0: 2 put a=v", … */
  texts(): string[] {
    return this.results().map((result) => {
      const words = [`${result.watchId}`];
      if (result.created) words.push("created");
      if (result.cancelled) words.push("cancelled");
      if (result.cancelReason) words.push(result.cancelReason);
      if (result.compactRevision > 0) words.push(`compacted ${result.compactRevision}`);
      if (result.fragment) words.push("fragment");
      const events = result.events.map(({ kind, kv, prevKv }) =>
        `${kv.modRevision} ${kind} ${fromUtf8(kv.key)}` + (prevKv ? ` was ${fromUtf8(prevKv.value)}` : "")
      );
      return words.join(" ") + (events.length > 0 ? `: ${events.join(", ")}` : "");
    });
  }
}
