// Which entries a leader keeps for its followers.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { type Message, message } from "#core/member/raft/message.ts";
import { LogRetention } from "#core/member/replication/log_retention.ts";
import { LogTrimmer } from "#core/member/replication/log_trimmer.ts";
import type { RaftStatus } from "#core/member/raft/status.ts";
import { A, B, C, ManualMember, memberOptions } from "./manual_member.ts";

/** Leader A. B acknowledges every write. */
function leading(options = {}) {
  const leader = new ManualMember(memberOptions(3, {
    snapshotCount: 20,
    catchUpEntries: 5,
    reportsSnapshots: true,
    ...options,
  }));
  const receive = (from: MemberId, fields: Pick<Message, "kind"> & Partial<Message>) =>
    leader.receive(message({ from, to: A, term: leader.instance.term, ...fields }));
  /** One write per tick. */
  const write = (count: number) => {
    for (let i = 0; i < count; i++) {
      leader.send(putRequest({ key: utf8("k") }));
      receive(B, { kind: "appendReply", index: leader.instance.lastIndex });
      leader.tick();
    }
  };
  leader.send({ kind: "campaign" });
  receive(B, { kind: "preVoteReply", term: leader.instance.term + 1 });
  receive(B, { kind: "voteReply" });
  return { leader, receive, write };
}

/** Leader A, which has just begun to send C a snapshot. */
function sendingSnapshot(options = {}) {
  const { leader, receive, write } = leading(options);
  write(400);
  receive(C, { kind: "heartbeatReply" });
  const index = leader.sentTo(C).find(({ kind }) => kind === "snapshot")!.snapshot!.meta.index;
  return { leader, receive, write, index };
}

Deno.test("a follower gets one snapshot and then entries, however many snapshots the leader saves meanwhile", () => {
  const { leader, receive, write, index } = sendingSnapshot();

  write(500);
  leader.swapForCopy();
  leader.handle({ kind: "snapshotSent", peer: C, ok: true });
  write(200);
  receive(C, { kind: "appendReply", index });

  const sent = leader.sentTo(C).filter(({ kind }) => kind !== "heartbeat");
  assert.deepEqual(sent.map((each) => [each.kind, each.index]), [["append", index]]);
  receive(C, { kind: "appendReply", index: leader.instance.lastIndex });
  write(20);
  assert(leader.instance.firstIndex > index + 600, "the log is compacted again");
});

Deno.test("a leader keeps no entries for a follower that stays silent after the transfer", () => {
  for (const ok of [true, false]) {
    const { leader, write, index } = sendingSnapshot();

    leader.handle({ kind: "snapshotSent", peer: C, ok });
    write(ok ? 340 : 40);

    assert(leader.instance.firstIndex > index + 1, `transfer succeeded: ${ok}`);
  }
});

Deno.test("a leader keeps at most twice its state and 64 MiB for a follower", () => {
  const data = new Uint8Array(1024 * 1024 - 64);
  const progress = new Map([[C, { state: "snapshot", match: 0, next: 11 }]]);
  const raft = {
    firstIndex: 1,
    status: () => ({ progress }) as unknown as RaftStatus,
    entries: (from: number, to: number) =>
      Array.from(
        { length: to - from + 1 },
        (_, i) => ({ index: from + i, term: 1, kind: "normal" as const, data }),
      ),
  };
  const leader = { raft, stateBytes: 10 * 1024 * 1024, silentElections: () => 0 };

  assert.equal(new LogRetention([C]).compactionIndex(10 + 84, leader), 10);
  assert.equal(new LogRetention([C]).compactionIndex(10 + 85, leader), 95);
});

Deno.test("heartbeat replies repeat an unanswered probe without its entries", () => {
  const { leader, receive, write, index } = sendingSnapshot();
  write(10);
  leader.handle({ kind: "snapshotSent", peer: C, ok: true });

  for (let i = 0; i < 3; i++) receive(C, { kind: "heartbeatReply" });
  receive(C, { kind: "appendReply", index });

  const appends = leader.sentTo(C).filter(({ kind }) => kind === "append");
  assert.deepEqual(appends.map(({ entries }) => entries.length), [0, 0, 0, 11]);
});

