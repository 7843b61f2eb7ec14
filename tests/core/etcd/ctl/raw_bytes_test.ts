// Values that are not text pass through ctl's strings unchanged.

import assert from "node:assert/strict";
import { concatBytes, fromUtf8, toHex, utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { printAs } from "#core/etcd/ctl/call.ts";
import { hexEscaped, quoted } from "#core/etcd/ctl/go_text.ts";
import { bytesOfWord, unescapeGo, wordOfBytes } from "#core/etcd/ctl/words.ts";

/** U+1F480 ends in the code unit of a raw byte. The last ones are a surrogate, an overlong form and a cut character. */
const PARTS = [
  ...["a", '"', "\\", "\n", "\0", "\x7f", "é", "名", "\u{1f480}", "\ufeff", "\ufffd"].map(utf8),
  ...[[0xff], [0x80], [0xed, 0xb2, 0x80], [0xc0, 0x80], [0xe5, 0x90]].map((bytes) => Uint8Array.from(bytes)),
];

Deno.test("any bytes survive as a word, a quoted string and in hex", () => {
  const prng = new Prng(1);
  for (const count of [...Array.from({ length: 500 }, () => prng.below(6)), 20_000]) {
    const bytes = concatBytes(Array.from({ length: count }, () => prng.pick(PARTS)));

    const word = wordOfBytes(bytes);

    assert.equal(toHex(bytesOfWord(word)), toHex(bytes));
    assert.equal(unescapeGo(quoted(word).slice(1, -1)), word);
    assert.equal(hexEscaped(bytes), toHex(bytes).replace(/../g, "\\x$&"));
    if (toHex(utf8(fromUtf8(bytes))) === toHex(bytes)) assert.equal(word, fromUtf8(bytes));
  }
});

Deno.test("a quoted string has Go's escapes, and leaves other text alone", () => {
  assert.equal(
    quoted('a"\\\t\r\n\x01\x7f\udcff名\u{1f480}'),
    '"a\\"\\\\\\t\\r\\n\\x01\\x7f\\xff名\u{1f480}"',
  );
});

Deno.test("a pipe gets the stored bytes of each line, and a page one U+FFFD for each that is not text", () => {
  const lines = ["PUT", utf8("名"), new Uint8Array(), Uint8Array.of(0xe5, 0x90)];

  const [step] = printAs({ format: "simple" }, { simple: () => lines });

  assert.equal(toHex(step.exact), "5055540ae5908d0a0ae590");
  assert.equal(step.text, "PUT\n名\n\n\ufffd\ufffd");
});
