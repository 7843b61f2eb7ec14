// Reads a member's settings as etcd does: from its flags and variables, or else from its file. etcd stops at the
// first mistake. This reads on, to name the member and to compare it with the others. (etcdmain/config.go)

import { envNameOf, FLAGS_BY_NAME } from "#core/etcd/flags/flag_table.ts";
import { visible } from "#core/etcd/flags/stray_characters.ts";
import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { attempt, CannotTell, type Doubt, doubt } from "../cannot_tell.ts";
import { type Fault, fault } from "../fault.ts";
import { type ConfigFile, type Environment, flagOfVariable, type Launch } from "../paste/launch.ts";
import { placeholderIn } from "../paste/placeholders.ts";
import {
  hasUnresolved,
  requireResolved,
  slice,
  type Span,
  startOf,
  type Traced,
  untraced,
} from "../paste/traced.ts";
import type { YamlEntry } from "../paste/yaml_tree.ts";
import { flagsOf, type FlagType, hasAllFlags } from "./etcd_flags.ts";
import { fileEntries, fileValueOf, yamlTypeOf } from "./file_settings.ts";
import { isValid, urlsError } from "./values.ts";

export interface Setting {
  readonly source: "flag" | "variable" | "file";
  readonly value: Traced;
  /** Where its name is written. */
  readonly at: number;
  /** A flag with its value. */
  readonly whole?: Span | undefined;
}

export type Settings = ReadonlyMap<string, Setting>;

export interface ReadSettings {
  readonly settings: Settings;
  /** What etcd refuses, in its order. */
  readonly faults: readonly Fault[];
  readonly doubts: readonly Doubt[];
  /** The names of the settings that etcd skips, such as a misspelt variable. */
  readonly ignored: readonly Traced[];
}

export function readSettings(launch: Launch, release: SetupRelease): ReadSettings {
  const reader = new SettingsReader(release);
  reader.readFlags(launch.args);
  if (launch.file === undefined) reader.readVariables(launch.env);
  else reader.readFile(launch.file, launch.env);
  const { settings, faults, doubts, ignored } = reader;
  return { settings, faults, doubts, ignored };
}

