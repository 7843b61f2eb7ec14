// Combines the flags that the runner gives its members with the user's flags and ETCD_* variables.

import { envNameOf } from "#core/etcd/flags/flag_table.ts";
import { ClusterError } from "../text/cluster_error.ts";

/** These differ from member to member, or would replace the flags that do. */
const RESERVED = [
  "name",
  "data-dir",
  "wal-dir",
  "listen-client-urls",
  "advertise-client-urls",
  "listen-peer-urls",
  "initial-advertise-peer-urls",
  "initial-cluster",
  "initial-cluster-state",
  "config-file",
];

/** Go accepts one dash or two. Words that are a flag's value are left out. */
function flagNames(words: readonly string[]): string[] {
  return words.flatMap((word) => /^--?([a-z][^=]*)/.exec(word)?.[1] ?? []);
}

/** @param defaults one word each, as in --name=value. */
export function withoutOverridden(defaults: readonly string[], given: readonly string[]): string[] {
  const names = flagNames(given);
  return defaults.filter((flag) => !names.includes(flagNames([flag])[0] ?? ""));
}

/** The defaults that the user has set neither by a flag nor by a variable, then the user's flags. */
export function sharedFlags(defaults: readonly string[], given: readonly string[]): string[] {
  const reserved = flagNames(given).find((name) => RESERVED.includes(name));
  if (reserved !== undefined) {
    throw new ClusterError(`--${reserved} cannot be the same for all members; to set it, write a Procfile`);
  }
  const isInEnvironment = (flag: string) => Boolean(Deno.env.get(envNameOf(flagNames([flag])[0]!)));
  return [...withoutOverridden(defaults, given).filter((flag) => !isInEnvironment(flag)), ...given];
}

/** The variables to hide from a member: etcd refuses to start if a flag is also set by a variable. */
export function shadowedVariables(flags: readonly string[]): string[] {
  return [...RESERVED, ...flagNames(flags)].map(envNameOf);
}
