// Parses flags between the arguments of a command, like Go's pflag: "--name value", "--name=value", "-w
// table", "-wtable". A "--" ends them.

/** A list is separated by commas, and grows if its flag is repeated. */
export type FlagKind = "bool" | "string" | "list" | "int" | "duration";

export interface FlagSpec {
  readonly name: string;
  readonly short?: string;
  readonly kind: FlagKind;
  /** The default as the usage text shows it: `[=false]`, `="simple"`, `=0`. */
  readonly shownDefault: string;
  readonly about: string;
}

export interface CommandSpec {
  /** The command's words: ["member", "add"]. */
  readonly path: readonly string[];
  readonly about: string;
  /** The arguments after the command's words. */
  readonly usage: string;
  readonly flags: readonly FlagSpec[];
}

export interface ParsedWords {
  readonly flags: ReadonlyMap<string, string>;
  readonly rest: readonly string[];
}

export type FlagError = { readonly why: string };

/**
 * Flags by name with their values as text ("true" for a boolean without a value), and the remaining words.
 */
export function parseFlags(words: readonly string[], specs: readonly FlagSpec[]): ParsedWords | FlagError {
  const flags = new Map<string, string>();
  const rest: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (word === "--") {
      rest.push(...words.slice(at + 1));
      break;
    }
    if (word === "-" || !word.startsWith("-")) {
      rest.push(word);
      continue;
    }
    const split = splitFlag(word, specs);
    if ("why" in split) return split;
    const { spec } = split;
    let { value } = split;
    if (value === null && spec.kind === "bool") value = "true";
    if (value === null) {
      at += 1;
      if (at >= words.length) {
        return {
          why: word.startsWith("--")
            ? `flag needs an argument: --${spec.name}`
            : `flag needs an argument: '${spec.short}' in ${word}`,
        };
      }
      value = words[at]!;
    }
    const error = valueError(spec, value);
    if (error !== null) {
      const shown = spec.short === undefined ? `--${spec.name}` : `-${spec.short}, --${spec.name}`;
      return { why: `invalid argument "${value}" for "${shown}" flag: ${error}` };
    }
    if (spec.kind === "list" && flags.has(spec.name)) value = `${flags.get(spec.name)},${value}`;
    flags.set(spec.name, spec.kind === "bool" ? String(/^(1|t|true)$/i.test(value)) : value);
  }
  return { flags, rest };
}

/** "--name", "--name=value", "-w", "-wvalue" or "-w=value". */
function splitFlag(
  word: string,
  specs: readonly FlagSpec[],
): { spec: FlagSpec; value: string | null } | FlagError {
  const [, name, given = null] = /^--([^=]*)(?:=([^]*))?$/.exec(word) ?? [];
  if (name !== undefined) {
    const spec = specs.find((one) => one.name === name);
    return spec === undefined ? { why: `unknown flag: --${name}` } : { spec, value: given };
  }
  const spec = specs.find((one) => one.short === word[1]);
  if (spec === undefined) return { why: `unknown shorthand flag: '${word[1]}' in ${word}` };
  return { spec, value: word.length === 2 ? null : word.slice(2).replace(/^=/, "") };
}

function valueError(spec: FlagSpec, value: string): string | null {
  switch (spec.kind) {
    case "bool":
      return /^(1|t|true|0|f|false)$/i.test(value)
        ? null
        : `strconv.ParseBool: parsing "${value}": invalid syntax`;
    case "int":
      return /^[+-]?\d+$/.test(value) ? null : `strconv.ParseInt: parsing "${value}": invalid syntax`;
    case "duration":
      return durationError(value);
    case "string":
    case "list":
      return null;
  }
}

/** The error text of Go's time.ParseDuration. */
function durationError(text: string): string | null {
  const rest = text.replace(/^[+-]/, "").replace(/^((\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h)(?=[\d.]|$))+/, "");
  if (text === "0" || (rest === "" && /\d/.test(text))) return null;
  const unit = /^(?:\d+\.?\d*|\.\d+)([^\d.]*)/.exec(rest)?.[1];
  if (unit === undefined) return `time: invalid duration "${text}"`;
  return unit === ""
    ? `time: missing unit in duration "${text}"`
    : `time: unknown unit "${unit}" in duration "${text}"`;
}
