// Shortcuts on keyboards other than the US one.

import assert from "node:assert/strict";
import { isChord, shortcutKey } from "#web/kit/shortcuts.ts";

const PLAIN = { shiftKey: false, altKey: false, ctrlKey: false, metaKey: false };

Deno.test("a key of another script counts by its place, and a Latin one by its letter", () => {
  for (
    const [layout, key, code, expected] of [
      ["Russian", "ч", "KeyX", "x"],
      ["Russian", "б", "Comma", ","],
      ["Russian", "х", "BracketLeft", "["],
      ["Greek", "Κ", "KeyK", "k"],
      ["Arabic", "لا", "KeyB", "b"],
      ["Thai", "ี", "KeyU", "u"],
      ["Persian", "۳", "Digit3", "3"],
      ["Pinyin", "Process", "KeyX", "x"],
      ["Pinyin", "？", "Slash", "?"],
      ["Dvorak", "X", "KeyB", "x"],
      ["German", "ü", "BracketLeft", "ü"],
      ["any", "Enter", "Enter", "Enter"],
    ] as const
  ) assert.equal(shortcutKey({ ...PLAIN, key, code }), expected, layout);
});

Deno.test("Option and AltGr may type a sign, and other chords are left to the browser", () => {
  const alt = { ...PLAIN, altKey: true };

  assert.equal(isChord({ ...alt, key: "[", code: "Digit5" }), false);
  assert.equal(isChord({ ...alt, ctrlKey: true, key: "]", code: "Digit9" }), false);
  assert.equal(isChord({ ...alt, key: "[", code: "BracketLeft" }), true);
  assert.equal(isChord({ ...alt, key: "d", code: "KeyD" }), true);
  assert.equal(isChord({ ...alt, metaKey: true, key: "[", code: "Digit5" }), true);
  assert.equal(isChord({ ...PLAIN, ctrlKey: true, key: "+", code: "BracketRight" }), true);
});
