// What the account says in the situations that visitors make, in the words that they read.

import assert from "node:assert/strict";
import type { MemberId } from "#core/base/ids.ts";
import { type Account, AccountBuilder } from "#core/cluster/account/account.ts";
import { REQUEST_COUNT_MAX } from "#core/cluster/account/ledger.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import { peerUrlOf } from "#core/cluster/identity.ts";
import { operatorEvent } from "#core/cluster/actions/operator_event.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { MOMENTS, scriptedRun } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import type { ClientRequest } from "#core/member/io.ts";
import { chaptersOf } from "#core/cluster/account/chapters.ts";
import { foldRequests } from "#web/watch/parts/account/rows.ts";
import { ObservedArchive } from "#web/pages/attach/events/observed_archive.ts";
import { eventOf, nameIn } from "#workers/browser/simulated/sim_events.ts";
import { read, textOf as print } from "#tests/support/account/reading.ts";
import { AccountedRun, get, put } from "./random_run.ts";
import { accountOf } from "#web/watch/model/account_feed.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { SimulatedCluster } from "#workers/browser/simulated/simulated_cluster.ts";

const textOf = (account: Account, one: (id: MemberId) => string) => print(read(account, one));

/** The first leader is called A, and the others B, C and so on. */
function settled(plan: Partial<ClusterPlan> = {}) {
  const { run, builder } = new AccountedRun(plan);
  run.advanceTo(2_000);
  const ids = [run.sim.leader()!, ...run.sim.ids.filter((id) => id !== run.sim.leader())];
  const nameOf = (id: MemberId) => "ABCDE"[ids.indexOf(id)] ?? "new";
  const act = (action: ClusterAction, thenMs = 100) => {
    assert.equal(run.act(action), null);
    run.advanceTo(run.nowMs + thenMs);
  };
  const ask = (member: MemberId, request: ClientRequest, ms = 100) =>
    act({ kind: "request", member, request }, ms);
  const says = (...patterns: RegExp[]) => {
    for (const pattern of patterns) assert.match(textOf(builder.account, nameOf), pattern);
  };
  return { run, builder, a: ids[0]!, b: ids[1]!, c: ids[2]!, act, ask, says, nameOf };
}

Deno.test("a partition is told from the cut to the discarded write, and healing rewrites nothing", () => {
  const { a, b, c, act, ask, says } = settled();

  ask(a, put("1"));
  act({ kind: "cutBoth", a, b }, 0);
  act({ kind: "cutBoth", a, b: c }, 0);
  ask(a, put("2"), 1_500);
  ask(b, put("3"));
  for (const member of [b, c]) ask(member, get());
  ask(a, get(true));
  act({ kind: "heal" }, 500);

  says(
    /^You cut off A, the leader\.$/m,
    /[BC] won term \d with 2 of 3 votes, after 2\d\d ms without a working leader\..* \| [BC]’s election timer ran out after \d+ ms.* A never got the request/,
    /A stepped down: it had lost its quorum\..* It counted 1/,
    /A tried \d times in \d+ ms to start an election while it could not reach a quorum\. Its term stayed at 2/,
    /x=2 through A\.\n[^]*won term[^]*\n {2}Timed out, with a copy on 1 of 3 disks\. The client cannot tell/,
    /healed the network\.\n[^]*A discarded x=2.*no client had been told.*\n {2}Write of x=2: Lost: A discarded the last copy\./,
    /x=3 through B\.\n {2}Committed in \d+ ms, once 2 of 3 disks had it\..* A was unreachable/,
    /from B\.\n {2}Got x=3\..* [BC] replied/,
    /from C\.\n {2}Got x=3\..* [BC] replied/,
    /Got x=1\. Stale: x=3 was already committed/,
    /You healed the network\.\n[^]*A discarded x=2[^]*A caught up on entries/,
  );
});

Deno.test("a write that timed out and is committed later gets a further line", () => {
  const { a, b, c, act, ask, says } = settled({ rules: "textbook" });

  for (const from of [b, c]) act({ kind: "cut", from, to: a }, 0);
  ask(a, put("1"), 1_500);
  act({ kind: "heal" }, 300);

  says(
    /A lost its quorum, but its heartbeats still arrived/,
    /Timed out, with a copy on 3 of 3 disks.*\nYou healed the network\.\n {2}Write of x=1: Committed after all/,
  );
});

