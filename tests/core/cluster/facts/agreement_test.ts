// What the page says of leaders, quorums and elections is what the cluster does.

import assert from "node:assert/strict";
import { memberIdOf } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { failureMarginIn } from "#core/cluster/facts/outlook.ts";
import { IS_LONG_FORM } from "#tests/support/long_form.ts";
import { checkAgreement, type Checked } from "./agreement.ts";

Deno.test("the headline, the timeline, the account, lessons and questions agree with what a cluster does", () => {
  const checked: Checked = new Map();

  for (let seed = 1; seed <= (IS_LONG_FORM ? 624 : 24); seed++) checkAgreement(seed, checked);

  for (const rules of ["etcd", "textbook", "paper"]) {
    for (
      const claim of [
        "no election is needed",
        "writes resume after a safe stop",
        "the timeline has no leader where none commits",
      ]
    ) {
      assert(checked.has(`${rules}: ${claim}`), `never checked under ${rules}: ${claim}`);
    }
  }
  for (const rare of ["no follower campaigns while heartbeats arrive", "votes arrive too late"]) {
    assert(checked.has(rare), `never checked: ${rare}`);
  }
});

Deno.test("the margin of connected voters is the same whether every group of them is tried, or one", () => {
  const prng = new Prng(1), counts = new Set();
  // A dead link between strangers changes nothing, except that every group is tried.
  const troubles = [{ from: memberIdOf(20), to: memberIdOf(21), lossPerMille: 1000 }];
  const isRare = () => prng.below(25) === 0;
  for (let round = 0; round < 400; round++) {
    const ids = Array.from({ length: 3 + prng.below(5) }, (_, at) => memberIdOf(at + 1));
    const configOf = (voters) => ({ voters, votersOutgoing: isRare() ? ids.slice(-3) : [] });
    const members = ids.map((id) => ({
      id,
      isUp: !isRare(),
      leads: prng.below(ids.length) === 0,
      term: 2 + prng.below(2),
      logEnd: { index: prng.below(4), term: 1 + prng.below(2) },
      hasFullDisk: isRare(),
      config: isRare() ? configOf(ids.slice(prng.below(3))) : undefined,
    }));
    const cuts = isRare() ? ids.slice(1, -1).map((to) => ({ from: ids.at(-1), to })) : [];
    const facts = { members, cuts, config: configOf(ids.slice(prng.below(2))), isTextbook: isRare() };

    const margin = failureMarginIn(facts);

    assert.deepEqual(margin, failureMarginIn({ ...facts, troubles }), JSON.stringify(facts));
    counts.add(margin.count);
  }
  assert.deepEqual([...counts].sort(), [0, 1, 2, 3]);
});
