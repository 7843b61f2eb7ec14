// Tables in a terminal.

import assert from "node:assert/strict";
import stringWidth from "string-width";
import { tableLines, widthOf } from "#workers/tools/cli/columns.ts";
import { paintFor } from "#workers/tools/cli/paint.ts";

Deno.test("a table lines up Chinese, emoji, accents and coloured text", () => {
  const bold = paintFor(true).strong("Ann");

  const lines = tableLines([["张三", "1"], ["Jose\u0301", "2"], ["🚢", "3"], [bold, "4"]]);

  assert.notEqual(bold, "Ann");
  assert.deepEqual(lines, ["张三  1", "Jose\u0301  2", "🚢    3", `${bold}   4`]);
});

Deno.test("each character has the width that the library gives it", () => {
  const characters = Array.from({ length: 0x2100 }, (_, code) => String.fromCharCode(code));

  assert.deepEqual(characters.filter((one) => widthOf(one) !== stringWidth(one)), []);
});
