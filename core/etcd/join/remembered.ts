// Decides which flags a member remembers, and combines them with those of the command that resumes it.

import { readArguments, readEnvironment } from "../flags/flag_reader.ts";
import { MEMBER_LIST_FLAGS, SHORTHAND_FLAGS } from "../flags/flag_table.ts";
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
  ...["force-new-cluster", "debug", "log-level", "log-outputs", "log-format", "logger"],
  // The release has a file of its own, and a password belongs in none.
  ...["etcd-release", "discovery-password"],
];

/** The flags of a command line, and those that the environment adds. */
export function flagsOf(argv: readonly string[], env: ReadonlyMap<string, string>): FlagValues {
  const given = readArguments(argv, SHORTHAND_FLAGS);
  readEnvironment(env, given);
  return Object.fromEntries([...given.values].map(([name, { text }]) => [name, text]));
}

export function hasClusterFlags(flags: FlagValues): boolean {
  return CLUSTER_FLAGS.some((name) => name in flags);
}

export function flagsToRemember(flags: FlagValues): FlagValues {
  return without(flags, NOT_REMEMBERED);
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

export function without(flags: FlagValues, names: readonly string[]): FlagValues {
  return Object.fromEntries(Object.entries(flags).filter(([name]) => !names.includes(name)));
}