Deno.test("a request stops waiting when its client gives up", () => {
  const { run, a, act, ask, says } = settled();

  ask(a, put("1"), 5);
  act({ kind: "cancel", member: a, requestId: run.nextRequestId - 1 });

  says(/The client gave up, with a copy on 1 of 3 disks.*\n {2}Committed after all/);
});

Deno.test("a fault that causes no election says why, and so does a request without a leader", () => {
  const { a, b, c, act, ask, says } = settled();

  act({ kind: "elect", member: b });
  act({ kind: "crash", member: b });
  act({ kind: "crash", member: c }, 500);
  ask(a, put("1"), 1_500);

  says(
    /You made B campaign\.\n.* A ignored the request: it was the leader/,
    /You crashed B\.\n {2}The leader, A, still had a quorum: 2 of 3 voters/,
    /You crashed C\.\n {2}No member could reach a quorum/,
    /Timed out: no leader known\. It was not stored.*nothing was stored/,
  );
});

Deno.test("a split vote names the rival", () => {
  const { a, b, c, act, says } = settled({ rules: "textbook" });

  act({ kind: "crash", member: a }, 20);
  act({ kind: "elect", member: b }, 0);
  act({ kind: "elect", member: c }, 1_500);

  says(
    /You made B\+C campaign[^]*B got only 1 of 3 votes in term \d: a split vote\..* C refused: it had already voted for C[^]*won term/,
  );
});

Deno.test("a member that is behind the leader's log catches up from a snapshot", () => {
  const { a, b, act, ask, says } = settled({ limits: { snapshotCount: 5, catchUpEntries: 1 } });

  act({ kind: "crash", member: b });
  for (let value = 0; value < 12; value++) ask(a, put(`${value}`));
  act({ kind: "restart", member: b }, 500);

  says(
    /B caught up from a snapshot\. \| Entries were committed while it was down\. The leader, A, had compacted/,
  );
});

Deno.test("entries that arrive while a snapshot is being written are kept, and not told before it", () => {
  const limits = { snapshotCount: 5, catchUpEntries: 1 };
  const { a, b, c, act, ask, says, run, builder, nameOf } = settled({ rules: "textbook", limits });
  // Only over such links does a leader learn that its snapshot has arrived, and go on.
  run.sim.network.setBase({ ...run.sim.network.base, bytesPerSecond: 1e9 });
  act({ kind: "crash", member: b });
  for (let value = 0; value < 12; value++) ask(a, put(`${value}`));
  act({ kind: "crash", member: c });
  ask(a, put("last"));
  const { lastIndex } = run.sim.view(a);

  act({ kind: "slowDisk", member: b, delayMs: 200 }, 0);
  act({ kind: "restart", member: b }, 0);
  for (let ms = 0; ms < 1_000 && run.sim.view(b).lastIndex < lastIndex; ms++) run.advanceTo(run.nowMs + 1);
  assert(run.sim.view(b).applied < lastIndex - 1, "the snapshot is installed already");
  act({ kind: "cut", from: b, to: a }, 3_000);

  says(/B caught up from a snapshot/, /x=last: Timed out, with a copy on 2 of 3 disks/);
  assert.doesNotMatch(textOf(builder.account, nameOf), /B caught up on[^]*B caught up from/);
});

Deno.test("a membership change shows both quorums, and a refused one changes nothing", () => {
  const { a, b, c, act, ask, says } = settled({ size: 4 });

  ask(b, { kind: "memberRemove", member: c }, 300);
  act({ kind: "crash", member: b }, 1_000);
  ask(a, { kind: "memberAdd", peerUrls: ["http://10.0.1.19:2380"], isLearner: false, unixSeconds: 1 });

  says(
    /to remove C\.\n.*quorum became 2 of 3\. \| Before: 3 of A\+B\+C\+D\. After: 2 of A\+B\+D/,
    /to add a member\.\n {2}Refused: unhealthy cluster.* B was down/,
  );
});

Deno.test("a full database is named as the reason", () => {
  const { a, ask, says } = settled({ limits: { quotaBytes: 1024 } });

  ask(a, put("1".repeat(2_000)));

  says(/You wrote x=1{24}… through A\.\n {2}Refused: the database is full/);
});

