// Decides whether a line outside every member could change one. If it cannot, it becomes an assumption.

import { type Doubt, doubt } from "../cannot_tell.ts";
import { isJoining, LIST, type Member, STATE, textOf, TOKEN } from "../member/member.ts";
import type { Aside, SideCommand, StraySetting } from "../paste/asides.ts";

/** Such as `name`, `listen-peer-urls`, `initial-cluster`, `wal-dir`, `election-timeout` and `peer-cert-file`. */
const DECIDES_START =
  /^(?:name|initial-.*|discovery.*|force-new-cluster|proxy)$|-(?:urls|dir|file|timeout|tls)$|^heartbeat/;
const SAME_FOR_ALL = [LIST, TOKEN, STATE];

export function couldChangeMember(aside: Aside, members: readonly Member[]): boolean {
  return aside.kind === "setting" ? couldSettingChange(aside, members) : couldCommandChange(aside, members);
}

export function doubtAbout(aside: Aside): Doubt {
  if (aside.kind !== "setting") return doubt("command", aside.program, aside.at);
  return aside.form ? doubt("form", aside.form, aside.at) : doubt("outside", aside.flag, aside.at);
}

function couldSettingChange({ flag, value, at }: StraySetting, members: readonly Member[]): boolean {
  if (value === "" || !DECIDES_START.test(flag)) return false;
  if (flag === "config-file" && members.some(({ launch }) => launch.file)) return false;
  // It may be a part of a file that lacks it.
  if (members.length === 0 || !members.every(({ settings }) => settings.has(flag))) return true;
  // Guides end by changing the state, which a member that has data ignores.
  if (flag === STATE && value === "existing" && isAfterAll(at, members)) return false;
  const isQuoted = (member: Member) => textOf(member, flag) === value;
  return SAME_FOR_ALL.includes(flag) ? !members.every(isQuoted) : !members.some(isQuoted);
}

function couldCommandChange({ kind, paths, at }: SideCommand, members: readonly Member[]): boolean {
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
