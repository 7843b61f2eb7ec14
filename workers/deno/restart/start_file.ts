// Remembers how a member was started, in member/start.json, so that a short command resumes it.

import { parsedJson } from "#core/base/json.ts";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import { FORMER_RELEASE_FLAG } from "#core/etcd/flags/flag_reader.ts";
import { closingFlagsIn } from "#core/etcd/join/closing_flags.ts";
import { type FlagValues, without, withoutSecrets } from "#core/etcd/join/remembered.ts";
import { exists, syncFile } from "../disk/files.ts";

/**
 * Format 1 also holds flags from the environment, and lacks `needsSettings` and `closedBy`. Formats 1 and 2 lack
 * `listensEverywhere`.
 */
const FORMAT = 3;
const RECORD_BYTES_MAX = 256 * 1024;

export interface StartRecord {
  /** Null if only the environment or a configuration file has named it. */
  readonly name: string | null;
  /** What a person has typed. */
  readonly flags: FlagValues;
  /** Its last start had other settings than `flags`, so no short command repeats that start. */
  readonly needsSettings: boolean;
  /** The names of the flags that restricted access to it, wherever they came from. */
  readonly closedBy: readonly string[];
  /** Either list is empty if the environment or a configuration file gave it. */
  readonly clientUrls: readonly string[];
  readonly peerUrls: readonly string[];
  /** It listened on every network. It matters only for a member with a name, which always did before format 3. */
  readonly listensEverywhere: boolean;
  /** It has learnt of its removal, so it cannot be resumed. */
  readonly isRemoved: boolean;
  /** Its latest diagnosis found that its cluster had taken the address of an older one. */
  readonly isStray: boolean;
  /** Of the data directory. Unlike the file system's time, this survives a copy. */
  readonly createdAtMs?: number;
}

export const startPathIn = (dataDir: string) => `${dataDir}/member/start.json`;

/** Null if the member has none: release 0.5.0 wrote none, and 0.6.0 not for every member. */
export function readStart(dataDir: string): StartRecord | Refusal | null {
  const path = startPathIn(dataDir), remedy = "delete that file, and give the member's flags again";
  try {
    if (!exists(path)) return null;
    const { size, isFile } = Deno.statSync(path);
    return (isFile && size <= RECORD_BYTES_MAX ? parseStart(Deno.readTextFileSync(path)) : null) ??
      refusal(`${path} is damaged or from a newer Flotilla`, remedy);
  } catch (error) {
    return refusal(`cannot read ${path}: ${errorText(error)}`, remedy);
  }
}

export function parseStart(json: string): StartRecord | null {
  const stored = Object(parsedJson(json));
  const { format, name, flags, clientUrls, peerUrls, isRemoved, isStray, createdAtMs } = stored;
  if (![1, 2, FORMAT].includes(format)) return null;
  if (typeof flags !== "object" || flags === null || Array.isArray(flags)) return null;
  if (!areTexts(Object.values(flags))) return null;
  const { needsSettings, closedBy } = format === 1
    ? { needsSettings: false, closedBy: closingFlagsIn(flags) }
    : stored;
  if (![clientUrls, peerUrls, closedBy].every(areTexts)) return null;
  if (typeof name !== "string" && (name !== null || format === 1)) return null;
  const listensEverywhere = format < 3 || stored.listensEverywhere;
  if ([needsSettings, listensEverywhere, isRemoved, isStray].some((one) => typeof one !== "boolean")) {
    return null;
  }
  const created = Number.isSafeInteger(createdAtMs) && { createdAtMs };
  return {
    name,
    // The release that this flag chose is in the release file too.
    flags: without(withoutSecrets(flags), [FORMER_RELEASE_FLAG]),
    needsSettings,
    closedBy,
    clientUrls,
    peerUrls,
    listensEverywhere,
    isRemoved,
    isStray,
    ...created,
  };
}

function areTexts(list: unknown): boolean {
  return Array.isArray(list) && list.every((one) => typeof one === "string");
}

/** Null unless the member has a record that can be read. */
export function recordIn(dataDir: string): StartRecord | null {
  const record = readStart(dataDir);
  return record !== null && "name" in record ? record : null;
}

/** The present, if the member has no data yet. */
export function creationTimeOf(dataDir: string): number {
  const stored = recordIn(dataDir)?.createdAtMs;
  if (stored !== undefined) return stored;
  try {
    const { birthtime, mtime } = Deno.statSync(`${dataDir}/member`);
    return birthtime?.getTime() || mtime?.getTime() || Date.now();
  } catch {
    return Date.now();
  }
}

/** @returns a warning if it fails, as it may on a full disk. */
export function writeStart(dataDir: string, record: StartRecord): string | null {
  const path = startPathIn(dataDir), json = JSON.stringify({ format: FORMAT, ...record }, null, 2);
  try {
    if (holdsText(path, `${json}\n`)) return null;
    Deno.writeTextFileSync(`${path}.tmp`, `${json}\n`, { mode: 0o600 });
    syncFile(`${path}.tmp`);
    Deno.renameSync(`${path}.tmp`, path);
    return null;
  } catch (error) {
    return `cannot write ${path}: ${errorText(error)}; give all of this member's flags at its next start`;
  }
}

function holdsText(path: string, text: string): boolean {
  return exists(path) && Deno.statSync(path).size <= RECORD_BYTES_MAX && Deno.readTextFileSync(path) === text;
}

export function markStart(dataDir: string, marks: Partial<Pick<StartRecord, "isRemoved" | "isStray">>): void {
  const record = recordIn(dataDir);
  // Without the mark, the hints are only less exact.
  if (record !== null) writeStart(dataDir, { ...record, ...marks });
}