Deno.test("a flood of requests is limited and folded, and pushes out no election", () => {
  const { a, builder, ask, says } = settled();

  for (let value = 0; value < REQUEST_COUNT_MAX + 50; value++) ask(a, put(`${value}`), 2);

  assert.equal(builder.account.sections.length, 1 + REQUEST_COUNT_MAX);
  assert(builder.account.droppedCount > 0);
  assert.equal(foldRequests(chaptersOf(builder.account.sections)).length, 10);
  says(/A won term/);
});

Deno.test("events without facts give no invented reason", () => {
  const { run, nameOf } = settled();
  const builder = new AccountBuilder(run.plan);

  for (const event of run.events.map((one) => eventOf(one, nameOf))) {
    builder.take({ ...event, event: { ...event.event, facts: undefined } as never });
  }
  const archive = new ObservedArchive(), observed = new AccountBuilder(run.plan);
  archive.take(
    [
      { number: 1, atMs: 0, what: { kind: "attached", members: 3 } },
      { number: 2, atMs: 9, what: { kind: "silent", name: "a" } },
      { number: 3, atMs: 99, what: { kind: "leads", name: "b", term: 7 } },
      ...[["ab", "ba", "cb", "bc"], ["ab", "ba"], []].map((links, at) => ({
        number: 4 + at,
        atMs: 100 + at,
        what: { kind: "links", names: [..."abc"], cuts: links.map(([from, to]) => ({ from, to })) } as never,
      })),
    ],
    [],
  );
  for (const event of archive.events) observed.take(event);
  const polled = observed.account;

  assert.match(textOf(builder.account, nameOf), /A was elected.*does not reveal.*A voted for itself/);
  assert.match(textOf(polled, String), /a stopped responding\.\n {2}b was elected in term 7.*or who voted/);
  assert.match(textOf(polled, String), /You cut off b, the leader\.\n[^]*You healed the network\.$/);
});

Deno.test("a leader that steps down names the followers that still replied", () => {
  const { run, a, b, act, says } = settled({ size: 5 });

  act({ kind: "partition", groups: [[a, b], run.sim.ids.filter((id) => id !== a && id !== b)] }, 1_000);

  says(/A stepped down: it had lost its quorum\..* It counted 2.* B replied/);
});

Deno.test("the start is one line, even after a split vote", () => {
  for (let seed = 1; seed <= 12; seed++) {
    const { builder, nameOf } = settled({ seed, size: 9, rules: seed % 2 ? "etcd" : "textbook" });

    assert.match(textOf(builder.account, nameOf), /^The cluster started\.\n {2}A won term \d+ with .*$/);
  }
});

Deno.test("a term that a rival still wins is never called a split vote", () => {
  const { builder, b, c, act, says, nameOf } = settled({ rules: "textbook" });

  act({ kind: "elect", member: b }, 0);
  act({ kind: "elect", member: c }, 500);

  says(/[BC] won term 3/, /[BC] campaigned in term 3, (then followed|but got only)/);
  assert.doesNotMatch(textOf(builder.account, nameOf), /split vote/);
});

Deno.test("a vote is not split while a paused voter can still decide it", () => {
  const { builder, a, b, c, act, says, nameOf } = settled({ rules: "textbook" });

  act({ kind: "pause", member: a }, 20);
  act({ kind: "elect", member: b }, 0);
  act({ kind: "elect", member: c }, 60);
  act({ kind: "crash", member: b }, 20);
  act({ kind: "resume", member: a }, 60);

  says(/B went down during its campaign/);
  assert.doesNotMatch(textOf(builder.account, nameOf), /term 3: a split vote/);
});

Deno.test("an older term's entry is committed by an entry of the new term, not by its copies", () => {
  const { a, b, c, act, ask, says } = settled();

  for (const from of [b, c]) act({ kind: "cut", from, to: a }, 0);
  ask(a, put("1"), 40);
  act({ kind: "crash", member: a }, 1_000);

  says(
    /Write of x=1: Connection lost, with a copy on 3 of 3 disks/,
    /Committed after all, together with entry 10 of term 3\..*Entry 9 was from term 2.*is not enough.*had entry 10 on disk/,
  );
});

