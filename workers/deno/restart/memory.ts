// A member remembers the flags that were typed for it, in `member/start.json`. This decides what a start writes
// to that record, and what it must warn of. "Ambient" settings come from ETCD_* variables or a configuration file,
// and are never remembered.

import { singleLine } from "#core/base/plain_text.ts";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import { isWildcardHost } from "#core/etcd/flags/urls.ts";
import { closingFlagsIn, lackingFlags } from "#core/etcd/join/closing_flags.ts";
import {
  addressFlagsIn,
  flagsToKeep,
  flagsToRemember,
  flagText,
  type FlagValues,
  hasClusterFlags,
  type Origin,
  without,
} from "#core/etcd/join/remembered.ts";
import { URL_FLAGS } from "#core/etcd/join/shorthand.ts";
import { listed } from "#core/base/language.ts";
import { shownName } from "#core/etcd/story.ts";
import { recordIn, startPathIn, type StartRecord } from "./start_file.ts";

/**
 * One start of a member. From `Origin` it has `ambient`, `isTyped` (a person ran the command, and not a service
 * manager) and `usesMemory` (remembered flags may be added to the command).
 */
export interface Start extends Origin {
  /** The flags of the command line, with the remembered ones that complete it. */
  readonly flags: FlagValues;
  readonly config: MemberConfig;
  /** The record of the previous start. Null if the member has none that can be read. */
  readonly earlier: StartRecord | null;
}

/** All settings that are in effect, wherever they come from. */
export function settingsOf({ flags, ambient }: Pick<Start, "flags" | "ambient">): FlagValues {
  // As in etcd, a configuration file replaces the command line.
  return ambient["config-file"] ? ambient : { ...ambient, ...flags };
}

/** The flags that repeat a start which used no memory. Typed on a terminal, they bring back no old address. */
export function wholeSettings(start: Pick<Start, "flags" | "ambient">, config: MemberConfig): FlagValues {
  const settings = settingsOf(start);
  // --join may have chosen the name.
  if ("join" in start.flags) return { ...settings, name: config.name };
  const unapplied = flagsToKeep(recordIn(config.dataDir)?.flags ?? {}, settings);
  const hasAddress = "host" in unapplied || Object.keys(addressFlagsIn(unapplied)).length > 0;
  if (hasClusterFlags(settings) || !hasAddress) return settings;
  // A command with URL flags is not completed from memory.
  return {
    ...settings,
    "listen-client-urls": config.listenClientUrls.map(({ url }) => url).join(),
    "advertise-client-urls": config.advertiseClientUrls.join(),
  };
}

export function startWarnings(start: Start): string[] {
  if (start.earlier === null) return [];
  const warnings = [
    lostRestrictionWarning(start, start.earlier),
    unappliedFlagsWarning(start, start.earlier),
  ];
  return warnings.filter((warning) => warning !== null).map(singleLine);
}

/** Warns that a flag which restricted access before, such as --client-cert-auth, is now missing. */
function lostRestrictionWarning(start: Start, earlier: StartRecord): string | null {
  const { name, dataDir } = start.config;
  const lacking = lackingFlags(earlier.closedBy, settingsOf(start)).map((flag) => `--${flag}`);
  if (lacking.length === 0) return null;
  const them = lacking.length > 1 ? "these settings" : "that setting";
  const flagList = listed(lacking, "and");
  const warning = `${shownName(name)} starts without ${flagList}, which restricted access to it before. ` +
    `To close it again, add ${them} and restart it.`;
  if (!start.isTyped) return warning;
  return `${warning} To leave it open and forget its remembered flags, delete ${startPathIn(dataDir)}.`;
}

/** Lists the remembered flags that this start does not get. */
function unappliedFlagsWarning(start: Start, earlier: StartRecord): string | null {
  if (start.usesMemory) return null;
  const settings = settingsOf(start);
  // `flagsToKeep` always leaves out --join, which the warning has to name too.
  const join = "join" in settings ? undefined : earlier.flags.join;
  const otherFlags = flagsToKeep(earlier.flags, settings);
  const unapplied = flagText(join ? { join, ...otherFlags } : otherFlags);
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
  // A person may miss the warning about a lost restriction among the lines of the log. So the flag stays in
  // `closedBy`, and the warning is repeated until the flag is given.
  const stillLacking = isTyped ? lackingFlags(earlier?.closedBy ?? [], settings) : [];
  const hasAmbientClientUrls = isAmbient(start, ["advertise-client-urls", "listen-client-urls"]);
  const hasAmbientPeerUrls = isAmbient(start, ["initial-advertise-peer-urls", "listen-peer-urls"]);
  return {
    name: rememberedName(start),
    flags: remembered,
    // True if the remembered flags alone would not repeat this start.
    needsSettings: differ(remembered, flagsToRemember(settings)),
    closedBy: [...closingFlagsIn(settings), ...stillLacking],
    clientUrls: hasAmbientClientUrls ? [] : config.advertiseClientUrls,
    peerUrls: hasAmbientPeerUrls ? [] : config.advertisePeerUrls,
    listensEverywhere: isTyped ? hasUnaskedWildcard(start) : earlier?.listensEverywhere ?? false,
    isRemoved: false,
    isStray: false,
  };
}

/** Whether the member listens on every network, although no setting says so. */
function hasUnaskedWildcard(start: Start): boolean {
  const { listenClientUrls, listenPeerUrls } = start.config, settings = settingsOf(start);
  return Object.entries({ "listen-client-urls": listenClientUrls, "listen-peer-urls": listenPeerUrls })
    .some(([flag, urls]) => !(flag in settings) && urls.some(({ host }) => isWildcardHost(host)));
}

/** Whether any of these settings comes from a variable or a configuration file. */
function isAmbient({ flags, ambient }: Start, names: readonly string[]): boolean {
  if ("config-file" in ambient) return true;
  return names.some((name) => name in ambient && !(name in flags));
}

function rememberedName(start: Start): string | null {
  const { config, earlier, flags, isTyped } = start;
  if (isAmbient(start, ["name"])) return earlier?.name ?? null;
  // The default name of a service does not replace one that a person has given.
  const isChosen = isTyped || "name" in flags;
  if (isChosen) return config.name;
  return earlier?.name ?? config.name;
}

function rememberedFlags({ flags, ambient, earlier, isTyped }: Start): FlagValues {
  // A record of format 1 also holds ambient values. Those that are still set can be recognised, and are dropped.
  const earlierEntries = Object.entries(earlier?.flags ?? {});
  const typedBefore = Object.fromEntries(earlierEntries.filter(([name, value]) => ambient[name] !== value));
  if (!isTyped) return typedBefore;
  // A full etcd command line replaces all that was remembered.
  const isFullCommand = hasClusterFlags(flags) && !("join" in flags);
  if (isFullCommand) return flagsToRemember(flags);
  const replacedByHost = "host" in flags ? URL_FLAGS : [];
  const outdated = "join" in flags ? Object.keys(addressFlagsIn(typedBefore)) : replacedByHost;
  return flagsToRemember({ ...without(typedBefore, outdated), ...flags });
}

function differ(a: FlagValues, b: FlagValues): boolean {
  return Object.keys({ ...a, ...b }).some((name) => a[name] !== b[name]);
}
