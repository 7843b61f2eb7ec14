// The recorded members of a cluster share what they have in common, and their journals have one limit
// together.

import assert from "node:assert/strict";
import { concatBytes, utf8 } from "#core/base/bytes.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { ClusterJournal } from "#core/member/journal/cluster_journal.ts";
import { longBytesOf } from "#core/member/shared_values/long_bytes.ts";
import type { Member } from "#core/member/member.ts";
import { LiveCluster } from "../cluster/timeline/live_cluster.ts";

/** Puts 8 values every 10 ms. */
function fill(cluster: LiveCluster, untilMs: number, valueBytes = 1_000): void {
  for (let atMs = cluster.nowMs; atMs < untilMs; atMs += 10) {
    for (let i = 0; i < 8; i++) {
      cluster.ask(
        putRequest({
          key: utf8(`k${(atMs * 8 + i) % 999}`),
          value: new Uint8Array(valueBytes).fill(atMs + i),
        }),
      );
    }
    cluster.runTo(atMs + 10);
  }
}

/** The buffers of a member's history, without the last one, which still grows. */
function historyBuffers(member: Member): ArrayBufferLike[] {
  return member.machine.kv.capture().log.pages.slice(0, -1).map(({ bytes }) => bytes.buffer);
}

Deno.test("recorded members keep each value once, also after one has restarted", () => {
  const cluster = new LiveCluster(3, { bytesMax: 32_000_000 });
  cluster.runTo(2_000);
  fill(cluster, 6_000, 4_000);
  const [first, ...others] = [...cluster.members.values()];
  const image = new Map([...first!.files].map(([file, chunks]) => [file, concatBytes(chunks)]));
  const options = { ...first!.journal.options, startId: 9 };

  const restarted = cluster.journals.begin(first!.info.id, { options, image, atMs: cluster.nowMs });

  const dataBytes = first!.journal.head.machine.kv.revision * 4_000;
  assert.ok(cluster.journals.bytes < 1.4 * dataBytes, `${cluster.journals.bytes} bytes for ${dataBytes}`);
  const whole = new ClusterJournal();
  for (const { info, journal, files } of cluster.members.values()) {
    const image = new Map([...files].map(([file, chunks]) => [file, concatBytes(chunks)]));
    whole.begin(info.id, { options: { ...journal.options, startId: 9 }, image, atMs: 0 });
  }
  assert.ok(whole.bytes < 1.4 * dataBytes, `${whole.bytes} bytes after a restart of all members`);
  const buffers = new Set(historyBuffers(first!.journal.head));
  assert.ok(buffers.size > 8, `${buffers.size} pages`);
  for (const { journal } of others) {
    const own = historyBuffers(journal.head).filter((buffer) => !buffers.has(buffer));
    assert.ok(own.length <= 1, `${own.length} pages of its own`);
    const { firstIndex, lastIndex } = journal.head;
    // The newest values are not in a full page yet.
    for (let index = firstIndex; index <= lastIndex - 999; index++) {
      const data = longBytesOf(journal.head.entryAt(index))!;
      assert.ok(
        data.buffers.every((buffer) => buffers.has(buffer)),
        `entry ${index} has a copy of its value`,
      );
    }
  }
  const own = historyBuffers(restarted.head).filter((buffer) => !buffers.has(buffer));
  assert.ok(own.length <= 1, `${own.length} pages of its own after a restart`);
});

Deno.test("a member that restarts often with many keys does not exceed the limit, and the newest moments remain", () => {
  const bytesMax = 16_000_000;
  const cluster = new LiveCluster(1, { bytesMax });
  cluster.runTo(2_000);
  fill(cluster, 10_000);
  const { info, files, journal } = [...cluster.members.values()][0]!;
  const image = new Map([...files].map(([file, chunks]) => [file, concatBytes(chunks)]));

  for (let startId = 2; startId < 12; startId++) {
    const options = { ...journal.options, startId };
    const restarted = cluster.journals.begin(info.id, { options, image, atMs: cluster.nowMs + startId });
    assert.ok(restarted.head.machine.kv.revision > 6_000);
  }

  assert.ok(cluster.journals.bytes <= bytesMax, `${cluster.journals.bytes} bytes`);
  const { fromMs, toMs } = cluster.journals.span()!;
  assert.ok(fromMs < toMs, `from ${fromMs} to ${toMs}`);
  for (const ms of [fromMs, toMs]) assert.ok(cluster.journals.lifeAt(info.id, ms)!.at(ms)!.agrees);
});
