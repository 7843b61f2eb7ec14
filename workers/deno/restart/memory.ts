// Decides what a start takes from the member's record, what it leaves there, and what it must warn of.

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
  const { config: { name, dataDir }, earlier, isTyped, isCompleted } = start;
  if (earlier === null) return [];
  const settings = settingsOf(start), path = startPathIn(dataDir), warnings: string[] = [];
  const lacking = lackingFlags(earlier.closedBy, settings).map((flag) => `--${flag}`);
  if (lacking.length > 0) {
    const silencer = isTyped ? ` To leave it open and forget its remembered flags, delete ${path}.` : "";
    warnings.push(
      `${shownName(name)} starts without ${listed(lacking, "and")}, which restricted access to it before. ` +
        `To close it again, add ${
          lacking.length > 1 ? "these settings" : "that setting"
        } and restart it.${silencer}`,
    );
  }
  const join = "join" in settings ? undefined : earlier.flags.join;
  const unused = flagText({ ...(join && { join }), ...flagsToKeep(earlier.flags, settings) });
  if (!isCompleted && unused !== "") {
    const why = isTyped ? "A start with ETCD_* variables" : "A service, or a start without a terminal,";
    warnings.push(
      `Not applied from an earlier start: ${unused}. ${why} gets only its present settings. ` +
        `Add what you need to them, or delete ${path} to forget the rest.`,
    );
  }
  return warnings.map(singleLine);
}

/** No value in it comes from the environment or from a configuration file. */
export function recordOf(start: Start): Omit<StartRecord, "createdAtMs"> {
  const { config, earlier, flags, ambient, isTyped } = start, settings = settingsOf(start);
  const isAmbient = (...names: string[]) =>
    "config-file" in ambient || names.some((name) => name in ambient && !(name in flags));
  const remembered = flagsAfter(start), lasting = flagsToRemember(settings);
  const isNamed = !isAmbient("name") && (isTyped || "name" in flags);
  const usualName = isAmbient("name") ? null : config.name;
  // A person may miss the warning among the lines of the log, so it is repeated until the flag is given.
  const stillLacking = isTyped ? lackingFlags(earlier?.closedBy ?? [], settings) : [];
  return {
    name: isNamed ? config.name : earlier?.name ?? usualName,
    flags: remembered,
    needsSettings: Object.keys({ ...lasting, ...remembered }).some((name) =>
      lasting[name] !== remembered[name]
    ),
    closedBy: [...closingFlagsIn(settings), ...stillLacking],
    clientUrls: isAmbient("advertise-client-urls", "listen-client-urls") ? [] : config.advertiseClientUrls,
    peerUrls: isAmbient("initial-advertise-peer-urls", "listen-peer-urls") ? [] : config.advertisePeerUrls,
    isRemoved: false,
    isStray: false,
  };
}

function flagsAfter({ flags, ambient, earlier, isTyped }: Start): FlagValues {
  // Format 1 also holds values from the environment. These are the ones that can be recognised.
  const before = Object.fromEntries(
    Object.entries(earlier?.flags ?? {}).filter(([name, value]) => ambient[name] !== value),
  );
  if (!isTyped) return before;
  if (hasClusterFlags(flags) && !("join" in flags)) return flagsToRemember(flags);
  return flagsToRemember({
    ...without(before, "host" in flags || "join" in flags ? URL_FLAGS : []),
    ...flags,
  });
}