/** `--name`, `-name` or `--name=`. */
const FLAG = /^--?(?<flag>[^=-][^=]*)[=]?/;
/** Two hyphens alone end the flags, and Windows continues a line with a caret or a backtick. */
const UNREAD_WORD = /^(?:--|[\^`]$)/;
/** The verdict does not depend on these values, so a part of them may be unknown. */
const PATH_FLAG = /-(?:dir|file)$/;
/** etcd takes an empty list of URLs only for these. */
const OPTIONAL_URLS = ["listen-metrics-urls", "listen-client-http-urls"];

class SettingsReader {
  readonly settings = new Map<string, Setting>();
  readonly faults: Fault[] = [];
  readonly doubts: Doubt[] = [];
  readonly ignored: Traced[] = [];
  readonly #release: SetupRelease;

  constructor(release: SetupRelease) {
    this.#release = release;
  }

  readFlags(args: readonly Traced[]): void {
    let index = 0;
    while (index < args.length) {
      const wordCount = this.#tried(() => this.#readFlag(args, index));
      index += wordCount ?? 1;
    }
  }

  /** @returns how many words it has taken. */
  #readFlag(args: readonly Traced[], index: number): number {
    const word = args[index]!;
    const at = startOf(word);
    const match = FLAG.exec(word.text);
    if (match === null) {
      this.faults.push(strayWordFault(word, args[index - 1]));
      return 1;
    }
    const head = requireResolved(slice(word, 0, match[0].length));
    const flag = match.groups!.flag!;
    const type = this.#typeOf(flag, at);
    if (type === undefined) {
      const log = `flag provided but not defined: -${flag}`;
      this.faults.push(fault("unknownFlag", { flag, other: this.#release, places: [at], log }));
      return 1;
    }
    const isJoined = head.endsWith("=");
    const isOneWord = isJoined || type === "boolean";
    const last = isOneWord ? word : args[index + 1];
    if (last === undefined) {
      this.faults.push(fault("noValue", { flag, places: [at], log: `flag needs an argument: -${flag}` }));
      return 1;
    }
    const inWord = isJoined ? slice(word, head.length) : untraced("true");
    const whole = last.written && { from: at, to: last.written.to };
    this.#set(flag, type, { source: "flag", value: isOneWord ? inWord : last, at, whole });
    return isOneWord ? 1 : 2;
  }

  readVariables(env: Environment): void {
    for (const { name, value } of env.values()) {
      if (name.text.toUpperCase().startsWith("ETCD_")) this.#tried(() => this.#readVariable(name, value));
    }
  }

  #readVariable(name: Traced, value: Traced): void {
    const flag = flagOfVariable(name.text);
    const at = startOf(name);
    // --version is a flag like any other, so ETCD_VERSION=v3.5.30 stops etcd.
    const type = flag === "version" ? "boolean" : this.#typeOf(flag, at);
    const shadow = this.settings.get(flag);
    if (type === undefined || name.text !== envNameOf(flag)) {
      this.ignored.push(name);
    } else if (shadow !== undefined) {
      const log = "conflicting environment variable is shadowed by corresponding command-line flag";
      this.faults.push(fault("setTwice", { flag, value: name.text, places: [shadow.at, at], log }));
    } else if (value.text !== "") {
      this.#set(flag, type, { source: "variable", value, at });
    }
  }

  /** The file replaces all flags and variables. (embed.ConfigFromFile) */
  readFile(file: ConfigFile, env: Environment): void {
    const replaced = [...this.settings].filter(([flag]) => flag !== "config-file");
    const variables = [...env.values()].filter(({ name }) => /^ETCD_(?!CONFIG_FILE$)/.test(name.text));
    this.ignored.push(...replaced.map(([flag, { at }]) => ({ text: `--${flag}`, at: [at] })));
    this.ignored.push(...variables.map(({ name }) => name));
    this.settings.clear();
    if (file.brokenKeys.length > 0) this.faults.push(notYamlFault(file));
    for (const [flag, entry] of this.#tried(() => fileEntries(file)) ?? []) {
      this.#tried(() => this.#readKey(flag, entry));
    }
  }

  /** @param flag null for a key that is not in its section. */
  #readKey(flag: string | null, { key, node }: YamlEntry): void {
    const at = startOf(key);
    const type = flag === null ? undefined : this.#typeOf(flag, at);
    if (flag === null || type === undefined) {
      this.ignored.push(key);
      return;
    }
    if (node.kind === "null") return;
    const expected = yamlTypeOf({ flag, type, node }, at);
    const value = fileValueOf({ flag, type, node });
    if (node.kind === expected) {
      if (value !== null) this.#set(flag, type, { source: "file", value, at });
      return;
    }
    const details = { flag, value: "text" in node ? node.text : "", other: expected };
    this.faults.push(fault("fileType", { ...details, places: [at], log: "cannot unmarshal" }));
    if (value !== null) this.settings.set(flag, { source: "file", value, at });
  }

  #set(flag: string, type: FlagType, setting: Setting): void {
    this.settings.set(flag, setting);
    const { value, at } = setting;
    if (PATH_FLAG.test(flag) && hasUnresolved(value)) return;
    this.#tried(() => {
      const text = requireResolved(value);
      const placeholder = placeholderIn(value);
      if (placeholder !== undefined) this.doubts.push(placeholder);
      else if (type === "urls" && text === "" && !OPTIONAL_URLS.includes(flag)) {
        this.doubts.push(doubt("setting", flag, at));
      } else if (!isValid({ flag, type, text }, at)) {
        const log = badValueLog(flag, type, setting);
        this.faults.push(
          fault("badValue", { flag, value: text, other: type, places: [at, startOf(value)], log }),
        );
      }
    });
  }

  #typeOf(flag: string, at: number): FlagType | undefined {
    const type = flagsOf(this.#release).get(flag);
    const mayExist = type === undefined && !hasAllFlags(this.#release) && FLAGS_BY_NAME.has(flag);
    if (mayExist) throw new CannotTell("setting", flag, at);
    return type;
  }

  #tried<Result>(work: () => Result): Result | undefined {
    const result = attempt(work);
    if (!(result instanceof CannotTell)) return result;
    this.doubts.push(result.doubt);
    return undefined;
  }
}

function strayWordFault(word: Traced, previous: Traced | undefined): Fault {
  const value = requireResolved(word);
  const at = startOf(word);
  if (UNREAD_WORD.test(value) || placeholderIn(word)) throw new CannotTell("unread", value, at);
  // A directive such as `Restart=always` gets here through the backslash on the line before it.
  const isDirective = /^\w+=/.test(value);
  const shownAt = isDirective ? (previous?.written?.to ?? at) - 1 : at;
  const log = `'${value}' is not a valid flag`;
  return fault("strayWord", { value, other: previous?.text ?? "", places: [shownAt, at], log });
}

function notYamlFault({ brokenKeys, entries }: ConfigFile): Fault {
  // Without any proper key, the file is valid YAML: one long string.
  const log = brokenKeys.length < entries.size ? "error converting YAML to JSON" : "";
  const [first] = brokenKeys as [Traced];
  return fault("notYaml", {
    flag: first.text.slice(0, -1),
    value: first.text,
    places: brokenKeys.map(startOf),
    log,
  });
}

function badValueLog(flag: string, type: FlagType, { source, value, at }: Setting): string {
  if (source === "file") return type === "urls" ? urlsError(value.text.split(","), at) ?? "" : "";
  if (source === "flag" && type === "boolean") return "invalid boolean value";
  const quoted = visible(value.text).replaceAll('"', '\\"');
  return `invalid value "${quoted}" for ${source === "flag" ? `flag -${flag}` : envNameOf(flag)}`;
}
