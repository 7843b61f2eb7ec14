// @ts-check
// Checks whether the site in dist/ is up to date. Its build also reads files that nothing imports, such as a new
// lesson, so whole folders are stamped.

import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { readSite } from "./site_files.js";
import { manifestPath, ROOT, stampOf } from "../stamps.js";

/** All that the page may import (tests/boundaries_test.ts), and what builds it. */
const SOURCES = [
  ...["core", "web", "lessons", "extras", "workers/browser", "workers/jobs", "workers/share"],
  ...["workers/build", "vite.config.ts", "tsconfig.json", "package.json", "package-lock.json"],
];
/** The extras' commands and tests, READMEs, and what editors leave, such as `.main.ts.swp` or `main.ts~`. */
const IGNORED = /^extras\/\w+\/(tools|tests)$|\/README\.md$|\/\.DS_Store$|\.sw[a-p]$|[~#]$/;
const MANIFEST = manifestPath("site");

export function siteUpToDate() {
  return validManifest() !== null;
}

/** @returns {import("./site_files.js").Site | null} null unless dist/ was up to date throughout the reading */
export function readUpToDateSite() {
  const manifest = validManifest();
  if (manifest === null) return null;
  try {
    const site = readSite(`${ROOT}dist`);
    return validManifest() === manifest ? site : null;
  } catch {
    // A build has begun to empty the folder.
    return null;
  }
}

/**
 * The sources are stamped first, so that an edit during the build outdates its result.
 *
 * @returns {() => void} records the build, once it is in dist/
 */
export function beginSiteBuild() {
  const sourceStamps = SOURCES.flatMap(stampsIn);
  return () => writeFileSync(MANIFEST, manifestWith(sourceStamps));
}

/** The last build's manifest, if it still describes the sources and dist/. */
function validManifest() {
  try {
    const manifest = readFileSync(MANIFEST, "utf8");
    return manifest === manifestWith(SOURCES.flatMap(stampsIn)) ? manifest : null;
  } catch {
    // There is no build yet, or a file has just been removed.
    return null;
  }
}

/** @param {readonly string[]} sourceStamps */
function manifestWith(sourceStamps) {
  return JSON.stringify([...sourceStamps, ...stampsIn("dist")]);
}

/**
 * @param {string} path of a file or a folder
 * @returns {string[]}
 */
function stampsIn(path) {
  const stats = IGNORED.test(path) ? undefined : statSync(ROOT + path, { throwIfNoEntry: false });
  if (stats === undefined) return [];
  if (!stats.isDirectory()) return [`${path} ${stampOf(path).text}`];
  return readdirSync(ROOT + path).sort().flatMap((name) => stampsIn(`${path}/${name}`));
}
