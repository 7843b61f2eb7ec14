// What the account says in the situations that visitors make, in the words that they read.

import assert from "node:assert/strict";
import type { MemberId } from "#core/base/ids.ts";
import { type Account, AccountBuilder } from "#core/cluster/account/account.ts";
import { REQUEST_COUNT_MAX } from "#core/cluster/account/ledger.ts";
import type { ClusterAction } from "#core/cluster/actions.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { ClientRequest } from "#core/member/io.ts";
import { accountEn } from "#web/account/en.ts";
import { accountOf } from "#web/account/feed.ts";
import { foldRequests } from "#web/account/rows.ts";
import { partsOf } from "#web/account/words.ts";
import { observedAccount } from "#web/pages/attach/observed_account.ts";
import { plain } from "#web/text/rich.ts";
import { eventOf } from "#workers/browser/simulated/sim_events.ts";
import { AccountedRun, get, put } from "./random_run.ts";

function textOf({ sections }: Account, one: (id: MemberId) => string): string {
  const names = { one, all: (ids: readonly MemberId[]) => ids.map(one).sort().join("+") };
  return sections.flatMap(({ heading, lines }) => [
    accountEn.heading(heading, names),
    ...lines.map(({ outcome }, at) =>
      `  ${plain(accountEn.line(lines[at]!, names))} | ${accountEn.why(outcome, names)} ` +
      partsOf(outcome).map((part) => `${one(part.member)} ${accountEn.part(part, outcome, names)}`).sort()
        .join(" ")
    ),
  ]).join("\n");
}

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
    /[BC] won term \d with 2 of 3 votes\. \| [BC]’s election timer ran out after \d+ ms.* A never got the request/,
    /A stepped down: it had lost its quorum\..* It counted 1/,
    /A asked for pre-votes (twice|\d times); no reply/,
    /x=2 through A\.\n {2}Timed out, with a copy on 1 of 3 disks\. The client cannot tell.*\n {2}Lost: A discarded the last copy\..*no client had been told/,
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
    /Timed out, with a copy on 3 of 3 disks.*\n {2}Committed after all/,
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
    /You made B campaign\..* [AC] ignored the request: it still had a live leader, A/,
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

  assert.equal(builder.account.droppedCount, 50);
  assert.equal(foldRequests(builder.account.sections).length, 10);
  says(/A won term/);
});

Deno.test("events without facts give no invented reason", () => {
  const { run, nameOf } = settled();
  const builder = new AccountBuilder(run.plan);

  for (const event of run.events.map((one) => eventOf(one, nameOf))) {
    builder.take({ ...event, event: { ...event.event, facts: undefined } as never });
  }
  const polled = observedAccount(run.plan, [
    { number: 1, atMs: 0, what: { kind: "attached", members: 3 } },
    { number: 2, atMs: 9, what: { kind: "silent", name: "a" } },
    { number: 3, atMs: 99, what: { kind: "leads", name: "b", term: 7 } },
  ]);

  assert.match(textOf(builder.account, nameOf), /A was elected.*does not reveal.*A voted for itself/);
  assert.match(textOf(polled, String), /a stopped responding\.\n {2}b was elected in term 7.*or who voted/);
});

Deno.test("workers that report out of order give the same account", () => {
  const { run, builder, a, act, nameOf } = settled();
  act({ kind: "crash", member: a }, 1_000);
  const events = run.events.map((one) => eventOf(one, nameOf));
  const members = run.sim.ids.map((id) => ({ id, state: "running", viewAtMs: -1 }));
  const cluster = {
    frame: { plan: run.plan, clock: { scale: 1 }, members } as never,
    archive: events.slice(0, 0),
  };
  const lane = { cluster, parent: null };

  for (let turn = 0; turn < 120; turn++) {
    members[turn % 3]!.viewAtMs += 100;
    cluster.archive = events.filter(({ member, atMs }) =>
      atMs <= (members.find(({ id }) => id === member) ?? members[0]!).viewAtMs
    );
    accountOf(lane);
  }

  assert.deepEqual(accountOf(lane), builder.account);
});

Deno.test("a leader that steps down names the followers that still replied", () => {
  const { run, a, b, act, says } = settled({ size: 5 });

  act({ kind: "partition", groups: [[a, b], run.sim.ids.filter((id) => id !== a && id !== b)] }, 1_000);

  says(/A stepped down: it had lost its quorum\..* It counted 2.* B replied/);
});
