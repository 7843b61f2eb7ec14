// Decides which flags a member remembers, and combines them with those of the command that resumes it.

import { shellWord } from "../../base/shell_word.ts";
import { readArguments, readEnvironment } from "../flags/flag_reader.ts";
import { envNameOf, FLAGS, MEMBER_LIST_FLAGS, SHORTHAND_FLAGS } from "../flags/flag_table.ts";
import { URL_FLAGS } from "./shorthand.ts";

/** By name, without the dashes. */
export type FlagValues = Readonly<Record<string, string>>;

/** A command with one of these describes the whole member, as for etcd, and is never completed from memory. */
const CLUSTER_FLAGS = [
  ...[...MEMBER_LIST_FLAGS, ...URL_FLAGS],
  ...["initial-cluster-state", "initial-cluster-token", "config-file", "proxy"],
];

const NOT_REMEMBERED = [
  // These select the member.
  ...["name", "data-dir"],
  // These are meant for one run.
  ...["force-new-cluster", "debug", "log-level", "log-output", "log-outputs", "log-format", "logger"],
  // The release has a file of its own.
  "etcd-release",
];

const REDACTED = "REDACTED";
/** NAME:PASSWORD@ in a URL, with or without its scheme. */
const URL_LOGIN = /(^|,|:\/\/)[^/,]*@/g;

/** Where the settings of a start come from. */
export interface Origin {
  /** The flags that the environment gives, or else a configuration file. They are never stored. */
  readonly ambient: FlagValues;
  /** A person typed the command, so its flags are remembered. Any other start is a service. */
  readonly isTyped: boolean;
  /** Remembered flags may be added to the command. */
  readonly isCompleted: boolean;
}

/** @param file the values of the configuration file, with its path as `config-file`. */
export function originOf({ flags, env, file, isTerminal }: {
  readonly flags: FlagValues;
  readonly env: ReadonlyMap<string, string>;
  readonly file: FlagValues | null;
  readonly isTerminal: boolean;
}): Origin {
  const isTyped = file === null && (isTerminal || "join" in flags || "host" in flags);
  // A variable that names no flag, such as the ETCD_VER of installation guides, sets nothing.
  const hasVariables = FLAGS.some(({ name }) => env.has(envNameOf(name)));
  return { ambient: file ?? flagsOf([], env), isTyped, isCompleted: isTyped && !hasVariables };
}

/** The flags of a command line, and those that the environment adds. */
export function flagsOf(argv: readonly string[], env: ReadonlyMap<string, string> = new Map()): FlagValues {
  const given = readArguments(argv, SHORTHAND_FLAGS);
  readEnvironment(env, given);
  return Object.fromEntries([...given.values].map(([name, { text }]) => [name, text]));
}

export function hasClusterFlags(flags: FlagValues): boolean {
  return CLUSTER_FLAGS.some((name) => name in flags);
}

export function flagsToRemember(flags: FlagValues): FlagValues {
  return without(withoutSecrets(flags), NOT_REMEMBERED);
}

/**
 * For flags that are stored or printed. Only discovery has secrets in its flags, and a member with data never uses
 * them again. A token leaves a placeholder, because its flag also says that the members are listed.
 */
export function withoutSecrets(flags: FlagValues): FlagValues {
  const redacted = (name: string, value: string) => {
    if (value === "" || !name.startsWith("discovery")) return value;
    if (name === "discovery-token") return REDACTED;
    if (name === "discovery-user") return value.split(":")[0]!;
    if (name === "discovery") return `${URL.parse(value)?.origin}/${REDACTED}`;
    return ["discovery-proxy", "discovery-endpoints"].includes(name) ? value.replace(URL_LOGIN, "$1") : value;
  };
  const entries = Object.entries(without(flags, ["discovery-password"]));
  return Object.fromEntries(entries.map(([name, value]) => [name, redacted(name, value)]));
}

/** The remembered flags that still apply. */
export function flagsToKeep(remembered: FlagValues, given: FlagValues): FlagValues {
  // A joined member's URLs are in its join.json, and a new --host replaces any member's.
  const replaced = "join" in remembered || "host" in given ? [...URL_FLAGS, "host"] : [];
  return without(remembered, [...NOT_REMEMBERED, "join", ...replaced, ...Object.keys(given)]);
}

export function argumentsOf(flags: FlagValues): string[] {
  return Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
}

/** As a person would type them. */
export function flagText(flags: FlagValues): string {
  return argumentsOf(withoutSecrets(flags)).map(shellWord).join(" ");
}

export function without(flags: FlagValues, names: readonly string[]): FlagValues {
  return Object.fromEntries(Object.entries(flags).filter(([name]) => !names.includes(name)));
}
