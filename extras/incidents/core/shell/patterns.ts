// The patterns of the shell, of grep and of sed, as regular expressions.

const CLASSES: Readonly<Record<string, string>> = {
  digit: "0-9",
  xdigit: "0-9A-Fa-f",
  alpha: "A-Za-z",
  alnum: "0-9A-Za-z",
  upper: "A-Z",
  lower: "a-z",
  space: "\\s",
  blank: " \\t",
};

export function escapedPattern(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
}

/**
 * Translates a glob such as `*.db` into regular expression source. A backslash escapes the next character.
 */
export function globSource(glob: string): string {
  return glob.replace(/\\(.)|\*+|\?|\[!?[\w.-]+\]|[^]/g, (sign, escaped) => {
    if (escaped !== undefined) return escapedPattern(escaped);
    return sign[0] === "*"
      ? ".*"
      : sign === "?"
      ? "."
      : sign.length > 1
      ? sign.replace("[!", "[^")
      : escapedPattern(sign);
  });
}

export function matchesGlob(text: string, glob: string): boolean {
  return regExpOf(`^${globSource(glob)}$`, "s")?.test(text) ?? false;
}

/**
 * In a basic pattern, groups and repetitions are written with a backslash. Null for one that cannot be read.
 */
export function posixPattern(pattern: string, { isExtended = false, flags = "" }): RegExp | null {
  const extended = isExtended ? pattern : pattern.replace(
    /\\([(){}+?|])|\\.|([(){}+?|])/g,
    (all, special, plain) => special ?? (plain ? `\\${plain}` : all),
  );
  return regExpOf(
    extended.replace(/\[:(\w+):\]/g, (all, name) => CLASSES[name] ?? all).replace(/\\[<>]/g, "\\b"),
    flags,
  );
}

export function regExpOf(source: string, flags = ""): RegExp | null {
  try {
    return new RegExp(source, flags);
  } catch {
    return null;
  }
}
