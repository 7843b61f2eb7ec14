// A member remembers the flags that were typed for it, in `member/start.json`. This decides what a start writes
// to that record, and what it must warn of. "Ambient" settings come from ETCD_* variables or a configuration file,
// and are never remembered.

import { singleLine } from "#core/base/plain_text.ts";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import { closingFlagsIn, lackingFlags } from "#core/etcd/join/closing_flags.ts";
import {
  flagsToKeep,
  flagsToRemember,
  flagText,
  type FlagValues,
  hasClusterFlags,
  type Origin,
  without,
} from "#core/etcd/join/remembered.ts";
import { URL_FLAGS } from "#core/etcd/join/shorthand.ts";
import { listed, shownName } from "#core/etcd/story.ts";
import { startPathIn, type StartRecord } from "./start_file.ts";

export interface Start extends Origin {
  /** Those of the command line, with the remembered ones that complete it. */
  readonly flags: FlagValues;
  readonly config: MemberConfig;
  /** Null if the member has no record that can be read. */
  readonly earlier: StartRecord | null;
}

export function settingsOf({ flags, ambient }: Pick<Start, "flags" | "ambient">): FlagValues {
  // As in etcd, a configuration file replaces the command line.
  return ambient["config-file"] ? ambient : { ...ambient, ...flags };
}

export function startWarnings(start: Start): string[] {
  if (start.earlier === null) return [];
  const warnings = [
    lostRestrictionWarning(start, start.earlier),
    unappliedFlagsWarning(start, start.earlier),
  ];
  return warnings.filter((warning) => warning !== null).map(singleLine);
}

function lostRestrictionWarning(start: Start, earlier: StartRecord): string | null {
  const { name, dataDir } = start.config;
  const lacking = lackingFlags(earlier.closedBy, settingsOf(start)).map((flag) => `--${flag}`);
  if (lacking.length === 0) return null;
  const them = lacking.length > 1 ? "these settings" : "that setting";
  const howToSilence = ` To leave it open and forget its remembered flags, delete ${startPathIn(dataDir)}.`;
  return `${shownName(name)} starts without ${
    listed(lacking, "and")
  }, which restricted access to it before. ` +
    `To close it again, add ${them} and restart it.${start.isTyped ? howToSilence : ""}`;
}

function unappliedFlagsWarning(start: Start, earlier: StartRecord): string | null {
  if (start.isCompleted) return null;
  const settings = settingsOf(start);
  const join = "join" in settings ? undefined : earlier.flags.join;
  const unapplied = flagText({ ...(join && { join }), ...flagsToKeep(earlier.flags, settings) });
  if (unapplied === "") return null;
  const kindOfStart = start.isTyped
    ? "A start with ETCD_* variables"
    : "A service, or a start without a terminal,";
  return `Not applied from an earlier start: ${unapplied}. ${kindOfStart} gets only its present settings. ` +
    `Add what you need to them, or delete ${startPathIn(start.config.dataDir)} to forget the rest.`;
}

/** The record that this start leaves. No value in it is ambient. */
export function recordOf(start: Start): Omit<StartRecord, "createdAtMs"> {
  const { config, earlier, isTyped } = start;
  const settings = settingsOf(start);
  const remembered = rememberedFlags(start);
  // A person may miss the warning among the lines of the log, so it is repeated until the flag is given.
  const stillLacking = isTyped ? lackingFlags(earlier?.closedBy ?? [], settings) : [];
  const hasAmbientClientUrls = isAmbient(start, ["advertise-client-urls", "listen-client-urls"]);
  const hasAmbientPeerUrls = isAmbient(start, ["initial-advertise-peer-urls", "listen-peer-urls"]);
  return {
    name: rememberedName(start),
    flags: remembered,
    // The remembered flags alone would not repeat this start.
    needsSettings: differ(remembered, flagsToRemember(settings)),
    closedBy: [...closingFlagsIn(settings), ...stillLacking],
    clientUrls: hasAmbientClientUrls ? [] : config.advertiseClientUrls,
    peerUrls: hasAmbientPeerUrls ? [] : config.advertisePeerUrls,
    isRemoved: false,
    isStray: false,
  };
}

/** Whether any of these settings comes from a variable or a configuration file. */
function isAmbient({ flags, ambient }: Start, names: readonly string[]): boolean {
  return "config-file" in ambient || names.some((name) => name in ambient && !(name in flags));
}

function rememberedName(start: Start): string | null {
  const { config, earlier, flags, isTyped } = start;
  if (isAmbient(start, ["name"])) return earlier?.name ?? null;
  // The default name of a service does not replace one that a person has given.
  const isChosen = isTyped || "name" in flags;
  return isChosen ? config.name : earlier?.name ?? config.name;
}

function rememberedFlags({ flags, ambient, earlier, isTyped }: Start): FlagValues {
  // A record of format 1 also holds ambient values. Those that are still set can be recognised, and are dropped.
  const earlierFlags = Object.entries(earlier?.flags ?? {});
  const before = Object.fromEntries(earlierFlags.filter(([name, value]) => ambient[name] !== value));
  if (!isTyped) return before;
  // A full command line of etcd's replaces all that was remembered.
  if (hasClusterFlags(flags) && !("join" in flags)) return flagsToRemember(flags);
  // --host and --join choose the URLs anew.
  const outdated = "host" in flags || "join" in flags ? URL_FLAGS : [];
  return flagsToRemember({ ...without(before, outdated), ...flags });
}

function differ(a: FlagValues, b: FlagValues): boolean {
  return Object.keys({ ...a, ...b }).some((name) => a[name] !== b[name]);
}
