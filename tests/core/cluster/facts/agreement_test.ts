// What the page says of leaders, quorums and elections is what the cluster does.

import assert from "node:assert/strict";
import { checkAgreement, type Checked } from "./agreement.ts";

Deno.test("the headline, the timeline, the account, lessons and questions agree with what a cluster does", () => {
  const checked: Checked = new Map();

  for (let seed = 1; seed <= 24; seed++) checkAgreement(seed, checked);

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
});
