// The same as agreement_test.ts, with enough seeds for the rare claims.

import assert from "node:assert/strict";
import { checkAgreement, type Checked } from "./agreement.ts";

Deno.test("all that is said of 600 further clusters agrees with what they do", () => {
  const checked: Checked = new Map();

  for (let seed = 25; seed <= 624; seed++) checkAgreement(seed, checked);

  assert(
    checked.has("no follower campaigns while heartbeats arrive") && checked.has("votes arrive too late"),
  );
});
