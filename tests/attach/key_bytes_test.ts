// How the live view shows keys and values, and reads typed keys.

import assert from "node:assert/strict";
import { concatBytes, toHex, utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import {
  encodeKey,
  prefixEnd,
  prefixStart,
  shownKey,
  shownValue,
} from "#web/pages/attach/editors/key_bytes.ts";
import { bytesOfKeyText, keyText } from "#core/base/printed_key.ts";

Deno.test("keys are bytes: prefixes end where etcd's do, and bytes that are not text are shown in hex", () => {
  assert.equal(atob(prefixEnd("foo")), "fop");
  assert.equal(atob(prefixEnd("")), "\0");
  assert.equal(atob(prefixStart("")), "\0");
  assert.equal(prefixEnd("é"), btoa("\xc3\xaa"));
  assert.equal(prefixEnd("a\\xff"), btoa("b"));
  assert.equal(shownKey(encodeKey("钥匙")), "钥匙");
  assert.equal(shownKey(encodeKey("钥匙"), 4), "钥…");
  assert.equal(shownKey(btoa("a\xff\0")), "a\\xff\\x00");
  assert.equal(shownKey(btoa("line\nbreak")), "line\\x0abreak");
  assert.equal(shownKey(btoa("x".repeat(300)), 10), "xxxxxxxxxx…");
  assert.equal(shownKey("no base64!"), "");
  assert.equal(shownKey(btoa("C:\\x86")), "C:\\x5cx86");
  assert.equal(shownValue(btoa("C:\\x86")), "C:\\x86", "a value is often code");
});

Deno.test("a key typed as it is displayed selects that key, whatever its bytes", () => {
  const chance = new Prng(7);
  const pieces = [
    "\\",
    "x",
    "\\x",
    "\\x5c",
    "4",
    "1",
    "f",
    "\0",
    "\x01",
    "\n",
    "é",
    "\u0085",
    "\ufeff",
    "\u2028",
    "🚢",
  ];
  const shown = new Map<string, string>();
  for (let turn = 0; turn < 20_000; turn++) {
    const count = chance.below(7);
    const parts = Array.from(
      { length: count },
      () =>
        chance.below(8) === 0 ? Uint8Array.of(chance.below(256)) : utf8(pieces[chance.below(pieces.length)]!),
    );
    const key = concatBytes(parts);

    const text = keyText(key);

    assert.deepEqual(bytesOfKeyText(text), key);
    assert.doesNotMatch(text, /[\p{Cc}\p{Zl}\p{Zp}\ufeff]/u);
    const other = shown.get(text) ?? toHex(key);
    assert.equal(other, toHex(key), `${text} stands for two keys`);
    shown.set(text, other);
  }
});

Deno.test("keys that differ only in what a reader cannot see look different, and can be typed as shown", () => {
  const keys = [
    "a b",
    "a  b",
    "a b ",
    " a b",
    "a\u00a0b",
    "a\u3000b",
    "ab",
    "a\u200bb",
    "caf\u00e9",
    "cafe\u0301",
  ];
  const asSeen = (text: string) => text.replace(/\s+/g, " ").trim().replaceAll("\u200b", "").normalize();

  const shown = keys.map((key) => shownKey(encodeKey(key)));

  assert.equal(new Set(shown.map(asSeen)).size, keys.length);
  assert.deepEqual(shown.map(encodeKey), keys.map(encodeKey));
  assert.deepEqual([shown[0], shown[8]], ["a b", "café"]);
});
