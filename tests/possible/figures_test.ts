// Tests the presets of "Can this happen?", which come from the Raft paper.

import assert from "node:assert/strict";
import { checkPicture } from "#core/teaching/possible/verdict.ts";
import { FIGURES } from "#web/pages/possible/figures.ts";

Deno.test("each figure of the page is possible", () => {
  for (const { name, picture } of FIGURES) {
    assert.equal(checkPicture(picture, () => true).kind, "possible", name);
  }
});
