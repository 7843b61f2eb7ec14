// The verdicts on the lesson's own briefs, and on a few drawn ones. briefs_slow_test.ts has more.

import { drawBrief, FIXED_BRIEFS } from "#core/teaching/sizing/briefs/draw.ts";
import { assertVerdicts } from "./brief_verdicts.ts";

Deno.test("the first briefs get the verdicts of brute force", () => {
  [...FIXED_BRIEFS, ...[201, 202, 20_000].map((seed) => drawBrief(seed))].forEach(assertVerdicts);
});
