// The search for harmful advice, in process. advice_slow_test.ts plays more histories.

import assert from "node:assert/strict";
import type { Evidence } from "#core/etcd/diagnosis/evidence.ts";
import { PRODUCT } from "./model_site.ts";
import { search } from "./search.ts";

Deno.test("following the advice keeps every write", async () => {
  assert.deepEqual(await search("mishaps", { count: 10 }), []);
});

Deno.test("starts and restarts in any order are neither stopped nor accused", async () => {
  assert.deepEqual(await search("restarts", { count: 5 }), []);
});

/** The evidence of a member that takes every data directory for empty. */
function withoutHoldings(evidence: Evidence): Evidence {
  const holdings = { revision: 1, details: null };
  const answers = [...evidence.answers].map(([url, answer]) =>
    [url, { ...answer, holdings, comparison: undefined }] as const
  );
  return { ...evidence, holdings, answers: new Map(answers) };
}

const blind = { diagnose: (evidence: Evidence) => PRODUCT.diagnose(withoutHoldings(evidence)) };
const hasNoRecovery = {
  diagnose: (evidence: Evidence) => PRODUCT.diagnose({ ...evidence, isStalled: false }),
};

for (
  const [fault, mishap, planted, failure] of [
    ["advice that ignores the keys", "reinstall", blind, /^harm/],
    ["a member that joins another history", "wipe", { ...blind, hasGate: false }, /^harm/],
    ["advice without a way back from a lost majority", "lose", hasNoRecovery, /^dead end/],
  ] as const
) {
  Deno.test(`the search finds ${fault}`, async () => {
    const product = { ...PRODUCT, ...planted };

    const failures = await search("mishaps", { count: 200, mishaps: [mishap], product, until: failure });

    assert.match(failures.at(-1)?.message ?? "", failure);
  });
}
