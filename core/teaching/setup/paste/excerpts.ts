// Tells the members' files from excerpts, such as the lines that a guide says to change later.

import { doubt } from "../cannot_tell.ts";
import { FILE_ENTRIES_MIN } from "./file_boundaries.ts";
import { flagOfVariable, type PastedFile } from "./launch.ts";
import { matches, startOf } from "./traced.ts";

/** The start of `ETCD_NAME=db1` or of `name: db1`. */
const KEY = /^[ \t]*[\w-]+(?= ?[=:：])/gm;
/** A file with at most this share of the largest one's settings may list only what differs from it. */
const DIFFERENCES_SHARE_MAX = 0.7;

/**
 * The files without the excerpts. Two neighbours with no setting in common may be the halves of one file.
 * @param isRead a command or a unit in the paste reads such a file, and may add settings of its own.
 */
export function memberFiles(files: readonly PastedFile[], isRead: boolean): PastedFile[] {
  const largestSize = Math.max(...files.map((file) => flagsIn(file).size));
  const kept = files.filter((file) => {
    const flags = flagsIn(file);
    const isLargest = flags.size === largestSize;
    return file.doubt?.kind === "boundary" || (isRead && isLargest) || !isExcerpt(file, largestSize);
  });
  return kept.map((file, at) => {
    const second = [at, at + 1].map((index) => secondHalf(kept[index - 1], kept[index])).find(Boolean);
    return second ? { ...file, doubt: file.doubt ?? doubt("boundary", "", startOf(second.text)) } : file;
  });
}

function isExcerpt(file: PastedFile, largestSize: number): boolean {
  const flags = flagsIn(file);
  const hasUrls = [...flags].some((flag) => flag.endsWith("-urls"));
  if (flags.size < FILE_ENTRIES_MIN && !hasUrls) return true;
  if (flags.size === largestSize || (file.isAfterSeparator && flags.has("name"))) return false;
  if (flags.size < FILE_ENTRIES_MIN && !flags.has("name")) return true;
  const lacksSharedSettings = !flags.has("initial-cluster") && !flags.has("initial-cluster-token");
  return lacksSharedSettings && flags.size <= largestSize * DIFFERENCES_SHARE_MAX;
}

function secondHalf(first: PastedFile | undefined, second: PastedFile | undefined): PastedFile | undefined {
  if (first === undefined || second === undefined || second.isAfterSeparator) return undefined;
  const earlier = flagsIn(first);
  return [...flagsIn(second)].some((flag) => earlier.has(flag)) ? undefined : second;
}

function flagsIn({ text }: PastedFile): Set<string> {
  const keys = matches(text, KEY).map((key) => key.text.trim());
  return new Set(keys.map((key) => key.startsWith("ETCD_") ? flagOfVariable(key) : key));
}
