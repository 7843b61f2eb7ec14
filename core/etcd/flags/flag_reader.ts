// Reads flags from a command line, the environment or a file, in the syntax of Go's flag package (one dash or
// two, "--flag value" or "--flag=value", booleans without a value), and converts their values.

import {
  envNameOf,
  type Flag,
  FLAGS,
  FLAGS_BY_NAME,
  helpText,
  isBoolean,
  nearestFlag,
} from "./flag_table.ts";
import { integerOf } from "./integer.ts";
import { strayCharacterAdvice, visible, withoutInvisible } from "./stray_characters.ts";
import { type Endpoint, parseUrls } from "./urls.ts";

interface Value {
  readonly text: string;
  /** "--name" or "ETCD_NAME", for error messages. */
  readonly source: string;
}

export interface GivenFlags {
  readonly values: Map<string, Value>;
  readonly errors: string[];
  readonly warnings: string[];
  asked: { readonly kind: "help"; readonly text: string } | { readonly kind: "version" } | null;
}

/** Refused wherever it is given. Other unknown variables and keys only warn, but this one chose the release. */
export const FORMER_RELEASE_FLAG = "experimental-flotilla-release";

/** @param more flags to accept besides etcd's. */
export function readArguments(
  argv: readonly string[],
  more: ReadonlyMap<string, Flag> = new Map(),
): GivenFlags {
  const given: GivenFlags = { values: new Map(), errors: [], warnings: [], asked: null };
  for (let at = 0; at < argv.length; at++) {
    const argument = argv[at]!;
    // "--" ends the flags. It must come last, because etcd takes no positional arguments.
    if (argument === "--" && at === argv.length - 1) break;
    const parts = /^--?([^=-][^=]*)(?:=(.*))?$/s.exec(argument);
    if (parts === null) {
      given.errors.push(
        `'${visible(argument)}' is not a valid flag; ${strayWordAdvice(argument, argv[at - 1] ?? "")}`,
      );
      continue;
    }
    const name = parts[1]!;
    let text = parts[2];
    if (name === "help" || name === "h") {
      given.asked = { kind: "help", text: helpText() };
    } else if (name === "version" && text !== "false") {
      given.asked ??= { kind: "version" };
    } else {
      const flag = FLAGS_BY_NAME.get(name) ?? more.get(name);
      const next = argv[at + 1];
      if (text === undefined && flag !== undefined && isBoolean(flag)) text = "true";
      // For an unknown flag, a missing value would only be a second error about the same mistake.
      if (text === undefined && next !== undefined && (flag !== undefined || !next.startsWith("-"))) {
        text = next;
        at += 1;
      }
      if (flag === undefined) {
        const meant = name === FORMER_RELEASE_FLAG ? "etcd-release" : nearestFlag(name, more.keys());
        const advice = meant === null ? "--help lists the flags" : `did you mean --${meant}?`;
        given.errors.push(
          `flag provided but not defined: -${visible(name)}; ${strayCharacterAdvice(name) ?? advice}`,
        );
      } else if (text === undefined) {
        given.errors.push(`flag needs an argument: -${name}; write --${name}=VALUE`);
      } else given.values.set(name, { text, source: `--${name}` });
    }
  }
  return given;
}

/** Why a word may stand where a flag is expected. */
function strayWordAdvice(word: string, before: string): string {
  const flag = before.startsWith("-") ? FLAGS_BY_NAME.get(before.replace(/^--?/, "")) : undefined;
  if (flag !== undefined && isBoolean(flag) && parseBoolean(word) !== null) {
    return `write --${flag.name}=${word}`;
  }
  if (before.endsWith(",") || word.startsWith(",")) return "remove the space next to the comma";
  if (before.endsWith("=")) return 'remove the space next to "="';
  if (/^[A-Z][a-z]\w*=/.test(word)) return "in a unit file, remove the backslash after the last flag";
  if (word === " ") return "remove the space after the backslash that ends a line";
  return strayCharacterAdvice(word) ?? 'flags begin with "--", see --help';
}

