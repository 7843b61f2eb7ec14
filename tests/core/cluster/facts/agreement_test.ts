// What the page says of leaders, quorums and elections is what the cluster does.

import assert from "node:assert/strict";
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
