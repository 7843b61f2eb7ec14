// Tests how long user input is shortened for messages.

import assert from "node:assert/strict";
import { abbreviate } from "#core/base/abbreviate.ts";

Deno.test("a message shows the beginning of a long word, and never half a character", () => {
  assert.equal(abbreviate("x"), "x");
  assert.equal(abbreviate("k".repeat(10_000)), `${"k".repeat(20)}… (10000)`);
  assert.equal(abbreviate("🚢".repeat(30), 11), "🚢… (60)");
});
