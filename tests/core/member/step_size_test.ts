// The work that a member does in one step is bounded, whatever a client requests. Instead of timing steps,
// these tests count reads of the store's history records and their links.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import {
  compare,
  deleteRangeRequest,
  FROM_KEY_END,
  putRequest,
  rangeRequest,
  txnRequest,
} from "#core/member/kv/mod.ts";
import { Member } from "#core/member/member.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { readSnapshot } from "#core/member/replication/state_snapshot.ts";
import { message } from "#core/member/raft/message.ts";
import { SimDisk } from "#core/cluster/sim/sim_disk.ts";
import { KvRecord } from "#core/member/kv/record.ts";
import { RecordPage } from "#core/member/kv/record_page.ts";
import { A, B, ManualMember, memberOptions } from "./manual_member.ts";

/** Every step must read fewer records than this. */
const KEY_COUNT = 30_000;
const LEASE = "0000000000000007";
const ALL_KEYS = { key: utf8("\0"), rangeEnd: FROM_KEY_END };

/** Counts reads of history records and their links. Use with `using`, which restores the patched methods. */
function countReads() {
  const { read } = KvRecord, { linksAt } = RecordPage.prototype;
  const reads = {
    count: 0,
    [Symbol.dispose]() {
      KvRecord.read = read;
      RecordPage.prototype.linksAt = linksAt;
    },
  };
  KvRecord.read = (...args) => {
    reads.count += 1;
    return read(...args);
  };
  RecordPage.prototype.linksAt = function (slot) {
    reads.count += 1;
    return linksAt.call(this, slot);
  };
  return reads;
}

const member = (() => {
  const member = ManualMember.alone();
  member.result({ kind: "leaseGrant", id: LEASE, ttl: 6_000 }, "leaseGrant");
  for (let from = 0; from < KEY_COUNT; from += 1_000) {
    member.sendTogether(Array.from({ length: 1_000 }, (_, i) => {
      return putRequest({ key: utf8(keyName(from + i)), value: utf8("x"), lease: LEASE });
    }));
  }
  return member;
})();
/** Each test begins with this member and this disk. */
const keyframe = { member: member.instance.capture(), disk: member.disk.capture() };

function keyName(i) {
  return `k${String(i).padStart(8, "0")}`;
}

/** A range with a tenth of the keys. A few such ranges use up a step's budget. */
function tenth(i) {
  return { key: utf8(keyName(i * KEY_COUNT / 10)), rangeEnd: utf8(keyName((i + 1) * KEY_COUNT / 10)) };
}

const tenths = Array.from({ length: 10 }, (_, i) => tenth(i));
const isOld = { target: { kind: "version", value: 1 } };
const watch = (fields) => ({
  kind: "create",
  create: {
    ...ALL_KEYS,
    watchId: 0,
    startRevision: 0,
    prevKv: true,
    noPut: false,
    noDelete: false,
    progressNotify: false,
    fragment: false,
    ...fields,
  },
});

/** Each case sends its requests and returns their ids. */
const KINDS = {
  "comparisons of all keys, without writes": () => [
    member.send(
      txnRequest({ compare: [compare({ ...ALL_KEYS, ...isOld })], success: [rangeRequest(ALL_KEYS)] }),
    ),
  ],
  "comparisons of all keys, before a write": () => [
    member.send(
      txnRequest({
        compare: [compare({ ...ALL_KEYS, ...isOld })],
        success: [putRequest({ key: utf8("a") })],
      }),
    ),
  ],
  "many comparisons of some keys": () => [
    member.send(
      txnRequest({ compare: [...tenths, ...tenths].map((range) => compare({ ...range, ...isOld })) }),
    ),
  ],
  "ranges and deletions with previous pairs in a transaction": () => [
    member.send(txnRequest({
      success: [
        ...tenths.map(rangeRequest),
        ...tenths.map((range) => deleteRangeRequest({ ...range, prevKv: true })),
      ],
    })),
  ],
  "many reads at the same time": () =>
    member.sendTogether(
      [...tenths, ...tenths].map((range) => rangeRequest({ ...range, serializable: true })),
    ),
  "many deletions at the same time": () => member.sendTogether(tenths.map(deleteRangeRequest)),
  "a deletion of all keys beside watches with previous pairs": () => {
    const stream = member.send({ kind: "watch", requireLeader: false });
    for (const fields of [{}, {}, tenth(3), { key: utf8("none"), rangeEnd: utf8("") }]) {
      member.handle({ kind: "streamMessage", requestId: stream, message: watch(fields) });
    }
    member.drainResponsesTo(stream);
    return [member.send(deleteRangeRequest(ALL_KEYS)), stream];
  },
  "a watch of the whole history": () => {
    const stream = member.send({ kind: "watch", requireLeader: false });
    member.handle({ kind: "streamMessage", requestId: stream, message: watch({ startRevision: 1 }) });
    return [stream];
  },
  "historical watches that match no events": () => {
    const stream = member.send({ kind: "watch", requireLeader: false });
    // A range without keys would be answered from the index at once, so filters leave the events out.
    const fields = { startRevision: 1, noPut: true, noDelete: true };
    member.handle(...Array.from({ length: 5 }, () => {
      return { kind: "streamMessage", requestId: stream, message: watch(fields) };
    }));
    return [stream];
  },
  "a second compaction during the first": () =>
    [KEY_COUNT - 100, KEY_COUNT].map((revision) =>
      member.send({ kind: "compact", revision, physical: false })
    ),
  "the keys of a lease with all keys": () => [
    member.send({ kind: "leaseTimeToLive", id: LEASE, keys: true }),
  ],
  "revoking a lease with all keys": () => [member.send({ kind: "leaseRevoke", id: LEASE })],
};

