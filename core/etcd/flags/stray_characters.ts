// Names the characters that get into flags by copying, by an input method or from a Windows editor, and that
// are hard to see in an error message.

/** Control and format characters, and every kind of space but the usual one. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}]|[^\S ]/gu;
const NAMES: Readonly<Record<string, string>> = {
  "\u00a0": "a no-break space",
  "\u200b": "a zero-width space",
  "\u3000": "a full-width space",
};
const LOOKALIKES: Readonly<Record<string, string>> = {
  "、": ",",
  "。": ".",
  "—": "--",
  "–": "--",
  "“": '"',
  "”": '"',
  "‘": "'",
  "’": "'",
};

/** Escapes invisible characters, as Go's %q does. */
export function visible(text: string): string {
  return text.replace(
    INVISIBLE,
    (character) => character < " " ? JSON.stringify(character).slice(1, -1) : `\\u${hexOf(character)}`,
  );
}

export function withoutInvisible(text: string): string {
  return text.replace(INVISIBLE, "");
}

/** What to do about the first such character in a text that was refused; null if it has none. */
export function strayCharacterAdvice(text: string): string | null {
  if (text.includes("\r")) return "\\r is part of a Windows line ending; save the file with LF line endings";
  const hidden = text.match(INVISIBLE)?.[0];
  if (hidden !== undefined) {
    return `remove the invisible character ${visible(hidden)}${hidden in NAMES ? ` (${NAMES[hidden]})` : ""}`;
  }
  const wide = /[\uff01-\uff5e、。—–“”‘’]/.exec(text)?.[0];
  if (wide === undefined) return null;
  return `replace "${wide}" (U+${hexOf(wide).toUpperCase()}) with the ASCII "${
    LOOKALIKES[wide] ?? wide.normalize("NFKC")
  }"`;
}

function hexOf(character: string): string {
  return character.codePointAt(0)!.toString(16).padStart(4, "0");
}
