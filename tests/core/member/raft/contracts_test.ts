// Inputs that a raft node refuses: contradictory options, disks and host calls. Also, captures share no state
// with their node.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { memberIdOf } from "#core/base/ids.ts";
import { clonePlain } from "#core/base/clone.ts";
import { Prng } from "#core/base/prng.ts";
import {
  changeConfig,
  type ConfState,
  EMPTY_CONFIG,
  LEAVE_JOINT,
  message,
  NOTHING_RECOVERED,
  RaftNode,
  type RaftOptions,
  type Recovered,
} from "#core/member/raft/mod.ts";
import { changeSimply } from "#core/member/raft/membership.ts";
import { Inflights, Progress } from "#core/member/raft/progress.ts";
import { ReadIndexQueue, READS_WAITING_MAX } from "#core/member/raft/read_index.ts";
import { changeOf, entryOf, TestCluster, touching } from "./cluster.ts";

const ONE = memberIdOf(1);
const TWO = memberIdOf(2);
const THREE = memberIdOf(3);
const VOTERS: ConfState = { ...EMPTY_CONFIG, voters: [ONE, TWO, THREE] };

const STARTED: Partial<Recovered> = {
  snapshot: { index: 1, term: 1, confState: VOTERS },
  hardState: { term: 1, vote: null, commit: 1 },
  applied: 1,
};

function build(options: Partial<RaftOptions>, recovered: Partial<Recovered> = {}): RaftNode {
  const { options: defaults, host } = new TestCluster({ size: 1 }).node(1);
  return new RaftNode({ ...defaults, ...options }, { ...NOTHING_RECOVERED, ...recovered }, host);
}

Deno.test("inconsistent options are rejected", () => {
  const cases: [Partial<RaftOptions>, RegExp | null][] = [
    [{ heartbeatTicks: 1, electionTicks: 2 }, null],
    [{ heartbeatTicks: 0 }, /heartbeatTicks 0 is below 1/],
    [{ heartbeatTicks: 5, electionTicks: 5 }, /electionTicks 5 must exceed heartbeatTicks 5/],
    [{ inflightMessagesMax: 1 }, null],
    [{ inflightMessagesMax: 0 }, /inflightMessagesMax 0 is below 1/],
    [{ committedBytesMax: 0 }, /committedBytesMax 0 is not positive/],
    [{ readOnly: "leaseBased", checkQuorum: true }, null],
    [{ readOnly: "leaseBased", checkQuorum: false }, /reads by lease need checkQuorum/],
  ];
  for (const [options, refusal] of cases) {
    if (refusal === null) build(options);
    else assert.throws(() => build(options), refusal);
  }
});