for (const [what, ask] of Object.entries(KINDS)) {
  Deno.test(`work per step is bounded for ${what}`, () => {
    using reads = countReads();
    const restored = Member.restore(member.options, keyframe.member);
    member.disk = SimDisk.restore(keyframe.disk);
    let longest = 0, stepCount = 0;
    member.instance = {
      handle(inputs) {
        reads.count = 0;
        const outputs = restored.handle(inputs);
        longest = Math.max(longest, reads.count);
        stepCount += 1;
        return outputs;
      },
    };

    const requestIds = ask();
    while (member.handle({ kind: "continue" }).some(({ kind }) => kind === "continue")) {
      assert(stepCount < 2_000, "it does not end");
    }

    for (const requestId of requestIds) {
      assert(member.responsesTo(requestId).length > 0, `${requestId} is not answered`);
    }
    assert(longest < KEY_COUNT, `a step looked at ${longest} changes`);
    assert(stepCount > 3);
  });
}

Deno.test("a compaction in the background takes a page at a time, and adds no work to a put", () => {
  const member = ManualMember.alone(), { kv } = member.instance.machine;
  const put = putRequest({ key: utf8("k"), value: utf8("v") });
  while (kv.revision < 6_000) member.sendTogether(Array(500).fill(put));
  const counts = [kv.recordCount];

  member.ask({ kind: "compact", revision: kv.revision, physical: false });
  counts.push(kv.recordCount);
  member.ask(put);
  assert.equal(kv.recordCount, counts[1] + 1);
  while (member.handle({ kind: "continue" }).some(({ kind }) => kind === "continue")) {
    counts.push(kv.recordCount);
  }

  assert.equal(kv.recordCount, 2);
  assert(counts.every((count, i) => i === 0 || counts[i - 1] - count <= 1_524), `${counts}`);
});

Deno.test("concurrent listings of many users are spread over several steps", () => {
  const member = ManualMember.alone();
  for (let from = 0; from < 5_000; from += 1_000) {
    member.sendTogether(Array.from({ length: 1_000 }, (_, i) => {
      return { kind: "userAdd", name: `user${from + i}`, passwordHash: "", noPassword: true };
    }));
  }

  const lists = member.sendTogether(Array.from({ length: 10 }, () => ({ kind: "userList" })));
  const answered = () => lists.filter((requestId) => member.responsesTo(requestId).length > 0).length;
  const counts = [0, answered()];
  while (answered() < lists.length) {
    member.handle({ kind: "continue" });
    counts.push(answered());
  }

  assert(counts.every((count, i) => i === 0 || count - counts[i - 1]! <= 2), `${counts}`);
});

Deno.test("work per step is bounded for a snapshot from the leader, which the host decodes in advance", () => {
  using reads = countReads();
  const follower = new ManualMember(memberOptions(3));
  const meta = { index: 2 * KEY_COUNT, term: 5, confState: follower.instance.config };
  const snapshot = { meta, data: StateMachine.restore(keyframe.member.consensus.machine).encode() };
  const reading = readSnapshot(snapshot);
  let step, stepCount = 0;
  do {
    reads.count = 0;
    step = reading.next();
    stepCount += 1;
    assert(reads.count < KEY_COUNT, `a step looked at ${reads.count} changes`);
  } while (!step.done);

  reads.count = 0;
  follower.receive(message({ kind: "snapshot", from: B, to: A, term: 5, snapshot: step.value }));

  assert(stepCount > 3 && reads.count < 100, `${stepCount} steps, then ${reads.count} changes`);
  assert.equal(follower.instance.machine.kv.keyCount, KEY_COUNT);
  assert.equal(follower.instance.applied, meta.index);
});
