// Tests how long user input is shortened for messages.

import assert from "node:assert/strict";
import { brief } from "#core/base/abbreviate.ts";

Deno.test("a message shows the beginning of a long word, and never half a character", () => {
  assert.equal(brief("x"), "x");
  assert.equal(brief("k".repeat(10_000)), `${"k".repeat(20)}… (10000)`);
  assert.equal(brief("🚢".repeat(30), 11), "🚢… (60)");
});
