// The editor's text for a value, and the bytes that saving it writes.

import assert from "node:assert/strict";
import { concatBytes, fromUtf8, utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { textOfValue, valueOfText } from "#web/pages/attach/editors/value_text.ts";

/** What a text area gives back. */
const throughField = (text: string) => text.replace(/\r\n?/g, "\n").toWellFormed();

function edited(value: Uint8Array, from: string, to: string): Uint8Array | null {
  const { text, notation } = textOfValue(value);
  return valueOfText(throughField(text).replace(from, to), notation);
}

Deno.test("JSON on one line is indented, with its numbers, escapes and repeated names as they are", () => {
  const { text } = textOfValue(utf8('{"id":9007199254740993,"a":[1.0,{},[]],"a":"\\u00e9, \\"x\\": {"}'));

  assert.equal(
    text,
    '{\n  "id": 9007199254740993,\n  "a": [\n    1.0,\n    {},\n    []\n  ],\n  "a": "\\u00e9, \\"x\\": {"\n}',
  );
});

Deno.test("an edit changes only the bytes that were edited", () => {
  const values = [
    '{"id":9007199254740993,"w":OLD,"s":"a, b"}',
    '{"id": 1e3, "w": [OLD, 2]}',
    '{"w":OLD}\n',
    '{ "w" :OLD,\t"b":2}',
    '{\r\n\t"w": OLD\r\n}\r\n',
    "a\r\nb\nOLD\rc",
    "\ufeffw=OLD\u2028",
    "path: C:\\x86\nw: OLD\n",
  ].map((text) => (number: string) => utf8(text.replace("OLD", number)));
  const binary = (number: string) => concatBytes([Uint8Array.of(0xff, 0, 0xc3), utf8(`\\x0a\\\n${number}`)]);

  for (const valueWith of [...values, binary]) {
    assert.deepEqual(edited(valueWith("777"), "777", "8"), valueWith("8"), fromUtf8(valueWith("777")));
  }
});

Deno.test("any value that is saved unedited keeps its bytes", () => {
  const chance = new Prng(3);
  const pieces = [
    "{",
    "}",
    "[",
    "]",
    '"a"',
    ":",
    ",",
    " ",
    "1",
    "\n",
    "\r",
    "\r\n",
    "\t",
    "\\",
    "x0a",
    "é",
    "\ufeff",
  ];
  for (let turn = 0; turn < 20_000; turn++) {
    const piece = () =>
      chance.below(20) === 0 ? Uint8Array.of(chance.below(256)) : utf8(pieces[chance.below(pieces.length)]);
    const value = concatBytes(Array.from({ length: chance.below(7) }, piece));

    assert.deepEqual(edited(value, "", ""), value);
  }
});

Deno.test("a new line gets the line break of the others, and indented text that is not JSON has no value", () => {
  assert.equal(fromUtf8(edited(utf8("a\r\nb"), "b", "b\nc")), "a\r\nb\r\nc");
  assert.equal(edited(utf8('{"a":1}'), "1", "1,"), null);
});
