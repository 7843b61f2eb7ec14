// Unlike etcd, a member remembers the flags that a person typed, so that a short command can restart it. This
// decides which flags are remembered, and combines them with those of the later command.

import { shellWord } from "../../base/shell_word.ts";
import { readArguments, readEnvironment } from "../flags/flag_reader.ts";
import { envNameOf, FLAGS, MEMBER_LIST_FLAGS, SHORTHAND_FLAGS } from "../flags/flag_table.ts";
import { URL_FLAGS } from "./shorthand.ts";

/** The values of flags by their names, without the leading dashes. */
export type FlagValues = Readonly<Record<string, string>>;

/** A command with one of these describes the whole member, as for etcd, so no remembered flag is added to it. */
const CLUSTER_FLAGS = [
  ...MEMBER_LIST_FLAGS,
  ...URL_FLAGS,
  "initial-cluster-state",
  "initial-cluster-token",
  "config-file",
  "proxy",
];

const NOT_REMEMBERED = [
  // These select the member.
  "name",
  "data-dir",
  // These are meant for one run.
  "force-new-cluster",
  "debug",
  "log-level",
  "log-output",
  "log-outputs",
  "log-format",
  "logger",
  // The etcd release that the member imitates is stored in a file of its own.
  "etcd-release",
];

const REDACTED = "REDACTED";
/**
 * All from the scheme, if there is one, to the last `@`: "me:secret@" in "https://me:secret@a". A password may
 * contain a comma, so in a list of URLs this also takes the hosts before the last login.
 */
const UP_TO_LAST_LOGIN = /^(?<scheme>\w+:\/\/)?.*@/s;

/**
 * Where the settings of a start come from. A start that no person typed, such as one by systemd, is a "service".
 * As in etcd, it gets only its present settings, so that one which was deleted does not come back.
 */
export interface Origin {
  /** The settings of a configuration file or, without one, of the ETCD_* variables. They are never stored. */
  readonly ambient: FlagValues;
  /** A person typed the command, so its flags are remembered. */
  readonly isTyped: boolean;
  /** Remembered flags may be added to the command. */
  readonly usesMemory: boolean;
}

/** @param file the values of the configuration file, with its path as `config-file`. */
export function originOf({ flags, env, file, isTerminal }: {
  readonly flags: FlagValues;
  readonly env: ReadonlyMap<string, string>;
  readonly file: FlagValues | null;
  readonly isTerminal: boolean;
}): Origin {
  // etcd has neither --join nor --host, so these count as typed even without a terminal.
  const hasShorthand = "join" in flags || "host" in flags;
  const isTyped = file === null && (isTerminal || hasShorthand);
  // With ETCD_* variables, the environment describes the member, and no remembered flag may override it.
  // A variable that names no flag, such as the ETCD_VER of installation guides, does not count.
  const hasVariables = FLAGS.some(({ name }) => env.has(envNameOf(name)));
  return { ambient: file ?? flagsOf([], env), isTyped, usesMemory: isTyped && !hasVariables };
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
 * Makes flags safe to store or print. Only discovery has secrets in its flags, and a member with data never uses
 * them again.
 */
export function withoutSecrets(flags: FlagValues): FlagValues {
  const entries = Object.entries(without(flags, ["discovery-password"]));
  return Object.fromEntries(entries.map(([name, value]) => [name, redacted({ name, value })]));
}

function redacted({ name, value }: { readonly name: string; readonly value: string }): string {
  if (value === "") return value;
  switch (name) {
    case "discovery-token":
      // A token leaves a placeholder, because the presence of its flag also says how the members were listed.
      return REDACTED;
    case "discovery":
      // The URL's path is the token.
      return `${URL.parse(value)?.origin ?? ""}/${REDACTED}`;
    case "discovery-user":
      // The value is NAME or NAME:PASSWORD.
      return value.split(":")[0]!;
    case "discovery-proxy":
    case "discovery-endpoints":
      return value.replace(UP_TO_LAST_LOGIN, "$<scheme>");
    default:
      return value;
  }
}

/** The remembered flags that still apply beside the given ones. */
export function flagsToKeep(remembered: FlagValues, given: FlagValues): FlagValues {
  // A member that has joined keeps its own URLs, and those of its cluster, in another file: join.json.
  const hasJoined = "join" in remembered;
  const hasNewHost = "host" in given;
  const addressFlags = hasJoined || hasNewHost ? ["join", "host", ...URL_FLAGS] : [];
  const notWithJoin = hasJoined ? Object.keys(addressFlagsIn(remembered)) : [];
  return without(remembered, [...NOT_REMEMBERED, ...addressFlags, ...notWithJoin, ...Object.keys(given)]);
}

/** The flags that a --join command must repeat, so that a listen address which was deleted does not come back. */
export function addressFlagsIn(flags: FlagValues): FlagValues {
  const isAddress = (name: string) => name.startsWith("listen-") || URL_FLAGS.some((flag) => flag === name);
  return Object.fromEntries(Object.entries(flags).filter(([name]) => isAddress(name)));
}

export function argumentsOf(flags: FlagValues): string[] {
  return Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
}

/** The flags as a person would type them, without their secrets. */
export function flagText(flags: FlagValues): string {
  return argumentsOf(withoutSecrets(flags)).map(shellWord).join(" ");
}

export function without(flags: FlagValues, names: readonly string[]): FlagValues {
  return Object.fromEntries(Object.entries(flags).filter(([name]) => !names.includes(name)));
}
