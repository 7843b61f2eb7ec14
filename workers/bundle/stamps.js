// @ts-check
// Checks whether a cached bundle is up to date. A "stamp" is a source file's size and modification time. The
// launcher runs this under Node.

import { readFileSync, statSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** The project's folder. */
export const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/**
 * @typedef {Record<string, string>} Stamps keyed by path, relative to the project
 * @typedef {{ readonly entry: string, readonly stamps: Stamps }} Manifest `entry` is the file to start
 */

/**
 * The folder of a command's bundles, within the project.
 *
 * @param {string} name
 */
export function folderOf(name) {
  return `node_modules/.cache/flotilla/${name}/`;
}

/**
 * @param {string} name
 * @returns {string | null} the file of the last bundle, within the project; null when it is out of date
 */
export function bundleUpToDate(name) {
  try {
    /** @type {Manifest} */
    const { entry, stamps } = JSON.parse(readFileSync(`${ROOT}${folderOf(name)}last.json`, "utf8"));
    return Object.entries(stamps).every(([path, stamp]) => stampOf(path) === stamp) ? entry : null;
  } catch {
    // There is no bundle yet, or a file is gone.
    return null;
  }
}

/** @param {string} path */
export function stampOf(path) {
  const { size, mtimeNs } = statSync(ROOT + path, { bigint: true });
  // Node and Deno agree on whole milliseconds only if both round down.
  return `${size} ${mtimeNs / 1_000_000n}`;
}

/**
 * @param {string} name
 * @param {Manifest} manifest
 */
export function saveManifest(name, manifest) {
  writeFileSync(`${ROOT}${folderOf(name)}last.json`, JSON.stringify(manifest));
}
