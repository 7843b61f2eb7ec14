// The size of the database through compactions, defragmentations, restarts and catching up.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { ETCD_TIMING, type MemberOptions } from "#core/member/options.ts";
import { A, B, C, ManualMember, memberOptions } from "./manual_member.ts";

const PUT = putRequest({ key: utf8("k"), value: new Uint8Array(200) });

/** Three members, with a network that the test runs. A leads. */
class Cluster {
  readonly members: ManualMember[];
  cutOff: ManualMember | null = null;

  constructor(fields: Partial<MemberOptions> = {}) {
    this.members = [A, B, C].map((id) => new ManualMember(memberOptions(3, { id, ...fields })));
    this.members[0].ask({ kind: "campaign" });
    this.settle();
  }

  /** Delivers messages and continues long work, until neither is left. */
  settle(): void {
    while (this.members.some(({ outputs }) => outputs.length > 0)) {
      for (const from of this.members) {
        for (const output of from.outputs.splice(0)) {
          if (output.kind === "continue") from.handle(output);
          if (output.kind !== "send") continue;
          const to = this.members.find(({ options }) => options.id === output.message.to)!;
          if (this.cutOff === from || this.cutOff === to) continue;
          to.receive(output.message);
          if (output.message.kind === "snapshot") {
            from.handle({ kind: "snapshotSent", peer: to.options.id, ok: true });
          }
        }
      }
    }
  }

  tick(count: number): void {
    for (let i = 0; i < count; i++) {
      for (const member of this.members) if (member !== this.cutOff) member.tick();
      this.settle();
    }
  }

  /** Writes this many revisions of one key, and compacts them. */
  period(count: number): void {
    period(this.members[0], count, () => this.settle());
  }
}

function fill(member: ManualMember, count: number, wait = () => member.settle()): void {
  for (let left = count; left > 0; left -= 500) {
    member.sendTogether(Array(Math.min(500, left)).fill(PUT));
    wait();
  }
}

function compact(member: ManualMember, physical: boolean): number {
  return member.send({ kind: "compact", revision: member.instance.machine.kv.revision, physical });
}

function period(member: ManualMember, count: number, wait = () => member.settle()): void {
  fill(member, count, wait);
  compact(member, false);
  wait();
}

function defragment(member: ManualMember, wait = () => member.settle()): void {
  const requestId = member.send({ kind: "defragment" });
  wait();
  assert.equal(member.responsesTo(requestId)[0]?.response.kind, "ok");
}

const sizesOf = ({ instance: { database } }: ManualMember) => [database.fileBytes, database.inUseBytes];

for (
  const [where, lastCount] of [
    ["the newest entries", 3_000],
    ["entries that a start streams", 20_000],
  ] as const
) {
  Deno.test(`a restart keeps the size, with the peak among ${where}`, () => {
    const member = ManualMember.alone();
    period(member, 4_000);
    period(member, 4_000);
    for (let left = lastCount; left > 0; left -= 1_000) period(member, 1_000);

    assert.deepEqual(sizesOf(member.restarted()), sizesOf(member));
  });
}

Deno.test("a restart does not undo a defragmentation, even of a short log", () => {
  const member = ManualMember.alone();
  period(member, 3_000);
  defragment(member);

  assert(member.instance.database.fileBytes < 30_000);
  assert.deepEqual(sizesOf(member.restarted()), sizesOf(member));
});

Deno.test("a defragmentation in the middle of a compaction frees all the history", () => {
  const member = ManualMember.alone(), { kv } = member.instance.machine;
  fill(member, 6_000);
  compact(member, false);
  assert(kv.isCompacting);

  defragment(member);

  assert.deepEqual(sizesOf(member), [kv.heldBytes, kv.heldBytes]);
  assert(kv.heldBytes < 30_000);
});

Deno.test("a start defragments if that frees as much as the threshold, and later starts keep the result", () => {
  const member = ManualMember.alone();
  period(member, 3_000);
  const [fileBytes, inUseBytes] = sizesOf(member), freeBytes = fileBytes - inUseBytes;

  assert.deepEqual(sizesOf(member.restarted({ startDefragBytesMin: freeBytes + 1 })), [
    fileBytes,
    inUseBytes,
  ]);
  member.restarted({ startDefragBytesMin: freeBytes, startId: 3 }).settle();

  assert.deepEqual(sizesOf(member.restarted({ startId: 4 })), [inUseBytes, inUseBytes]);
});

Deno.test("a physical compaction responds once the history is gone, however long that takes", () => {
  const member = ManualMember.alone({ timing: { ...ETCD_TIMING, requestTimeoutTicks: 5 } });
  fill(member, 10_000);
  const requestId = compact(member, true);

  let tickCount = 0;
  for (; member.instance.machine.kv.isCompacting; tickCount++) {
    assert.deepEqual(member.responsesTo(requestId), []);
    if (tickCount === 6) member.swapForCopy();
    member.tick();
  }

  assert(tickCount > member.options.timing.requestTimeoutTicks);
  assert.deepEqual(member.responsesTo(requestId).map(({ response }) => response.kind), ["ok"]);
});

Deno.test("a compaction takes the same steps if the member is viewed or restored in between", () => {
  const disturbances = [() => {}, (member) => member.instance.view(), (member) => member.swapForCopy()];

  const [undisturbed, ...others] = disturbances.map((disturb) => {
    const member = ManualMember.alone();
    fill(member, 6_000);
    compact(member, false);
    let stepCount = 0;
    for (; member.instance.machine.kv.isCompacting; stepCount++) {
      disturb(member);
      member.handle({ kind: "continue" });
    }
    return [stepCount, member.instance.kvHash];
  });

  assert.deepEqual(others, [undisturbed, undisturbed]);
});

Deno.test("a follower that catches up from the log has the leader's sizes", () => {
  const cluster = new Cluster({ catchUpEntries: 50_000 }), [leader, , follower] = cluster.members;
  cluster.cutOff = follower;
  for (let i = 0; i < 3; i++) cluster.period(4_000);

  cluster.cutOff = null;
  cluster.tick(5);

  assert.equal(follower.instance.snapshotIndex, 0);
  assert.deepEqual(sizesOf(follower), sizesOf(leader));
});

Deno.test("a follower that gets a snapshot does not keep the size that the others have defragmented", () => {
  const cluster = new Cluster({ catchUpEntries: 10 }), [leader, , follower] = cluster.members;
  fill(leader, 3_000, () => cluster.settle());
  cluster.cutOff = follower;
  cluster.tick(40);
  cluster.period(500);
  defragment(leader, () => cluster.settle());

  cluster.cutOff = null;
  cluster.tick(5);

  assert(follower.instance.snapshotIndex > 0);
  assert.deepEqual(sizesOf(follower), sizesOf(leader));
});

Deno.test("a follower that has not heard of a compaction catches up before it defragments", () => {
  const cluster = new Cluster(), [leader, , follower] = cluster.members;
  fill(leader, 3_000, () => cluster.settle());
  cluster.cutOff = follower;
  cluster.period(0);
  cluster.cutOff = null;

  defragment(follower, () => cluster.tick(3));

  assert.equal(follower.instance.database.fileBytes, leader.instance.database.inUseBytes);
});

Deno.test("a member without a quorum defragments after an election timeout", () => {
  const cluster = new Cluster(), [, , follower] = cluster.members;
  cluster.period(3_000);

  defragment(follower, () => follower.tick(follower.options.timing.electionTicks + 2));

  assert.equal(follower.instance.database.fileBytes, follower.instance.database.inUseBytes);
});