Deno.test("inconsistent persisted state is rejected", () => {
  const entries = [entryOf(4, 1), entryOf(5, 2)];
  const snapshot = { index: 3, term: 1, confState: VOTERS };
  const hard = (commit: number) => ({ term: 2, vote: null, commit });
  const cases: [Partial<Recovered>, RegExp | null][] = [
    [{ snapshot, entries, hardState: hard(5), applied: 5 }, null],
    [{ snapshot, entries, hardState: hard(3), applied: 3 }, null],
    [{ snapshot, entries, hardState: hard(0), applied: 3 }, null],
    [{ snapshot, entries, hardState: hard(6), applied: 3 }, /commit 6 is beyond the log's end 5/],
    [{ snapshot, entries, hardState: hard(4), applied: 2 }, /applied 2 is before the snapshot at 3/],
    [{ snapshot, entries, hardState: hard(4), applied: 5 }, /applied 5 is beyond commit 4/],
    [
      { snapshot, entries: [entryOf(5, 1)], hardState: hard(3), applied: 3 },
      /do not continue index 3 of term 1/,
    ],
    [
      { snapshot, entries: [entryOf(4, 0)], hardState: hard(3), applied: 3 },
      /do not continue index 3 of term 1/,
    ],
    [
      {
        snapshot: { ...snapshot, confState: { ...VOTERS, learners: [ONE] } },
        hardState: hard(3),
        applied: 3,
      },
      /is learner and voter/,
    ],
    [
      {
        snapshot: { ...snapshot, confState: { ...VOTERS, learnersNext: [ONE] } },
        hardState: hard(3),
        applied: 3,
      },
      /is to become/,
    ],
    [
      {
        snapshot: { ...snapshot, confState: { ...VOTERS, autoLeave: true } },
        hardState: hard(3),
        applied: 3,
      },
      /joint/,
    ],
  ];
  for (const [recovered, refusal] of cases) {
    if (refusal === null) build({}, recovered);
    else assert.throws(() => build({}, recovered), refusal);
  }
});

Deno.test("a host that reports a write that is not in flight causes an assertion error", () => {
  const node = build({}, STARTED);
  node.campaign();
  const receipt = node.takeReady().receipt!;

  assert.throws(() => node.takeReady(), /in flight/);
  for (const field of ["lastIndex", "lastTerm", "snapshotIndex", "term"] as const) {
    assert.throws(
      () => node.written({ ...receipt, [field]: receipt[field] + 1 }),
      /is in flight, not the one/,
      field,
    );
  }
  node.written(receipt);
  assert.throws(() => node.written(receipt), /but none is in flight/);
  assert.throws(() => node.pinElectionDeadline(0), /an election deadline of 0 ticks/);
  node.pinElectionDeadline(1);
  assert.equal(node.status().randomizedElectionTimeout, 1);
  for (const change of [changeOf("v4 v5"), changeOf("v4", "explicit")]) {
    assert.throws(
      () => node.proposeConfChange(change, true),
      /version 1 change has one operation and no transition/,
    );
  }
});

Deno.test("an invalid configuration change is refused with etcd's message", () => {
  const joint = changeConfig(VOTERS, changeOf("v4 r3", "explicit"));
  assert(joint.kind === "changed");
  const cases: [ConfState, ReturnType<typeof changeOf>, string][] = [
    [VOTERS, changeOf("v4"), "changed"],
    [VOTERS, changeOf("u1"), "changed"],
    [{ ...VOTERS, voters: [ONE] }, changeOf("r1"), "removed all voters"],
    [{ ...VOTERS, voters: [ONE] }, changeOf("r1 l2"), "removed all voters"],
    [EMPTY_CONFIG, changeOf("v1 v2"), "can't make a zero-voter config joint"],
    [EMPTY_CONFIG, changeOf("v1"), "changed"],
    [VOTERS, LEAVE_JOINT, "can't leave a non-joint config"],
    [joint.config, changeOf("v5"), "can't apply simple config change in joint config"],
    [joint.config, changeOf("v5 v6"), "config is already joint"],
    [joint.config, LEAVE_JOINT, "changed"],
  ];
  assert.deepEqual(changeSimply(VOTERS, changeOf("v4 v5").changes), {
    kind: "impossible",
    why: "more than one voter changed without entering joint config",
  });
  const outcomes = cases.map(([config, change]) => {
    const result = changeConfig(config, change);
    return result.kind === "impossible" ? result.why : result.kind;
  });

  assert.deepEqual(outcomes, cases.map(([, , outcome]) => outcome));
});

Deno.test("a capture stays unchanged while its node continues, and two nodes can continue from it", () => {
  const cluster = new TestCluster({ size: 3 });
  const leader = cluster.elect(1);
  const { options, host } = cluster.node(1);
  // Every list of the node has an item: reads, messages, answers, entries that are being applied.
  leader.propose([utf8("a")]);
  leader.requestRead(utf8("r1"));
  leader.step(message({ kind: "heartbeat", from: TWO, to: ONE, term: 0 }));
  cluster.node(2).raft.step(message({ kind: "vote", from: THREE, to: TWO, term: 9, index: 9, logTerm: 9 }));
  // A new leader with a read that waits for its first commit, and a single member that is applying an entry.
  const winner = new TestCluster({ size: 3 });
  winner.raft(1).campaign();
  winner.settle(({ kind }) => kind === "appendReply");
  winner.raft(1).requestRead(utf8("r1"));
  const alone = new TestCluster({ size: 1 });
  alone.elect(1).propose([utf8("a")]);
  for (let i = 0; i < 2; i++) alone.raft(1).written(alone.raft(1).takeReady().receipt!);
  alone.raft(1).requestRead(utf8("r1"));
  for (const { raft, options, host } of [cluster.node(1), cluster.node(2), winner.node(1), alone.node(1)]) {
    const restoreCopy = () => RaftNode.restore({ ...options, prng: new Prng(1) }, capture, host);
    const capture = raft.capture();
    const before = clonePlain(capture);
    const advance = (node: RaftNode) => {
      node.propose([utf8("b")]);
      node.requestRead(utf8("r2"));
      node.applied(node.commit);
      node.step(message({ kind: "vote", from: THREE, to: node.status().id, term: 12, index: 9, logTerm: 9 }));
      node.campaign();
      return [node.takeReady(), node.status()];
    };

    const first = advance(restoreCopy());
    const second = advance(restoreCopy());
    advance(raft);

    assert.deepEqual(capture, before);
    assert.equal(JSON.stringify(first), JSON.stringify(second));
  }
  assert.equal(RaftNode.restore(options, leader.capture(), host).vote, leader.vote);
});

Deno.test("the leader chooses its next message to a member by that member's progress, in each state", () => {
  const peer = new Progress(5, 2);
  const progressFields = () => [peer.state, peer.match, peer.next, peer.sentCommit, peer.isPaused()];

  assert.equal(peer.maybeUpdate(4), true);
  assert.deepEqual([peer.maybeUpdate(4), peer.maybeUpdate(3)], [false, false]);
  peer.becomeReplicate();
  peer.sentEntries(3);
  peer.sentCommit = 7;
  assert.deepEqual(progressFields(), ["replicate", 4, 8, 7, false]);
  assert.deepEqual(
    [peer.canBumpCommit(7), peer.canBumpCommit(8)],
    [false, false],
    "the sent commit index covers all sent entries",
  );
  peer.sentCommit = 6;
  assert.deepEqual([peer.canBumpCommit(6), peer.canBumpCommit(7)], [false, true]);
  assert.deepEqual([peer.maybeDecrease(4, 0), peer.maybeDecrease(3, 0)], [false, false], "known to match");
  assert.equal(peer.maybeDecrease(5, 0), true);
  assert.deepEqual(progressFields(), ["replicate", 4, 5, 4, false]);

  peer.becomeSnapshot(20);
  assert.deepEqual(progressFields(), ["snapshot", 4, 21, 20, true]);
  assert.throws(() => peer.sentEntries(1), /awaits a snapshot/);
  peer.becomeProbe();
  assert.deepEqual(progressFields(), ["probe", 4, 21, 20, false], "the snapshot has arrived");
  peer.becomeSnapshot(20);
  peer.pendingSnapshot = 0;
  peer.becomeProbe();
  assert.deepEqual(progressFields(), ["probe", 4, 5, 4, false], "it was lost");
  assert.throws(() => new Progress(0, 1), /next index 0/);

  // A rejection has reduced the window to one append. A capture contains the window only when it is reduced.
  const copy = Progress.restore(peer.capture());
  assert.deepEqual([peer.window, copy.window, copy.capture()], [1, 1, peer.capture()]);
  const fresh = new Progress(1, 2);
  assert.equal("window" in fresh.capture(), false);
  assert.equal(Progress.restore(fresh.capture()).window, 2);
});

Deno.test("the in-flight window holds only unacknowledged appends, even after a thousand acknowledgements", () => {
  const window = new Inflights(4);
  for (let index = 1; index <= 1000; index++) {
    window.add(index);
    if (index > 3) window.freeUpTo(index - 3);
    assert.deepEqual(window.indexes(), [index - 2, index - 1, index].filter((each) => each > 0));
  }
  window.clear();
  assert.deepEqual([window.count, window.indexes()], [0, []]);
});

Deno.test("a leader limits the number of waiting reads", () => {
  const queue = new ReadIndexQueue();
  const read = { from: ONE, context: utf8("r") };
  for (let i = 1; i < READS_WAITING_MAX; i++) queue.add(read, 1);
  assert.equal(queue.isFull(), false);
  queue.postpone(read);
  assert.equal(queue.isFull(), true);
  // Until it has committed an entry in its term, a leader only queues reads.
  const leader = build({}, STARTED);
  leader.campaign();
  leader.written(leader.takeReady().receipt!);
  leader.step(message({ kind: "voteReply", from: TWO, to: ONE, term: 2 }));
  for (let i = 0; i < READS_WAITING_MAX; i++) leader.requestRead(read.context);

  assert.deepEqual(leader.requestRead(read.context), { kind: "dropped", why: { kind: "readsWait" } });
});

Deno.test("a snapshot that the log already covers only raises the commit index", () => {
  const cluster = new TestCluster({ size: 3 });
  const leader = cluster.elect(1);
  cluster.settle();
  leader.propose([utf8("a")]);
  cluster.settle(touching(3));
  cluster.node(2).compact();
  const { snapshot } = cluster.node(2).disk;
  const { raft } = cluster.node(3);
  leader.propose([utf8("b")]);
  const entries = leader.entries(snapshot.meta.index, snapshot.meta.index + 1);
  const envelope = { from: ONE, to: THREE, term: 1 };
  raft.step(message({ ...envelope, kind: "append", index: snapshot.meta.index - 1, logTerm: 1, entries }));
  cluster.node(3).work();
  const before = raft.status();

  raft.step(message({ ...envelope, kind: "snapshot", snapshot }));
  const ready = raft.takeReady();

  assert(before.commit < snapshot.meta.index);
  assert.deepEqual(
    [ready.snapshot, raft.commit, raft.lastIndex],
    [null, snapshot.meta.index, before.lastIndex],
  );
  assert.deepEqual(ready.messagesAfterWrite.map(({ index }) => index), [snapshot.meta.index]);
  raft.written(ready.receipt!);
  raft.step(message({ ...envelope, kind: "snapshot", snapshot }));
  assert.deepEqual(
    raft.takeReady().messagesAfterWrite.map(({ index }) => index),
    [snapshot.meta.index],
    "a duplicate snapshot is only acknowledged",
  );
});

Deno.test("a new term and a new vote each require a sync", () => {
  const { raft } = new TestCluster({ size: 3 }).node(1);
  const processReady = () => {
    const ready = raft.takeReady();
    if (ready.receipt !== null) raft.written(ready.receipt);
    return [ready.hardState?.term, ready.hardState?.vote, ready.mustSync];
  };
  raft.step(message({ kind: "heartbeat", from: TWO, to: ONE, term: 3 }));
  assert.deepEqual(processReady(), [3, null, true]);
  const request = message({ kind: "vote", from: THREE, to: ONE, term: 3, index: 9, logTerm: 3 });
  raft.step(request);
  assert.equal(raft.vote, null, "a follower with a leader grants no vote in that term");
  raft.forgetLeader();
  raft.step(request);
  assert.deepEqual([raft.vote, ...processReady()], [THREE, 3, THREE, true]);
  raft.step(message({ kind: "heartbeat", from: TWO, to: ONE, term: 3 }));
  assert.deepEqual(processReady(), [undefined, undefined, false]);
});
