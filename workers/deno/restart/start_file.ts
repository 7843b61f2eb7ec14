// Remembers how a member was started, in member/start.json, so that a short command resumes it.

import { parsedJson } from "#core/base/json.ts";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import { exists, syncFile } from "../disk/files.ts";

const FORMAT = 1;
const RECORD_BYTES_MAX = 256 * 1024;

export interface StartRecord {
  readonly name: string;
  /** By name, without the dashes. */
  readonly flags: Readonly<Record<string, string>>;
  readonly clientUrls: readonly string[];
  readonly peerUrls: readonly string[];
  /** It has learnt of its removal, so it cannot be resumed. */
  readonly isRemoved: boolean;
  /** In its last run, it found that its cluster had taken the address of an older one. */
  readonly isStray: boolean;
  /** Of the data directory. Unlike the file system's time, this survives a copy. */
  readonly createdAtMs?: number;
}

const pathIn = (dataDir: string) => `${dataDir}/member/start.json`;

/** Null if the member has none: release 0.5.0 wrote none, and neither does a script that lists the members. */
export function readStart(dataDir: string): StartRecord | Refusal | null {
  const path = pathIn(dataDir), remedy = "delete that file, and give the member's flags again";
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
  const { format, name, flags, clientUrls, peerUrls, isRemoved, isStray, createdAtMs } = Object(
    parsedJson(json),
  );
  if (format !== FORMAT || !Array.isArray(clientUrls) || !Array.isArray(peerUrls)) return null;
  if (typeof flags !== "object" || flags === null || Array.isArray(flags)) return null;
  const texts = [name, ...clientUrls, ...peerUrls, ...Object.values(flags)];
  if (texts.some((one) => typeof one !== "string")) return null;
  if (typeof isRemoved !== "boolean" || typeof isStray !== "boolean") return null;
  const created = Number.isSafeInteger(createdAtMs) && { createdAtMs };
  return { name, flags, clientUrls, peerUrls, isRemoved, isStray, ...created };
}

/** The present, if the member has no data yet. */
export function creationTimeOf(dataDir: string): number {
  const record = readStart(dataDir);
  if (record !== null && "name" in record && record.createdAtMs !== undefined) return record.createdAtMs;
  try {
    const { birthtime, mtime } = Deno.statSync(`${dataDir}/member`);
    return birthtime?.getTime() || mtime?.getTime() || Date.now();
  } catch {
    return Date.now();
  }
}

/** @returns a warning if it fails, as it may on a full disk. */
export function writeStart(dataDir: string, record: StartRecord): string | null {
  if (JSON.stringify(readStart(dataDir)) === JSON.stringify(record)) return null;
  const path = pathIn(dataDir), json = JSON.stringify({ format: FORMAT, ...record }, null, 2);
  try {
    Deno.writeTextFileSync(`${path}.tmp`, `${json}\n`, { mode: 0o600 });
    syncFile(`${path}.tmp`);
    Deno.renameSync(`${path}.tmp`, path);
    return null;
  } catch (error) {
    return `cannot write ${path}: ${errorText(error)}; give all of this member's flags at its next start`;
  }
}

export function markStart(dataDir: string, mark: "isRemoved" | "isStray"): void {
  const record = readStart(dataDir);
  // Without the mark, the hints are only less exact.
  if (record !== null && "name" in record) writeStart(dataDir, { ...record, [mark]: true });
}
