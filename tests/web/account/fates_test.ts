// The fate beside a request's heading, against what the members' stores hold in the end.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { AccountBuilder } from "#core/cluster/account/account.ts";
import { fateAt } from "#core/cluster/account/fates.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import { eventOf, nameIn } from "#workers/browser/simulated/sim_events.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

/** Writes distinct keys between random faults, repairs everything, and commits a last write. */
function randomRun(seed: number) {
  const plan = { size: seed % 2 ? 3 : 5, profile: "teaching", rules: seed % 3 ? "etcd" : "textbook", seed };
  const events = [], prng = new Prng(seed);
  const run = new SimRun({ plan: { ...plan, behaviour: BEHAVIOUR } }, { onEvent: (one) => events.push(one) });
  const { ids } = run.sim;
  const pass = (ms: number) => run.advanceTo(run.nowMs + ms);
  const put = (member, key: string) =>
    run.act({ kind: "request", member, request: putRequest({ key: utf8(key), value: utf8("v") }) });
  pass(600);
  for (let step = 0; step < 30; step++) {
    const member = (prng.chance(500) ? run.sim.leader() : null) ?? prng.pick(ids);
    const kind = prng.pick(["put", "put", "put", "isolate", "heal", "crash", "restart", "pause", "resume"]);
    if (kind === "put") put(member, `k${step}`);
    else if (kind === "isolate") run.act({ kind: "partition", groups: [ids.filter((id) => id !== member)] });
    else run.act({ kind, ...(kind !== "heal" && { member }) });
    pass(prng.pick([0, 5, 20, 400, 1_400]));
  }
  run.act({ kind: "heal" });
  for (const member of ids) for (const kind of ["restart", "resume"]) run.act({ kind, member });
  pass(3_000);
  put(run.sim.leader(), "last");
  pass(500);
  const builder = new AccountBuilder(run.plan);
  for (const one of events) builder.take(eventOf(one, (id) => nameIn(run, id)));
  const store = run.sim.member(run.sim.leader()).member;
  const isStored = (key: string) => store.read(rangeRequest({ key: utf8(key) })).kvs.length > 0;
  return { writes: builder.account.sections.filter(({ heading }) => heading.kind === "request"), isStored };
}

Deno.test("a write ends as committed exactly if it is stored, and one that was called lost never is", () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= (IS_LONG_FORM ? 2_000 : 25); seed++) {
    const { writes, isStored } = randomRun(seed);

    for (const write of writes) {
      const { key } = write.heading.request, last = fateAt(write, Infinity)!.kind;
      const history = write.fates!.map(({ fate }) => fate.kind);
      const about = `seed ${seed}, ${key}: ${history}`;
      assert.equal(last === "committed", isStored(key), about);
      assert.notEqual(last, "open", about);
      assert(
        !isStored(key) ||
          !write.fates!.some(({ fate, atMs }) => fateAt(write, atMs) === fate && fate.kind === "lost"),
        about,
      );
      assert.equal(fateAt(write, write.atMs - 1), null);
      assert.notEqual(fateAt(write, write.atMs), null);
      seen.add(last);
    }
  }

  assert.deepEqual([...seen].sort(), ["committed", "lost", "unanswered"]);
});
