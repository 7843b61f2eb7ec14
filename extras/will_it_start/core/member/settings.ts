// Reads a member's settings as etcd does: from its flags and variables, or else from its YAML file. etcd stops at
// the first mistake, but this reader continues, so that the member can still be named and compared with the others.
// (etcd's etcdmain/config.go)

import { envNameOf, FLAGS_BY_NAME } from "#core/etcd/flags/flag_table.ts";
import { visible } from "#core/etcd/flags/stray_characters.ts";
import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { attempt, CannotTell, type Doubt } from "../cannot_tell.ts";
import { type Fault, fault } from "../fault.ts";
import { type ConfigFile, type Environment, flagOfVariable, type Launch } from "../paste/launch.ts";
import { hasPlaceholder } from "../paste/placeholders.ts";
import {
  isKnown,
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
import { checkableUrls, isValid, urlsError } from "./values.ts";

export interface Setting {
  readonly source: "flag" | "variable" | "file";
  readonly value: Traced;
  /** The offset of its name in the paste. */
  readonly at: number;
  /** Where a flag is written, from its hyphens to the end of its value. */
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
  return reader;
}

/** `--name`, `-name` or `--name=`. */
const FLAG = /^--?(?<flag>[^=-][^=]*)[=]?/;
/** The `name` of `--name=db1`, unless a variable is a part of it. */
const FLAG_NAME = /(?<=^--?)\w[\w-]*(?==|$)/;
/** Two hyphens alone end the flags, and Windows continues a line with a caret or a backtick. */
const UNREAD_WORD = /^(?:--|[\^`]$)/;
/** The verdict does not depend on these values, so a part of them may be unknown. */
const PATH_FLAG = /-(?:dir|file)$/;
/** Any `ETCD_…` variable except the one that names the file. */
const REPLACED_BY_FILE = /^ETCD_(?!CONFIG_FILE$)/;
/** etcd takes an empty list of URLs only for these. */
const OPTIONAL_URLS = ["listen-metrics-urls", "listen-client-http-urls"];

interface TypedFlag {
  readonly flag: string;
  readonly type: FlagType;
}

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
      const wordCount = this.#tried(
        () => this.#readFlag(args, index),
        FLAG_NAME.exec(args[index]!.text)?.[0],
      );
      // A flag that is in doubt may take the next word as its value.
      index += wordCount ?? (FLAG.test(args[index + 1]?.text ?? "") ? 1 : 2);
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
    const [equalsSign, spacedValue] = args.slice(index + 1, index + 3);
    if (!head.endsWith("=") && equalsSign?.text === "=" && spacedValue && !FLAG.test(spacedValue.text)) {
      // etcd refuses `--name = db1`. The value is still read as meant, so that the member keeps its name.
      this.faults.push(fault("strayWord", { value: "=", places: [at, startOf(equalsSign)] }));
      this.#tried(() => this.#set({ flag, type }, { source: "flag", value: spacedValue, at }), flag);
      return 3;
    }
    // The value is after `=`, or in the next word. A boolean flag alone means true.
    const hasEqualsSign = head.endsWith("=");
    const isOneWord = hasEqualsSign || type === "boolean";
    const lastWord = isOneWord ? word : args[index + 1];
    if (lastWord === undefined) {
      this.faults.push(fault("noValue", { flag, places: [at], log: `flag needs an argument: -${flag}` }));
      return 1;
    }
    const valueInWord = hasEqualsSign ? slice(word, head.length) : untraced("true");
    const value = isOneWord ? valueInWord : lastWord;
    const whole = lastWord.written && { from: at, to: lastWord.written.to };
    this.#tried(() => this.#set({ flag, type }, { source: "flag", value, at, whole }), flag);
    return isOneWord ? 1 : 2;
  }

  readVariables(env: Environment): void {
    for (const { name, value } of env.values()) {
      if (name.text.toUpperCase().startsWith("ETCD_")) {
        this.#tried(() => this.#readVariable(name, value), flagOfVariable(name.text));
      }
    }
  }

  #readVariable(name: Traced, value: Traced): void {
    const flag = flagOfVariable(name.text);
    const at = startOf(name);
    // --version is a flag like any other, so ETCD_VERSION=v3.5.30 stops etcd.
    const type = flag === "version" ? "boolean" : this.#typeOf(flag, at);
    const fromFlag = this.settings.get(flag);
    if (type === undefined || name.text !== envNameOf(flag)) {
      this.ignored.push(name);
    } else if (fromFlag !== undefined) {
      const log = "conflicting environment variable is shadowed by corresponding command-line flag";
      this.faults.push(fault("setTwice", { flag, value: name.text, places: [fromFlag.at, at], log }));
    } else if (value.text !== "") {
      this.#set({ flag, type }, { source: "variable", value, at });
    }
  }

  /** The file replaces all flags and variables. (embed.ConfigFromFile) */
  readFile(file: ConfigFile, env: Environment): void {
    const replaced = [...this.settings].filter(([flag]) => flag !== "config-file");
    const variables = [...env.values()].filter(({ name }) => REPLACED_BY_FILE.test(name.text));
    this.ignored.push(...replaced.map(([flag, { at }]) => ({ text: `--${flag}`, at: [at] })));
    this.ignored.push(...variables.map(({ name }) => name));
    this.settings.clear();
    if (file.brokenKeys.length > 0) this.faults.push(notYamlFault(file));
    const entries = this.#tried(() => fileEntries(file)) ?? [];
    for (const { flag, entry } of entries) {
      this.#tried(() => this.#readKey(flag, entry), flag ?? undefined);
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
    const value = fileValueOf({ flag, type, node });
    // An unresolved value may have any type.
    const expected = value && !isKnown(value.text) ? node.kind : yamlTypeOf({ flag, type, node }, at);
    if (node.kind === expected) {
      if (value !== null) this.#set({ flag, type }, { source: "file", value, at });
      return;
    }
    const details = { flag, value: "text" in node ? node.text : "", other: expected };
    this.faults.push(fault("fileType", { ...details, places: [at], log: "cannot unmarshal" }));
    if (value !== null) this.settings.set(flag, { source: "file", value, at });
  }

  /** Records the setting even if its value is invalid or in doubt. */
  #set({ flag, type }: TypedFlag, setting: Setting): void {
    this.settings.set(flag, setting);
    const isUnknownPath = PATH_FLAG.test(flag) && !isKnown(setting.value.text) &&
      !hasPlaceholder(setting.value.text);
    if (isUnknownPath) return;
    const { value, at } = setting;
    const text = type === "urls" ? checkableUrls(value.text.split(",")).join() : requireResolved(value);
    const lacksRequiredUrls = type === "urls" && value.text === "" && !OPTIONAL_URLS.includes(flag);
    if (lacksRequiredUrls) throw new CannotTell("setting", flag, at);
    if (!isValid({ flag, type, text }, at)) {
      const log = badValueLog({ flag, type }, setting);
      const places = [at, startOf(value)];
      this.faults.push(fault("badValue", { flag, value: value.text, other: type, places, log }));
    }
    requireResolved(value);
  }

  /**
   * Returns undefined for a flag that this release lacks.
   * @throws CannotTell if the release's list of flags is incomplete, and the flag may be one of the missing ones.
   */
  #typeOf(flag: string, at: number): FlagType | undefined {
    const type = flagsOf(this.#release).get(flag);
    const mayExist = type === undefined && !hasAllFlags(this.#release) && FLAGS_BY_NAME.has(flag);
    if (mayExist) throw new CannotTell("setting", flag, at);
    return type;
  }

  /** Runs the work, and records its doubt instead of throwing it. */
  #tried<Result>(work: () => Result, flag?: string): Result | undefined {
    const result = attempt(work);
    if (!(result instanceof CannotTell)) return result;
    this.doubts.push({ ...result.doubt, flag });
    return undefined;
  }
}

/** Such as `Restart=always`. */
const UNIT_DIRECTIVE = /^\w+=/;

function strayWordFault(word: Traced, previous: Traced | undefined): Fault {
  // A space in a list cuts off an entry, which is no flag whatever its host is.
  const value = /^[\w.-]+=http/.test(word.text) ? word.text : requireResolved(word);
  const at = startOf(word);
  if (UNREAD_WORD.test(value)) throw new CannotTell("unread", value, at);
  // A directive such as `Restart=always` gets here through the backslash on the line before it.
  const isDirective = UNIT_DIRECTIVE.test(value);
  const shownAt = isDirective ? (previous?.written?.to ?? at) - 1 : at;
  const log = isKnown(value) ? `'${value}' is not a valid flag` : "";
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

function badValueLog({ flag, type }: TypedFlag, { source, value, at }: Setting): string {
  if (source === "file") {
    if (type !== "urls") return "";
    return urlsError(value.text.split(","), at) ?? "";
  }
  if (source === "flag" && type === "boolean") return "invalid boolean value";
  const quoted = visible(value.text).replaceAll('"', '\\"');
  const name = source === "flag" ? `flag -${flag}` : envNameOf(flag);
  return `invalid value "${quoted}" for ${name}`;
}
