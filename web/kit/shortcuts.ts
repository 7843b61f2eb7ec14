// Reads a key press as a shortcut, on any keyboard layout.

type KeyPress = Pick<KeyboardEvent, "key" | "code" | "shiftKey" | "altKey" | "ctrlKey" | "metaKey">;

/** What these keys type on a US layout, without and with Shift. */
const US_SIGNS: Readonly<Record<string, string>> = {
  Comma: ",<",
  Period: ".>",
  Slash: "/?",
  BracketLeft: "[{",
  BracketRight: "]}",
  Minus: "-_",
  Equal: "=+",
};
/** Characters of other scripts, and the name of a key that an input method has taken. */
const NOT_LATIN = /^(?:Process|[^\p{ASCII}\p{Script=Latin}]+)$/u;
const SIGN = /^[!-/:-@[-`{-~]$/;

/**
 * The character of a key press in lower case, or the key's name, such as "Enter". A key that types another
 * script counts as the US key in its place, which such keyboards also print on it.
 */
export function shortcutKey({ key: typed, code, shiftKey }: KeyPress): string {
  // Chinese and Japanese input methods type full-width signs.
  const key = /^[！-～]$/.test(typed) ? typed.normalize("NFKC") : typed;
  const us = /^(?:Key|Digit)(.)$/.exec(code)?.[1] ?? US_SIGNS[code]?.[Number(shiftKey)];
  const meant = NOT_LATIN.test(key) ? us ?? key : key;
  return meant.length === 1 ? meant.toLowerCase() : meant;
}

/** Whether Ctrl, Alt or Meta is held, other than to type a sign: a German "[" needs Option or AltGr. */
export function isChord({ key, code, altKey, ctrlKey, metaKey }: KeyPress): boolean {
  const typesSign = altKey && SIGN.test(key) && !US_SIGNS[code]?.includes(key);
  return metaKey || (!typesSign && (ctrlKey || altKey));
}
