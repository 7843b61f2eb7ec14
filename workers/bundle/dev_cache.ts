// Keeps a result of the development server on disk until one of its sources changes. Releases never use it.

import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import process from "node:process";
import { stampOf, type Stamps } from "./stamps.js";

/** The packages' versions, and the layout of a cache file. */
const COMMON_SOURCES = ["deno.lock", "workers/bundle/dev_cache.ts"];

export interface Cached<Value> {
  readonly value: Value;
  readonly stamps: Stamps;
}

/**
 * @param make calls `dependOn` for each source before it reads that, with the path within the project. A
 *   folder counts as changed when it gains or loses an entry.
 */
export async function cachedIn<Value>(
  file: string,
  make: (dependOn: (path: string) => void) => Promise<Value>,
): Promise<Cached<Value>> {
  try {
    const cached: Cached<Value> = JSON.parse(readFileSync(file, "utf8"));
    if (Object.entries(cached.stamps).every(([path, stamp]) => stampOf(path) === stamp)) return cached;
  } catch {
    // There is no result yet, or a source is gone.
  }
  const stamps: Stamps = {}, dependOn = (path: string) => void (stamps[path] = stampOf(path));
  COMMON_SOURCES.forEach(dependOn);
  const made = { value: await make(dependOn), stamps };
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(`${file}.${process.pid}`, JSON.stringify(made));
    renameSync(`${file}.${process.pid}`, file);
  } catch {
    // A read-only clone does the work at every start.
  }
  return made;
}
