// The checkers of durability, watches, leases and answers detect errors: each gets a correct history, and
// then the same history with one error.

import assert from "node:assert/strict";
import type { MemberId } from "#core/base/ids.ts";
import { ClusterInvariants } from "#core/cluster/verification/cluster_invariants.ts";
import { drawHuntPlan, Hunt } from "#core/cluster/verification/hunt.ts";
import { checkRevisionOrder } from "#core/cluster/verification/revision_order.ts";
import { WatchLeaseChecker } from "#core/cluster/verification/watch_lease_checker.ts";
import type { WatchResult } from "#core/member/io.ts";
import type { WatchEvent } from "#core/member/kv/mod.ts";
import { initialMembers } from "#core/cluster/identity.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";

/** Three members that have applied some writes and are idle. */
function idleCluster() {
  const plan = drawHuntPlan(1);
  const hunt = new Hunt({
    ...plan,
    cluster: { ...plan.cluster, size: 3 },
    faults: { ...plan.faults, kinds: [] },
    workload: { ...plan.workload, clientCount: 3 },
    sessions: { ...plan.sessions, watcherCount: 0, lesseeCount: 0, compacts: false },
    stormMs: 1_500,
  });
  hunt.storm();
  hunt.workload.stop();
  hunt.sim.runFor(2_000);
  const id = hunt.sim.leader()!;
  return { hunt, sim: hunt.sim, id, member: hunt.sim.member(id).member! };
}

/**
 * The checker's result for a member that acknowledged these entries of term 2 and restarts with a log up to
 * `last`.
 */
function checkRestart(acknowledged: readonly number[], last: number): () => void {
  const id = "1" as MemberId;
  const termAt = (index: number) => index <= last ? 2 : null;
  const member = { term: 2, vote: null, firstIndex: 1, lastIndex: last, termAt };
  const invariants = new ClusterInvariants();
  for (const index of acknowledged) {
    const event = { kind: "promised", term: 2, vote: null, acknowledged: { index, term: 2 } } as const;
    invariants.onTrace({ number: 1, atMs: 0, member: id, event });
  }
  const sim = { member: () => ({ member, state: "running", why: null, damaged: false }) };
  return () => invariants.onRestart(sim as never, id);
}

Deno.test("an acknowledged entry must be there after a restart, even if earlier entries were acknowledged after it", () => {
  checkRestart([15, 20], 20)();

  assert.throws(checkRestart([20], 15), /durableBeforeAnswer.*acknowledged entry 20/);
  assert.throws(checkRestart([20, 15], 15), /durableBeforeAnswer.*acknowledged entry 20/);
});

Deno.test("a new member that finds no peer to ask breaks no invariant, however often it is started", () => {
  const run = new SimRun({ plan: { size: 1, profile: "teaching", rules: "etcd", seed: 1, behaviour: 2 } });
  const members = initialMembers(2), info = members[1]!;
  run.act({ kind: "crash", member: run.sim.ids[0]! });
  run.act({ kind: "join", info, members });

  run.act({ kind: "restart", member: info.id });

  assert.equal(run.sim.member(info.id).refusal?.kind, "noPeerAnswers");
  assert.equal(run.violation, null);
});

Deno.test("a snapshot that replaces a conflicting log cancels the acknowledgement of the entries behind it", () => {
  const id = "1" as MemberId;
  const invariants = new ClusterInvariants();
  const event = { kind: "promised", term: 2, vote: null, acknowledged: { index: 20, term: 2 } } as const;
  invariants.onTrace({ number: 1, atMs: 0, member: id, event });
  const member = {
    term: 3,
    vote: null,
    firstIndex: 13,
    lastIndex: 12,
    commit: 12,
    applied: 12,
    leads: false,
  };
  const sim = {
    member: () => ({ member: { ...member, termAt: () => null }, state: "running", damaged: false }),
  };

  assert.throws(() => invariants.onRestart(sim as never, id), /durableBeforeAnswer/);
  invariants.afterStep(sim as never, id);
  invariants.onRestart(sim as never, id);
});

Deno.test("a watch that omits, adds, repeats or changes an event is reported", () => {
  const { sim, id, member: { machine: { kv } } } = idleCluster();
  const events = [...kv.changesSince(2)].flatMap((change) => change.events)
    .map((event): WatchEvent => ({ ...event, prevKv: null }));
  const deliverEvents = (delivered: readonly WatchEvent[], next = 2) => () => {
    const checker = new WatchLeaseChecker();
    checker.attach(sim);
    const result = { kind: "watch", revision: kv.revision, events: delivered } as unknown as WatchResult;
    checker.onResult({ member: id, key: new Uint8Array(0), next } as never, result);
    return checker.toldCount;
  };
  const [first, second, ...rest] = events as [WatchEvent, WatchEvent, ...WatchEvent[]];
  const changed = { ...second, kv: { ...second.kv, value: new Uint8Array(9) } };

  assert(rest.length > 3);
  assert.equal(deliverEvents(events)(), 1);
  assert.throws(deliverEvents([first, ...rest]), /watchTellsAll.*told/);
  assert.throws(deliverEvents([first, second, second, ...rest]), /watchTellsAll/);
  assert.throws(deliverEvents([first, changed, ...rest]), /watchTellsAll/);
  assert.throws(deliverEvents(events, 3), /told of 2 again/);
  assert.throws(deliverEvents([first, { ...second, prevKv: rest[0]!.kv }, ...rest]), /came before/);
  const checker = new WatchLeaseChecker();
  checker.attach(sim);
  checker.afterStep(sim, id);
  const late = { member: id, key: first.kv.key, next: 2 } as never;
  assert.throws(() => checker.checkAtRest(sim, [late]), /never told of/);
  assert.throws(
    () => checker.checkAtRest(sim, [{ member: null, key: first.kv.key, next: 0 } as never]),
    /no stream/,
  );
});

Deno.test("a lease that ends early is reported, unless its client revoked it", () => {
  const { sim } = idleCluster();
  const lease = "00000000000000aa";
  const checker = new WatchLeaseChecker();
  checker.attach(sim);
  const grantLease = () => checker.onLeasePromised(lease, { ttl: 60, askedAtMs: sim.nowMs });

  assert.throws(grantLease, /leaseKept.*before what is promised now/);
  checker.onLeaseBegun(lease);
  checker.onLeaseDenied(lease);
  grantLease();
  assert.throws(() => checker.onLeaseDenied(lease), /leaseKept.*too early/);
  const again = new WatchLeaseChecker(checker.capture());
  again.attach(sim);
  assert.throws(() => again.onLeaseDenied(lease), /too early/);
  checker.onLeaseRevoked(lease);
  checker.onLeaseDenied(lease);
});

Deno.test("an answer that does not match its revision is reported", () => {
  const { hunt, member } = idleCluster();
  const { records } = hunt.workload;
  const at = records.findIndex(({ op, outcome }) => op.kind === "get" && outcome?.kind === "ok");
  const record = records[at]!;
  const forged = { ...record, outcome: { ...record.outcome!, value: "never written" } } as typeof record;

  checkRevisionOrder(records, member);
  assert.throws(
    () => checkRevisionOrder(records.with(at, forged), member),
    /acknowledgedStays.*never written/,
  );
});