const SMALL_MEMORY = { snapshotCount: 100_000, catchUpEntries: 5_000, catchUpBytes: 1_000 };

Deno.test("a leader exceeds its log's memory limit for a slow follower, but not for one that is down", () => {
  const { leader, receive, write } = leading(SMALL_MEMORY);

  for (let i = 0; i < 4; i++) {
    receive(C, { kind: "heartbeatReply" });
    write(100);
  }
  assert.equal(leader.instance.firstIndex, 1);

  write(210);
  assert(leader.instance.lastIndex - leader.instance.firstIndex < 100);
});

Deno.test("a follower that returns after the log was trimmed needs only one snapshot", () => {
  const { leader, receive, write, index } = sendingSnapshot(SMALL_MEMORY);

  write(400);
  leader.handle({ kind: "snapshotSent", peer: C, ok: true });
  write(100);
  receive(C, { kind: "appendReply", index });

  const sent = leader.sentTo(C).filter(({ kind }) => kind !== "heartbeat");
  assert.deepEqual(sent.map((each) => [each.kind, each.index]), [["append", index]]);
});

Deno.test("the log is measured again only when enough has been written to exceed its limit", () => {
  const trimmer = new LogTrimmer(memberOptions(1, SMALL_MEMORY), () => 0, () => 0), scans = new Set<number>();

  for (const writtenBytes of [0, 1, 700, 701, 702]) {
    const entries = () => {
      scans.add(writtenBytes);
      return [{ index: 1, data: new Uint8Array(300) }];
    };
    trimmer.trimByBytes({ firstIndex: 1, lastIndex: 1, entries }, 1, writtenBytes);
  }

  assert.deepEqual([...scans], [0, 701]);
});

Deno.test("between snapshots too, a follower that responds gets at most twice the state and 64 MiB kept", () => {
  const data = new Uint8Array(1024 * 1024 - 64);
  const options = memberOptions(3, { catchUpEntries: 0, catchUpBytes: 0 });
  const trimmedFor = (progress: object) => {
    const trimmer = new LogTrimmer(options, () => 0, () => 10 * 1024 * 1024), indexes: number[] = [];
    const raft = {
      firstIndex: 1,
      lastIndex: 1_000,
      status: () => ({ progress: new Map([[C, progress]]) }),
      entries: (from: number, to: number) =>
        Array.from({ length: to - from + 1 }, (_, i) => ({ index: from + i, data })),
      compact: (index: number) => indexes.push(index),
    };
    trimmer.trimByCount(raft, 999, 1_000);
    trimmer.trimByBytes(raft, 1_000, 0);
    return indexes;
  };

  assert.deepEqual(trimmedFor({ state: "replicate", match: 916 }), [916, 916]);
  assert.deepEqual(trimmedFor({ state: "replicate", match: 915 }), [1_000, 1_000]);
  assert.deepEqual(trimmedFor({ state: "snapshot", match: 0, next: 951 }), [950, 950]);
});

Deno.test("the log in memory keeps exactly its last 5,000 entries or 64 MiB", () => {
  const firstKeptOf = (count: number, entryBytes: number) => {
    const data = new Uint8Array(entryBytes);
    const raft = {
      firstIndex: 1,
      lastIndex: count,
      status: () => ({ progress: new Map() }),
      entries: (from: number, to: number) =>
        Array.from({ length: to - from + 1 }, (_, i) => ({ index: from + i, data })),
      compact: (index: number) => raft.firstIndex = index + 1,
    };
    const trimmer = new LogTrimmer(memberOptions(3), () => Infinity, () => 0);
    trimmer.trimByCount(raft, 0, count);
    trimmer.trimByBytes(raft, count, 0);
    return Math.max(1, raft.firstIndex);
  };

  assert.deepEqual([firstKeptOf(5_000, 1), firstKeptOf(5_001, 1)], [1, 2]);
  assert.deepEqual([firstKeptOf(64, 1024 * 1024), firstKeptOf(65, 1024 * 1024)], [1, 2]);
});
