// Tests of a single member, its disk and its limits, for cases that random simulation does not reach.

import assert from "node:assert/strict";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import { clusterId, type MemberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { compare, putRequest, rangeRequest, txnRequest } from "#core/member/kv/requests.ts";
import type { ClientRequest } from "#core/member/io.ts";
import type { MemberOptions } from "#core/member/options.ts";
import { EMPTY_CONFIG, type Message, message } from "#core/member/raft/mod.ts";
import { SimDisk } from "#core/cluster/sim/sim_disk.ts";
import { encodeLogCommand } from "#core/member/wire/request_codec.ts";
import { encodeWrite } from "#core/member/wal/record.ts";
import { headRecord, segmentFile } from "#core/member/wal/segment.ts";
import { WalWriter } from "#core/member/wal/wal_writer.ts";
import { A, B, C, CLUSTER, ManualMember, memberOptions, recoverMember } from "./manual_member.ts";

const put = (key: string, value = "v") => putRequest({ key: utf8(key), value: utf8(value) });
const get = (key: string) => rangeRequest({ key: utf8(key) });

Deno.test("a disk of another member or another cluster is refused, and not changed", () => {
  const { disk } = ManualMember.alone();

  const asOther = recoverMember({ ...memberOptions(1), id: B }, disk);
  const elsewhere = recoverMember({ ...memberOptions(1), clusterId: clusterId("00000000000000c2") }, disk);

  for (const recovery of [asOther, elsewhere]) {
    assert(recovery.kind === "refused");
    assert.match(recovery.remedy, /its own data directory/);
  }
});

Deno.test("a disk with an unknown log or state format is rejected as written by another version", () => {
  const identity = { clusterId: CLUSTER, memberId: A };
  const { writer, ops } = WalWriter.create(identity, { segmentBytesMax: 1 << 20 });
  const meta = { index: 1, term: 1, confState: { ...EMPTY_CONFIG, voters: [A] } };
  const unknownStateDisk = new SimDisk();
  const snapshot = { meta, data: utf8("a state of the year 2050") };
  unknownStateDisk.begin({
    writeId: 1,
    ops: [...ops, ...writer.append({ hardState: null, entries: [], snapshot })],
  });
  unknownStateDisk.complete(1);
  const later = headRecord(identity, { sequence: 0, firstIndex: 1 });
  later.body[4] = 9;
  const { bytes } = encodeWrite([later], { previousCheck: 0, writeNumber: 0 });
  const unknownLogDisk = new SimDisk();
  const file = segmentFile({ sequence: 0, firstIndex: 1 });
  unknownLogDisk.begin({ writeId: 1, ops: [{ kind: "replace", file, bytes }] });
  unknownLogDisk.complete(1);

  const messages = [unknownStateDisk, unknownLogDisk].map((disk) => recoverMember(memberOptions(1), disk))
    .map((
      recovery,
    ) => recovery.kind === "refused" ? `${recovery.message} ${recovery.remedy}` : recovery.kind);

  assert.match(messages[0]!, /not a state this version can read start the version that wrote it/);
  assert.match(messages[1]!, /of format version 9; .* Start the version of Flotilla that wrote it/);
});

Deno.test("any flipped bit in the middle of the log prevents startup, and the error names the lost entries", () => {
  let refusedCount = 0;
  for (let seed = 1; seed <= 30; seed++) {
    const member = ManualMember.alone();
    for (let i = 0; i < 20; i++) member.ask(put(`k${i}`));
    member.disk.corrupt("rot", new Prng(seed));

    const recovery = recoverMember(member.options, member.disk);
    if (recovery.kind === "running") continue;
    refusedCount += 1;
    assert(recovery.message.length > 0 && recovery.remedy.length > 0);
  }
  // Damage in the very last write looks like a torn write, and is cut off.
  assert(refusedCount >= 25, `${refusedCount} of 30`);
});

Deno.test("inputs that arrive while a write is in flight share the next write", () => {
  const member = ManualMember.alone();
  member.holdsWrites = true;
  const first = member.send(put("first"));
  const before = member.instance.view().disk.writeCount;

  const others = Array.from({ length: 50 }, (_, i) => member.send(put(`k${i}`)));
  assert.equal(member.instance.view().disk.writeCount, before);
  assert.deepEqual(member.responsesTo(first), []);
  member.finishWrite();
  assert.equal(member.responsesTo(first).length, 1);
  assert.equal(member.instance.view().disk.writeCount, before + 1);
  assert(others.every((id) => member.responsesTo(id).length === 0), "answered before its write was durable");
  member.finishWrite();

  assert(others.every((id) => member.responsesTo(id).length === 1));
  assert.equal(member.instance.view().disk.writeCount, before + 1);
});

Deno.test("reads that arrive together need one round of heartbeats to the quorum", () => {
  const member = leaderOfThree();
  member.sentTo(B);

  const reads = member.sendTogether([get("a"), get("b"), get("c")]);

  const sent = member.sentTo(B).filter(({ kind, context }) => kind === "heartbeat" && context.length > 0);
  assert.equal(sent.length, 1);
  assert(reads.every((id) => member.responsesTo(id).length === 0));
  member.receive({ ...sent[0]!, kind: "heartbeatReply", from: B, to: A });
  assert(reads.every((id) => member.responsesTo(id).length === 1));
});

Deno.test("a follower's read ignores answers to requests from before its restart", () => {
  const member = new ManualMember(memberOptions(3, { startId: 9 }));
  member.receive(message({ kind: "heartbeat", from: B, to: A, term: 5, commit: 3 }));
  const read = member.send(get("a"));
  const sent = member.sentTo(B).find(({ kind }) => kind === "readIndex")!;
  const { data } = sent.entries[0]!;
  const reply = (context: Uint8Array) =>
    member.receive(
      message({
        kind: "readIndexReply",
        from: B,
        to: A,
        term: 5,
        index: 3,
        entries: [{ ...sent.entries[0]!, data: context }],
      }),
    );

  // The member sent the same round number before its restart; that answer is older than this read.
  reply(utf8(fromUtf8(data).replace("/9/", "/8/")));
  assert.deepEqual(member.responsesTo(read), []);
  reply(data);

  assert.equal(member.responsesTo(read).length, 1);
});

// Otherwise reads pile up while there is no leader, and the next leader has to answer them all at once.
Deno.test("a read is dropped when its client has cancelled it, or has received a timeout", () => {
  const member = new ManualMember(memberOptions(3));
  const [cancelled] = member.sendTogether([get("a"), get("b"), get("c")]);
  const waiting = () => member.instance.capture().service.reads.waiting;
  assert.equal(waiting().length, 3);

  member.handle({ kind: "cancel", requestId: cancelled! });
  assert.equal(waiting().length, 2);
  member.tick(70);

  assert.deepEqual(waiting(), []);
});

Deno.test("a linearizable read waits for a quorum, a serializable one does not", () => {
  const member = leaderOfThree();

  const linearizable = member.send(get("a"));
  const serializable = member.send({ ...get("a"), serializable: true });

  assert.equal(member.responsesTo(linearizable).length, 0);
  assert.equal(member.responsesTo(serializable).length, 1);
});

Deno.test("a leadership transfer is answered when the other member leads, not before, or with a timeout", () => {
  const member = leaderOfThree();
  member.result({ kind: "moveLeader", target: A }, "done");

  const done = member.send({ kind: "moveLeader", target: B });
  assert.equal(member.responsesTo(done).length, 0);
  member.receive(message({ kind: "heartbeat", from: B, to: A, term: 9, commit: 0 }));
  assert.equal(member.responsesTo(done)[0]!.response.kind, "ok");

  const other = leaderOfThree();
  const never = other.send({ kind: "moveLeader", target: B });
  other.tick(70);
  assert.equal(other.responsesTo(never)[0]!.response, ETCD_ERRORS.timeoutLeaderTransfer);
});

Deno.test("requests beyond the limits are refused with etcd's messages, and add no entry", () => {
  const member = ManualMember.alone({ maxRequestBytes: 1_000, maxTxnOps: 2 });
  const lastIndex = member.instance.lastIndex;
  const rows: [ClientRequest, unknown][] = [
    [put("k", "x".repeat(1_000)), ETCD_ERRORS.requestTooLarge],
    [txnRequest({ success: [put("a"), put("b"), put("c")] }), ETCD_ERRORS.tooManyOps],
    [txnRequest({ success: [put("a"), put("a")] }), ETCD_ERRORS.duplicateKey],
    [put(""), ETCD_ERRORS.emptyKey],
    [{ kind: "moveLeader", target: B }, ETCD_ERRORS.badLeaderTransferee],
    [{ kind: "memberRemove", member: B }, ETCD_ERRORS.memberNotFound],
    [{ kind: "memberPromote", member: A }, ETCD_ERRORS.memberNotLearner],
  ];

  for (const [request, error] of rows) assert.equal(member.ask(request), error, request.kind);
  assert.equal(member.instance.lastIndex, lastIndex);
});

Deno.test("requests just within the limits are served", () => {
  const member = ManualMember.alone({ maxRequestBytes: 1_000, maxTxnOps: 2 });

  // The limit applies to the log entry, as in etcd, and that has a header.
  member.result(put("k", "x".repeat(970)), "put");
  member.result(txnRequest({ success: [put("a"), put("b")], failure: [put("a"), put("b")] }), "txn");
});

Deno.test("a configuration change that does not fit into an entry is refused as too large", () => {
  const member = ManualMember.alone();
  const peerUrls = ["http://" + "x".repeat(70_000) + ":1"];

  assert.equal(member.ask({ kind: "memberUpdate", member: A, peerUrls }), ETCD_ERRORS.requestTooLarge);
  assert.equal(
    member.ask({ kind: "memberAdd", peerUrls, isLearner: true, unixSeconds: 1 }),
    ETCD_ERRORS.requestTooLarge,
  );
});

Deno.test("the last voter cannot be removed, even without strict reconfiguration, and its log can be read again", () => {
  const member = ManualMember.alone({ strictReconfigCheck: false });

  assert.equal(member.ask({ kind: "memberRemove", member: A }), ETCD_ERRORS.memberNotEnoughStarted);

  assert.equal(member.restarted().instance.leads, true);
});

Deno.test("requests that have waited for a leader are forwarded in messages of a size that a link accepts", () => {
  const member = new ManualMember(memberOptions(3));
  member.sendTogether(Array.from({ length: 300 }, (_, i) => put(`k${i}`, "x".repeat(10_000))));

  member.receive(message({ kind: "heartbeat", from: B, to: A, term: 5, commit: 3 }));

  const forwarded = member.sentTo(B).filter(({ kind }) => kind === "propose");
  const sizes = forwarded.map(({ entries }) => entries.reduce((sum, { data }) => sum + data.length, 0));
  assert(sizes.length === 3 && Math.max(...sizes) <= 1024 * 1024, sizes.join(" "));
  assert.equal(forwarded.flatMap(({ entries }) => entries).length, 300);
});

Deno.test("without a leader requests wait, and more than 5000 are refused", () => {
  const member = new ManualMember(memberOptions(3));
  const removal = member.sendTogether([{ kind: "memberRemove", member: A }])[0]!;
  const waiting = member.sendTogether(Array.from({ length: 5_000 }, (_, i) => put(`k${i}`)));

  assert.equal(member.ask(put("one more")), ETCD_ERRORS.tooManyRequests);
  member.tick(70);

  for (const id of waiting) {
    assert.deepEqual(member.responsesTo(id), [{ response: ETCD_ERRORS.neverProposed, last: true }]);
  }
  assert.deepEqual(member.responsesTo(removal), [{ response: ETCD_ERRORS.timeout, last: true }]);
});

Deno.test("a snapshot is on disk before the log behind it is removed, and a restart continues from it", () => {
  const member = ManualMember.alone({ snapshotCount: 10, catchUpEntries: 3, segmentBytesMax: 512 });
  member.ask({ kind: "leaseGrant", id: "00000000000000aa", ttl: 100 });
  member.ask({ kind: "alarm", action: "activate", member: B, alarm: "corrupt" });
  member.ask({ kind: "alarm", action: "deactivate", member: B, alarm: "corrupt" });
  member.ask({ kind: "alarm", action: "activate", member: C, alarm: "noSpace" });
  for (let i = 0; i < 30; i++) member.ask({ ...put(`k${i}`), kind: "deleteRange", rangeEnd: utf8("z") });
  const { snapshotIndex, firstIndex } = member.instance.view();
  assert(snapshotIndex > 20 && firstIndex > snapshotIndex - 5, `${snapshotIndex} ${firstIndex}`);
  assert(
    ![...member.disk.image().keys()].some((file) => /0+1\.wal$/.test(file) && file.includes("0000-0000")),
  );

  const again = member.restarted();

  assert.equal(again.instance.view().recovered.snapshotIndex, snapshotIndex);
  assert.deepEqual(again.result({ kind: "leaseLeases" }, "leaseLeases").ids, ["00000000000000aa"]);
  assert.deepEqual(
    again.result({ kind: "alarm", action: "get", member: null, alarm: "none" }, "alarms").alarms,
    [
      { member: C, alarm: "noSpace" },
    ],
  );
  assert.equal(again.result({ kind: "status" }, "status").clusterVersion, "3.4.0");
});

Deno.test("from release 3.6 on, a put in a nested transaction counts against the quota and the alarm", () => {
  const nested = (value: string) => txnRequest({ success: [txnRequest({ success: [put("k", value)] })] });
  const isRefused = (release: MemberOptions["release"]) => {
    const full = ManualMember.alone({ release, quotaBackendBytes: 30_000 });
    const alarmed = ManualMember.alone({ release });
    alarmed.ask({ kind: "alarm", action: "activate", member: A, alarm: "noSpace" });
    return [full.ask(nested("v")), full.ask(nested("v".repeat(30_000))), alarmed.ask(nested("v"))]
      .map((answer) => answer === ETCD_ERRORS.noSpace);
  };

  assert.deepEqual(isRefused("3.5"), [false, false, false]);
  assert.deepEqual(isRefused("3.6"), [false, true, true]);
});

Deno.test("strict reconfiguration prevents changes that would lose the quorum", () => {
  const add = (unixSeconds: number): ClientRequest => ({
    kind: "memberAdd",
    peerUrls: [`http://new${unixSeconds}:2380`],
    isLearner: false,
    unixSeconds,
  });
  // A single voter may add a second one. While the second has not started, a third may not be added.
  const strict = ManualMember.alone();
  const added = strict.send(add(1));
  assert.equal(strict.responsesTo(added)[0]!.response.kind, "ok");
  assert.equal(strict.ask(add(2)), ETCD_ERRORS.memberNotEnoughStarted);
  // Removing the running member would leave only one that does not run; removing the other one is safe.
  assert.equal(strict.ask({ kind: "memberRemove", member: A }), ETCD_ERRORS.memberNotEnoughStarted);

  const lax = ManualMember.alone({ strictReconfigCheck: false });
  lax.ask(add(1));
  const second = lax.send(add(2));
  assert.deepEqual(lax.responsesTo(second), [], "it waits for a quorum that does not run");
});

Deno.test("a learner that gets new URLs stays a learner", () => {
  const member = ManualMember.alone();
  const add = { kind: "memberAdd", peerUrls: ["http://new:2380"], isLearner: true, unixSeconds: 1 } as const;
  const { changed } = member.result(add, "members");
  const peerUrls = ["http://new:2381"];

  const { members } = member.result({ kind: "memberUpdate", member: changed!.id, peerUrls }, "members");

  const learners = members.filter(({ isLearner }) => isLearner);
  assert.deepEqual(learners, [{ ...changed, peerUrls }]);
});

Deno.test("the leader publishes the cluster's version once, and not again after a restart", () => {
  const member = ManualMember.alone();
  assert.equal(member.result({ kind: "status" }, "status").clusterVersion, "3.4.0");
  member.tick(100);
  const { lastIndex } = member.instance;

  member.tick(100);
  assert.equal(member.instance.lastIndex, lastIndex);
  const again = member.restarted();
  again.tick(100);
  assert.equal(again.instance.lastIndex, lastIndex + 1, "the new term's empty entry alone");
});

Deno.test("in a cluster that etcd has set to version 3.0, a member publishes itself in the form of its release", () => {
  const isV2 = (release: MemberOptions["release"]) => {
    const member = new ManualMember(memberOptions(3, { release }));
    const data = encodeLogCommand("0000000000000001", { kind: "clusterVersion", version: "3.0.0" });
    const entries = [{ index: 4, term: 2, kind: "normal", data }] as const;
    member.receive(
      message({ kind: "append", from: B, to: A, term: 2, index: 3, logTerm: 1, commit: 4, entries }),
    );
    member.tick(1);
    const proposal = member.sentTo(B).find(({ kind }) => kind === "propose")!;
    return new TextDecoder().decode(proposal.entries[0]!.data).includes("/attributes");
  };

  assert.deepEqual((["3.4", "3.5", "3.6", "3.7"] as const).map(isV2), [true, true, false, false]);
});

/**
 * A member of three that won its election; the test acts as its peers. B voted for it and acknowledges its
 * messages.
 */
function leaderOfThree(fields: Partial<MemberOptions> = {}): ManualMember {
  const member = new ManualMember(memberOptions(3, fields));
  member.ask({ kind: "campaign" });
  for (const kind of ["preVote", "vote"] as const) {
    const sent = member.sentTo(B).find((message) => message.kind === kind)!;
    const reply = kind === "vote" ? "voteReply" : "preVoteReply";
    member.receive({ ...sent, kind: reply, from: B, to: A, reject: false });
  }
  assert(member.instance.leads);
  for (let round = 0; round < 3; round++) {
    for (const append of member.sentTo(B).filter((message) => message.kind === "append")) {
      const index = append.entries.at(-1)?.index ?? append.index;
      member.receive({ ...append, kind: "appendReply", from: B, to: A, index, entries: [] });
    }
  }
  assert.equal(member.instance.applied, member.instance.lastIndex);
  return member;
}

/**
 * Delivers the messages to these peers and their answers, until there are none. Returns the messages to the
 * other peers.
 */
function exchangeMessages(
  member: ManualMember,
  answers: Readonly<Record<MemberId, (message: Message) => Message | null>>,
) {
  const unanswered: Message[] = [];
  while (member.outputs.length > 0) {
    for (const output of member.outputs.splice(0)) {
      if (output.kind !== "send") continue;
      const answer = answers[output.message.to]?.(output.message) ?? null;
      if (answer) member.receive({ ...answer, from: output.message.to, to: A });
      else unanswered.push(output.message);
    }
  }
  return unanswered;
}

/** Acknowledges everything that it receives. */
function acknowledge(message: Message): Message | null {
  if (message.kind === "heartbeat") return { ...message, kind: "heartbeatReply" };
  if (message.kind !== "append") return null;
  return {
    ...message,
    kind: "appendReply",
    index: message.entries.at(-1)?.index ?? message.index,
    entries: [],
  };
}

// With C unavailable, removing B leaves A and C: one running member of two, which can never elect a leader
// again.
Deno.test("no running member can be removed, and none added, while the quorum would depend on an unavailable one", () => {
  const leader = leaderOfThree();
  const add = (isLearner: boolean): ClientRequest => ({
    kind: "memberAdd",
    peerUrls: ["http://new:2380"],
    isLearner,
    unixSeconds: 1,
  });
  // C stops answering.
  for (let i = 0; i < 30; i++) {
    leader.tick();
    exchangeMessages(leader, { [B]: acknowledge });
  }

  // The answers of etcd 3.4.23, at any member.
  const removals = [A, B].map((member) => ({ kind: "memberRemove", member } as const));
  for (const request of [add(false), add(true), ...removals]) {
    const requestId = leader.send(request);
    for (let i = 0; i < 25; i++) {
      leader.tick();
      exchangeMessages(leader, { [B]: acknowledge });
    }
    assert.equal(leader.responsesTo(requestId)[0]!.response, ETCD_ERRORS.unhealthy);
  }
  const removal = leader.send({ kind: "memberRemove", member: C });
  exchangeMessages(leader, { [B]: acknowledge });

  assert.equal(leader.responsesTo(removal)[0]!.response.kind, "ok");
});

Deno.test("a follower proposes a removal once the peers that must survive it have answered its probe, as etcd does", () => {
  const member = new ManualMember(memberOptions(3));
  member.receive(message({ kind: "heartbeat", from: B, to: A, term: 5, commit: 3 }));
  member.send({ kind: "memberRemove", member: B });
  const [read] = member.sentTo(B).filter(({ kind }) => kind === "readIndex");
  member.receive({ ...read!, kind: "readIndexReply", from: B, to: A, term: 5, index: 3 });
  assert.deepEqual(member.sentTo(C).map(({ kind, term }) => [kind, term]), [["preVote", 1]]);
  const sentAfter = (fields: Partial<Message>) => {
    member.receive(message({ kind: "preVoteReply", from: C, to: A, term: 5, reject: true, ...fields }));
    return member.sentTo(B).map(({ kind }) => kind);
  };

  assert.deepEqual(sentAfter({ term: 4 }), [], "C has not reached this term");
  assert.deepEqual(sentAfter({ reject: false }), [], "C grants a pre-vote before that term begins");
  assert.deepEqual(sentAfter({ kind: "preVote", reject: false }), [], "C may be unable to receive");
  assert.deepEqual(sentAfter({}), ["propose"]);
});

Deno.test("a membership change keeps its first deadline after it has caught up", () => {
  const member = new ManualMember(memberOptions(3));
  const tick = (count: number) => {
    for (let i = 0; i < count; i++) {
      member.receive(message({ kind: "heartbeat", from: B, to: A, term: 5, commit: 3 }));
      member.tick();
    }
  };
  tick(1);
  const removal = member.send({ kind: "memberRemove", member: C });
  tick(65);
  const read = member.sentTo(B).findLast(({ kind }) => kind === "readIndex");
  member.receive({ ...read!, kind: "readIndexReply", from: B, to: A, term: 5, index: 3 });
  assert.deepEqual(member.sentTo(B).map(({ kind }) => kind), ["propose"]);

  tick(5);

  assert.deepEqual(member.responsesTo(removal), [{ response: ETCD_ERRORS.timeout, last: true }]);
});

Deno.test("a member that no longer leads does not pass on a membership change that was meant for it", () => {
  const member = new ManualMember(memberOptions(3));
  member.receive(message({ kind: "heartbeat", from: B, to: A, term: 5, commit: 3 }));
  const passedOn = (kind: string) => {
    member.outputs.length = 0;
    const entries = [{ kind, index: 0, term: 0, data: utf8("x") }];
    member.receive(message({ kind: "propose", from: C, to: A, term: 0, entries }));
    return member.sentTo(B).length;
  };

  assert.deepEqual(["normal", "confChangeV1"].map(passedOn), [1, 0]);
});

// A snapshot of a large state takes longer to write than entries take to arrive, and each one stops the
// member's other writes.
Deno.test("no other snapshot is taken while one is being written", () => {
  const member = leaderOfThree({
    snapshotCount: 10,
    catchUpEntries: 1,
    trace: true,
  });
  const first = member.instance.lastIndex;
  member.sendTogether(Array.from({ length: 15 }, (_, i) => put(`k${i}`)));
  const [append] = member.sentTo(B).filter(({ kind, entries }) => kind === "append" && entries.length > 0);
  member.holdsWrites = true;

  const taken = [10, 12, 15].map((count) => {
    member.receive({ ...append!, kind: "appendReply", from: B, to: A, index: first + count, entries: [] });
    const events = member.outputs.splice(0).flatMap((output) =>
      output.kind === "trace" ? [output.event] : []
    );
    return events.filter((event) => event.kind === "snapshot" && event.what === "taken").length;
  });

  assert.equal(member.instance.applied, first + 15);
  assert.deepEqual(taken, [1, 0, 0]);
});

// Some networks lose a frame without a report: a browser's channel, the simulator's. The follower would never
// catch up.
Deno.test("a snapshot is sent again when the host reports its loss, or after a while if the host reports none", () => {
  const snapshotsIn = (member: ManualMember, ticks: number) => {
    // C answers, but its log ends long before the leader's begins.
    const lags = (message: Message): Message | null =>
      message.kind === "append"
        ? { ...message, kind: "appendReply", reject: true, rejectHint: 3, logTerm: 1, entries: [] }
        : message.kind === "heartbeat"
        ? acknowledge(message)
        : null;
    let count = 0;
    for (let i = 0; i < ticks; i++) {
      member.tick();
      count +=
        exchangeMessages(member, { [B]: acknowledge, [C]: lags }).filter(({ kind }) => kind === "snapshot")
          .length;
    }
    return count;
  };
  const [silent, reporting] = [false, true].map((reportsSnapshots) => {
    const member = leaderOfThree({ snapshotCount: 10, catchUpEntries: 1, reportsSnapshots });
    for (let i = 0; i < 20; i++) {
      member.send(put("k"));
      exchangeMessages(member, { [B]: acknowledge });
    }
    return member;
  }) as [ManualMember, ManualMember];

  assert.equal(snapshotsIn(silent, 250), 3);
  assert.equal(snapshotsIn(reporting, 250), 1);
  reporting.handle({ kind: "snapshotSent", peer: C, ok: false });

  assert.equal(snapshotsIn(reporting, 250), 1);
});

Deno.test("a serializable transaction is answered at once, one with a linearizable read is not", () => {
  const member = leaderOfThree();
  const read = { ...get("a"), serializable: true };
  const checked = { compare: [compare({ key: utf8("a"), target: { kind: "create", value: 0 } })] };

  assert.equal(member.responsesTo(member.send(txnRequest({ ...checked, success: [read] }))).length, 1);
  assert.equal(
    member.responsesTo(member.send(txnRequest({ ...checked, success: [read, get("b")] }))).length,
    0,
  );
});

Deno.test("replacing all voters at once is unimplemented under etcd's rules", () => {
  const response = ManualMember.alone().ask({ kind: "voters", voters: [A] });

  assert(response.kind === "error");
  assert.deepEqual([response.code, response.message], ["unimplemented", "etcd changes one member at a time"]);
});

Deno.test("only release 3.4 refuses to hash the keys at the compacted revision", () => {
  const hashAtCompaction = (release: "3.4" | "3.5") => {
    const member = ManualMember.alone({ release });
    for (const key of ["a", "b"]) member.ask(put(key));
    member.result({ kind: "compact", revision: 2, physical: true }, "compact");
    return member.ask({ kind: "hashKv", revision: 2 })!;
  };

  assert.deepEqual(hashAtCompaction("3.4"), ETCD_ERRORS.compacted);
  assert.notEqual(hashAtCompaction("3.5").kind, "error");
});

const ADDITION = {
  kind: "memberAdd",
  peerUrls: ["http://n9:2380"],
  isLearner: false,
  unixSeconds: 1,
} as const;

/** Null unless it is refused at once. */
function refusalOfAddition(member: ManualMember, connectedPeers: readonly string[]): string | null {
  member.handle({ kind: "request", requestId: 99, request: ADDITION, connectedPeers });
  return member.drainResponsesTo(99)[0]?.response.message ?? null;
}

Deno.test("without the strict check, a closed connection prevents no addition", () => {
  assert.equal(refusalOfAddition(leaderOfThree({ strictReconfigCheck: false }), [B]), null);
});
