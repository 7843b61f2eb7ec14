// Stores the bundles from which `flotilla`'s commands run in a git clone. Each bundle has a folder that is named by
// its hash and never changes, so a running command can still load its parts after a rebuild.
// A manifest names a command's current bundle, and holds a stamp (size and time) of each file that went into it,
// by which the launcher notices an edit.

import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { hasPackages } from "../command/install/packages.js";
import { BUNDLES, type Manifest, manifestPath, ROOT, stampOf } from "../command/stamps.js";
import { startScript } from "./start_script.ts";

/** A process may still need the parts of a bundle that has been replaced. */
const RETENTION_MS = 24 * 60 * 60 * 1000;
/** The clock that stamps files can lag this far behind. */
const FILE_CLOCK_LAG_MS = 20;

export interface Bundle {
  /** The contents, by their paths within the bundle. */
  readonly files: ReadonlyMap<string, Uint8Array | string>;
  /** The paths of all files that it was built from. */
  readonly sources: readonly string[];
}

/**
 * The caller must have created the folder of bundles, and must hold this command's lock.
 *
 * @param name the name of the command.
 * @returns the bundle's entry file, relative to the project's root.
 */
export function storeBundle(name: string, { files, sources }: Bundle): string {
  const folder = `${BUNDLES}${name}.${hashOf(files)}/`;
  removeOldBundles(name);
  for (const [path, content] of files) replaceFile(ROOT + folder + path, content);

  const entry = `${folder}${name}.mjs`;
  const sourceStamps = sources.map((path) => [path, stampOf(path)] as const);
  // A source that was edited during the build may be in the bundle in its old version. Without a new manifest,
  // the next command builds again. A process builds one bundle, so the build began when the process did.
  const buildStartMs = performance.timeOrigin - FILE_CLOCK_LAG_MS;
  const mayBeOutdated = sourceStamps.some(([, stamp]) => stamp.changeTimeMsMax > buildStartMs);
  if (mayBeOutdated) return entry;

  const outputPaths = [...files.keys()].map((path) => folder + path);
  const outputStamps = outputPaths.map((path) => [path, stampOf(path)] as const);
  const stamps = [...sourceStamps, ...outputStamps].map(([path, stamp]) => [path, stamp.text]);
  const manifest: Manifest = { entry, stamps: Object.fromEntries(stamps) };
  // The script installs nothing, and a running command can ask for a bundle after a lockfile has changed.
  const script = hasPackages("page") ? startScript(name, manifest) : null;
  if (script !== null) {
    const path = `${BUNDLES}${name}.sh`;
    replaceFile(ROOT + path, script);
    manifest.stamps[path] = stampOf(path).text;
  }
  replaceFile(manifestPath(name), JSON.stringify(manifest));
  return entry;
}

function hashOf(files: Bundle["files"]): string {
  const hash = createHash("sha256");
  for (const [path, content] of files) hash.update(path).update(content);
  return hash.digest("hex").slice(0, 16);
}

/** Marks the bundle that is being replaced as used until now, and removes those that have long been unused. */
function removeOldBundles(name: string): void {
  const current = currentFolder(name);
  if (current !== null && existsSync(current)) Deno.utimeSync(current, new Date(), new Date());
  for (const entry of Deno.readDirSync(ROOT + BUNDLES)) {
    if (!entry.isDirectory || !entry.name.startsWith(`${name}.`)) continue;
    const folder = ROOT + BUNDLES + entry.name;
    const unusedMs = Date.now() - Number(Deno.statSync(folder).mtime);
    if (unusedMs > RETENTION_MS) Deno.removeSync(folder, { recursive: true });
  }
}

function currentFolder(name: string): string | null {
  try {
    const { entry }: Manifest = JSON.parse(Deno.readTextFileSync(manifestPath(name)));
    return ROOT + dirname(entry);
  } catch {
    return null;
  }
}

/** Replaces the file in one step, because another process may be reading it. */
function replaceFile(path: string, content: Uint8Array | string): void {
  Deno.mkdirSync(dirname(path), { recursive: true });
  const bytes = typeof content === "string" ? new TextEncoder().encode(content) : content;
  Deno.writeFileSync(`${path}.new`, bytes);
  Deno.renameSync(`${path}.new`, path);
}
