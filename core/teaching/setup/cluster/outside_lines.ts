// Decides whether a line outside every member could change one. If it cannot, it becomes an assumption.

import { type Doubt, doubt } from "../cannot_tell.ts";
import {
  CLUSTER_STATE,
  CLUSTER_TOKEN,
  INITIAL_CLUSTER,
  isJoining,
  type Member,
  textOf,
} from "../member/member.ts";
import type { OutsideCommand, OutsideLine, OutsideSetting } from "../paste/outside_lines.ts";

/** Such as `name`, `listen-peer-urls`, `initial-cluster`, `wal-dir`, `election-timeout` and `peer-cert-file`. */
const DECIDES_START =
  /^(?:name|initial-.*|discovery.*|force-new-cluster|proxy)$|-(?:urls|dir|file|timeout|tls)$|^heartbeat/;
const SAME_FOR_ALL = [INITIAL_CLUSTER, CLUSTER_TOKEN, CLUSTER_STATE];

export function couldChangeMember(line: OutsideLine, members: readonly Member[]): boolean {
  return line.kind === "setting" ? couldSettingChange(line, members) : couldCommandChange(line, members);
}

export function doubtAbout(line: OutsideLine): Doubt {
  if (line.kind !== "setting") return doubt("command", line.program, line.at);
  return line.form ? doubt("form", line.form, line.at) : doubt("outside", line.flag, line.at);
}

function couldSettingChange({ flag, value, at }: OutsideSetting, members: readonly Member[]): boolean {
  if (value === "" || !DECIDES_START.test(flag)) return false;
  if (flag === "config-file" && members.some(({ launch }) => launch.file)) return false;
  // It may be a part of a file that lacks it.
  if (members.length === 0 || !members.every(({ settings }) => settings.has(flag))) return true;
  // Guides end by changing the state, which a member that has data ignores.
  if (flag === CLUSTER_STATE && value === "existing" && isAfterAll(at, members)) return false;
  const isQuoted = (member: Member) => textOf(member, flag) === value;
  return SAME_FOR_ALL.includes(flag) ? !members.every(isQuoted) : !members.some(isQuoted);
}

function couldCommandChange({ kind, paths, at }: OutsideCommand, members: readonly Member[]): boolean {
  switch (kind) {
    case "interferes":
      return members.length > 0;
    case "edits":
      return members.some(({ launch }) => launch.paths?.some((path) => paths.includes(path)));
    case "sources":
      return members.some(({ launch }) => launch.form === "shell" && launch.span.from > at);
    case "operates":
      return !isAfterAll(at, members) || members.some(isJoining);
  }
}

function isAfterAll(at: number, members: readonly Member[]): boolean {
  return members.every(({ launch }) => launch.span.to <= at);
}
