// Keys and values are user input of any length. A sentence shows only their beginning.

/** The text, or its beginning and its length in characters. */
export function abbreviate(text: string, lengthMax = 28): string {
  if (text.length <= lengthMax) return text;
  // Does not split a character that takes two UTF-16 units.
  const beginning = text.slice(0, lengthMax - 8).replace(/[\uD800-\uDBFF]$/, "");
  return `${beginning}… (${text.length})`;
}