export function readEnvironment(
  env: ReadonlyMap<string, string>,
  { values, errors, warnings }: GivenFlags,
): void {
  const nameOf = new Map(FLAGS.map(({ name }) => [envNameOf(name), name]));
  for (const [variable, written] of env) {
    // docker's --env-file keeps the quotes.
    const text = written.replace(/^(["'])(.*)\1$/s, "$2");
    const name = nameOf.get(variable);
    if (variable === envNameOf(FORMER_RELEASE_FLAG) && text !== "") {
      errors.push(`${variable} no longer exists; use --etcd-release, or ${envNameOf("etcd-release")}`);
    } else if (name === undefined) {
      if (nameOf.has(withoutInvisible(variable))) {
        errors.push(`environment variable "${visible(variable)}": ${strayCharacterAdvice(variable)}`);
      }
      if (!variable.startsWith("ETCD_")) continue;
      const meant = nearestFlag(variable.slice("ETCD_".length));
      const advice = meant === null ? "" : `; did you mean ${envNameOf(meant)}?`;
      warnings.push(`unrecognized environment variable ${variable}${advice}`);
    } else if (text !== "") {
      const shadow = values.get(name);
      if (shadow === undefined) values.set(name, { text, source: variable });
      else if (shadow.text !== text) {
        warnings.push(`environment variable ${variable} is shadowed by ${shadow.source}`);
      }
    }
  }
}

export function checkSupport(flag: Flag, source: string, { values, warnings }: GivenFlags): void {
  const { support } = flag;
  if (support.kind === "served") return;
  const value = values.get(flag.name)!.text;
  const isDefault = isBoolean(flag)
    ? parseBoolean(value) === (flag.default === "true")
    : value === flag.default;
  if (!isDefault) warnings.push(`${source} has no effect: ${support.why}`);
}

/**
 * Converts values by kind. After an error it continues with the default, so that one run reports every
 * mistake.
 */
export class FlagReader {
  readonly #given: GivenFlags;

  constructor(given: GivenFlags) {
    this.#given = given;
  }

  isGiven(name: string): boolean {
    return this.#given.values.has(name);
  }

  fail(error: string): void {
    this.#given.errors.push(error);
  }

  /** Of two names of one flag, the one that counts: the command line precedes the environment. */
  either(name: string, alias: string): string {
    const rank = (one: string) =>
      !this.isGiven(one) ? 0 : this.#given.values.get(one)!.source === `--${one}` ? 2 : 1;
    return rank(alias) > rank(name) ? alias : name;
  }

  text(name: string): string {
    return this.#given.values.get(name)?.text ?? FLAGS_BY_NAME.get(name)!.default;
  }

  /** The parts of a comma-separated list that are not empty. */
  list(name: string): readonly string[] {
    return this.text(name).split(",").map((part) => part.trim()).filter((part) => part !== "");
  }

  choice<const Choice extends string>(name: string, choices: readonly Choice[]): Choice {
    const text = this.text(name), chosen = choices.find((choice) => choice === text);
    if (chosen !== undefined) return chosen;
    this.invalid(name, `must be one of ${choices.join(", ")}`);
    return FLAGS_BY_NAME.get(name)!.default as Choice;
  }

  boolean(name: string): boolean {
    const value = parseBoolean(this.text(name));
    if (value === null) this.invalid(name, "must be true or false");
    return value ?? false;
  }

  count(name: string, min: number): number {
    const value = integerOf(this.text(name));
    if (value !== null && value >= min) return value;
    this.invalid(name, `must be a whole number of at least ${min}`);
    return Number(FLAGS_BY_NAME.get(name)!.default);
  }

  urls(name: string): readonly Endpoint[] {
    const urls = parseUrls(this.text(name));
    if (!("why" in urls)) return urls;
    const port = name.includes("peer") ? 2380 : 2379;
    this.invalid(name, `${urls.why}; write it as http://127.0.0.1:${port}`);
    return [];
  }

  /** Reports the flag's value as invalid, with the reason. */
  invalid(name: string, why: string): void {
    const { text, source } = this.#given.values.get(name) ?? { text: this.text(name), source: `--${name}` };
    const stray = strayCharacterAdvice(text);
    this.fail(visible(`invalid value "${text}" for ${source}: ${why}${stray === null ? "" : `; ${stray}`}`));
  }
}

/** Go's strconv.ParseBool. */
function parseBoolean(text: string): boolean | null {
  if (["1", "t", "T", "true", "TRUE", "True"].includes(text)) return true;
  if (["0", "f", "F", "false", "FALSE", "False"].includes(text)) return false;
  return null;
}
