// @ts-check
// Checks whether a command's bundle is up to date. The launcher runs this under Node.

import { readFileSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";

/** The project's folder. */
export const ROOT = fileURLToPath(new URL("../../", import.meta.url));
/** Bundles lie two folders deep, like the sources that locate the project's files. */
export const BUNDLES = ".cache/";

/**
 * @typedef {object} Manifest
 * @property {string} entry the file to start
 * @property {Record<string, string>} stamps of the bundle's files and of all that made them, by their paths
 */

/** @param {string} name */
export function manifestPath(name) {
  return `${ROOT}${BUNDLES}${name}.json`;
}

/**
 * @param {string} name
 * @returns {string | null} the file of the last bundle, within the project; null when it is out of date
 */
export function bundleUpToDate(name) {
  try {
    /** @type {Manifest} */
    const { entry, stamps } = JSON.parse(readFileSync(manifestPath(name), "utf8"));
    return Object.entries(stamps).every(([path, stamp]) => stampOf(path).text === stamp) ? entry : null;
  } catch {
    // There is no bundle yet, or a file is gone.
    return null;
  }
}

/**
 * Tells one version of a file from the next. `mv`, `cp -p` and `tar` can keep its size and modification time,
 * but no program can set its change time.
 *
 * @param {string} path within the project
 */
export function stampOf(path) {
  const { size, mtimeNs, ctimeNs } = statSync(resolve(ROOT, path), { bigint: true });
  // Node and Deno agree only if both round down. Deno reports the change time in whole seconds.
  const modifiedMs = mtimeNs / 1_000_000n;
  const changedSecond = Number(ctimeNs / 1_000_000_000n);
  // `changeTimeMsMax` is the latest time at which the file can have changed.
  return { text: `${size} ${modifiedMs} ${changedSecond}`, changeTimeMsMax: (changedSecond + 1) * 1000 };
}