Deno.test("in the paper's Figure 8, the entry that a majority holds is lost, and is never called committed", () => {
  const run = scriptedRun(MOMENTS.find(({ slug }) => slug === "figure-8")!),
    builder = new AccountBuilder(run.plan);
  const nameOf = (id: MemberId) => nameIn(run, id).replace("infra", "S");

  run.advanceTo(run.actions.at(-1)!.atMs + 400);
  for (const event of run.events) builder.take(eventOf(event, nameOf));

  const lines = read(builder.account, nameOf).flatMap(({ lines }) => lines.map(({ text }) => text));
  assert.deepEqual(lines.filter((text) => /won|x=old|ommitted/.test(text)), [
    "S1 won term 2 with 3 of 5 votes.",
    "Write of x=old: Connection lost, with a copy on 2 of 5 disks. The client cannot tell whether it took effect.",
    "S5 won term 3 with 3 of 5 votes, after 72 ms without a working leader.",
    "S1 won term 4 with 3 of 5 votes, after 265 ms without a working leader.",
    "Write of x=old: On a majority, 3 of 5 disks, but not committed by that.",
    "S5 won term 5 with 3 of 5 votes, after 291 ms without a working leader.",
    ...["S3", "S2", "S1"].map((name) => `${name} discarded x=old.`),
    "Write of x=old: Lost: S1 discarded the last copy.",
  ]);
});

Deno.test("a cut-off follower's campaigns share one line, which names their terms", () => {
  const { a, b, c, act, ask, says } = settled({ rules: "textbook" });

  for (const other of [a, c]) act({ kind: "cutBoth", a: b, b: other }, 0);
  ask(a, put("1"), 700);
  ask(a, put("2"), 700);
  act({ kind: "heal" }, 600);

  says(
    /^(?![^]*B campaigned[^]*B campaigned[^]*You healed)[^]*B campaigned for 1.11 s in terms 3 to \d while.*raises its term[^]*A saw term \d and stepped down/,
  );
});

Deno.test("a new leader's line names the old one while that still leads", () => {
  const { a, b, c, act, says } = settled({ rules: "textbook" });

  act({ kind: "partition", groups: [[a], [b, c]] }, 1_000);

  says(
    /won term \d with 2 of 3 votes, after 240 ms without a working leader\. A was still the leader of term 2\..*two leaders/,
  );
});

Deno.test("a transfer names the new leader, after its request and its election", () => {
  const { a, b, c, act, ask, says } = settled();

  act({ kind: "crash", member: c });
  ask(a, { kind: "moveLeader", target: b }, 200);

  says(
    /still had a quorum.*\nYou asked A to hand over to B\.\n {2}A saw term 3.*\n {2}B won term 3.*\n {2}B took over\./,
  );
});

Deno.test("a disk is said to be writing an entry only until it has it, even while it writes a later one", () => {
  const { a, b, c, act, ask, says } = settled();

  for (const from of [b, c]) act({ kind: "cut", from, to: a }, 0);
  act({ kind: "slowDisk", member: b, delayMs: 30 }, 0);
  ask(a, put("1"), 60);
  ask(a, put("2"), 20);

  says(
    /x=1 through A\.\n {2}Still waiting, with a copy on 3 of 3/,
    /x=2 through A\.\n.* B was still writing it/,
  );
});

Deno.test("a request to a paused member has its heading at once, and a wiped member says why it stays down", () => {
  const { b, act, ask, says } = settled();

  act({ kind: "pause", member: b });
  ask(b, put("1"));
  act({ kind: "crash", member: b });
  ask(b, put("2"));
  act({ kind: "wipe", member: b });
  act({ kind: "restart", member: b });

  says(
    /You wrote x=1 through B\.\nYou crashed B\.\n[^]*Write of x=1: Connection lost.*had not read the request/,
    /You wrote x=2 through B\.\n {2}Connection refused\. \| The member was not running/,
    /You restarted B\.\n {2}B refused to start\. \| .*already been bootstrapped/,
  );
});

Deno.test("workers that report out of order give the same account", () => {
  const { run, builder, a, act, nameOf } = settled();
  act({ kind: "crash", member: a }, 1_000);
  const events = run.events.map((one) => eventOf(one, nameOf)), reportedMs = [-1, -1, -1];
  const cluster = { frame: { plan: run.plan } as never, archive: events.slice(0, 0), settledMs: -1 };
  const lane = { cluster, parent: null };

  for (let turn = 0; turn < 120; turn++) {
    reportedMs[turn % 3]! += 100;
    cluster.archive = events.filter(({ member, atMs }) =>
      atMs <= reportedMs.at(run.sim.ids.indexOf(member!))!
    );
    cluster.settledMs = Math.min(...reportedMs);
    accountOf(lane);
  }

  assert.deepEqual(accountOf(lane), builder.account);
});

