// Parses integers as etcd does: Go syntax on the command line, and YAML 1.1 in a configuration file.

const GO_INTEGER = /^-?(?:0|[1-9](?:_?\d)*|0x(?:_?[\da-f])+|0b(?:_?[01])+|0o?(?:_?[0-7])+)$/i;

/**
 * Accepts 10000, 10_000, 0x2710 and octal 010. Returns null unless it is a safe integer. (strconv.ParseInt)
 */
export function integerOf(text: string): number | null {
  if (!GO_INTEGER.test(text)) return null;
  const digits = text.replace("-", "").replaceAll("_", "");
  const size = /^0\d/.test(digits) ? parseInt(digits, 8) : Number(digits);
  const value = text.startsWith("-") ? -size : size;
  return Number.isSafeInteger(value) ? value : null;
}

/** Normalizes a YAML integer, including +5, 1e4 and 10000.0. Other text is returned unchanged. */
export function integerOfYaml(text: string): string {
  const digits = text.replace(/^\+/, "").replaceAll("_", "");
  const value = integerOf(digits) ?? (digits === "" ? NaN : Number(digits));
  return Number.isSafeInteger(value) ? String(value) : text;
}