Deno.test("a member that is added and removed without ever starting has a name", () => {
  const { builder, a, ask, nameOf } = settled();

  ask(a, { kind: "memberAdd", peerUrls: [peerUrlOf(3)], isLearner: false, unixSeconds: 1 });
  const added = [...builder.account.names.keys()].find((id) => nameOf(id) === "new")!;
  ask(a, { kind: "memberRemove", member: added });

  assert.match(
    textOf(builder.account, (id) => builder.account.names.get(id) ?? "?"),
    /After: 3 of infra1\+infra2\+infra3\+infra4[^]*to remove infra4\.\n.*quorum became 2 of 3/,
  );
});

Deno.test("a transfer to the leader itself is not told as a change of leader", () => {
  const { a, ask, says } = settled();

  ask(a, { kind: "moveLeader", target: a });

  says(/to hand over to A\.\n {2}A was already the leader\. \| There was nothing to hand over/);
});

Deno.test("a member that is told to campaign and does not says why", () => {
  const { a, b, act, says } = settled({ rules: "textbook" });

  act({ kind: "elect", member: a });
  act({ kind: "slowDisk", member: b, delayMs: 50 }, 0);
  act({ kind: "elect", member: b }, 10);
  act({ kind: "elect", member: b }, 10);

  says(
    /You made A campaign\.\n {2}A did not campaign: it was the leader/,
    /You made B campaign\.\n[^]*You made B campaign\.\n {2}B did not campaign again/,
  );
});

Deno.test("a learner that is told to campaign says that it has no vote", () => {
  const { run, act, says } = settled({ nonVoters: ["infra3"] });

  act({ kind: "elect", member: run.sim.views().find(({ role }) => role === "learner")!.id });

  says(/You made (.) campaign\.\n {2}\1 did not campaign: it was not a voter/);
});

Deno.test("a pause that comes just after a member has stopped leaves it down", () => {
  const { run, builder, b, c, act, says, nameOf } = settled();

  act({ kind: "crash", member: b });
  const event = operatorEvent({ kind: "pause", member: b }, nameOf);
  builder.take({ number: run.eventNumber, atMs: run.nowMs, member: null, event });
  act({ kind: "crash", member: c });

  says(/You crashed C\.\n {2}No member could reach a quorum.* B was down/);
});

Deno.test("a member that was added and has not started is not said to be down", () => {
  const { a, ask, says } = settled();
  ask(a, { kind: "memberAdd", peerUrls: [peerUrlOf(3)], isLearner: false, unixSeconds: 1 }, 300);

  ask(a, put("1"));

  says(/x=1 through A\.\n {2}Committed.* new had not finished starting\./);
});

Deno.test("a run that begins from a saved state knows the leader and the faults of that state", () => {
  const { run, a, b, c, act, nameOf } = settled();
  act({ kind: "crash", member: c });
  const saved = new SimRun({ plan: run.plan, from: run.sim.capture() });
  saved.act({ kind: "request", member: a, request: put("1") });
  saved.advanceTo(saved.nowMs + 100);
  saved.act({ kind: "crash", member: b });
  saved.advanceTo(saved.nowMs + 1_500);
  const before = Object.getOwnPropertyDescriptor(globalThis, "requestAnimationFrame");
  Object.assign(globalThis, { requestAnimationFrame: () => 0 });
  const cluster = SimulatedCluster.of(saved);
  cluster.close();
  if (before) Object.defineProperty(globalThis, "requestAnimationFrame", before);
  else Reflect.deleteProperty(globalThis, "requestAnimationFrame");

  const text = textOf(accountOf({ cluster, parent: null }), nameOf);

  assert.match(text, /Committed in \d+ ms, once 2 of 3 disks had it/);
  assert.match(text, /No member could reach a quorum/);
});

Deno.test("a recording can begin at any event", () => {
  const { run, a, b, c, act, ask } = settled();
  ask(a, put("1"));
  act({ kind: "transfer", to: b }, 200);
  act({ kind: "partition", groups: [[b], [a, c]] }, 0);
  ask(b, put("2"), 1_500);
  act({ kind: "heal" }, 500);
  const events = run.events.map((event) => eventOf(event, (id) => nameIn(run, id)));

  for (let first = 0; first < events.length; first++) {
    const builder = new AccountBuilder(run.plan);
    assert.doesNotThrow(() => events.slice(first).forEach((event) => builder.take(event)), `from ${first}`);
  }
});
