// @ts-check
// Keeps the build's scripts out of the packed package.json. The package is built already, but npm would still warn of
// `prepare`, and advise a setting (`allow-scripts`) under which it cannot pack a Git URL.
// npm packs the file that is on the disk, so it is changed after the build, and restored by `postpack`.

import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { pathOf } from "../command/project.js";

const MANIFEST = pathOf("package.json");
const ORIGINAL = pathOf(".cache/package.json.original");

export function stripManifest() {
  const original = readFileSync(MANIFEST, "utf8");
  mkdirSync(pathOf(".cache"), { recursive: true });
  writeFileSync(ORIGINAL, original);
  writeFileSync(MANIFEST, packedManifest(original));
}

/** A copy from an interrupted `npm pack` must not replace a later package.json. */
export function restoreManifest() {
  if (!existsSync(ORIGINAL)) return;
  const isItsOriginal = packedManifest(readFileSync(ORIGINAL, "utf8")) === readFileSync(MANIFEST, "utf8");
  if (isItsOriginal) renameSync(ORIGINAL, MANIFEST);
}

/** @param {string} text of package.json */
export function packedManifest(text) {
  const manifest = JSON.parse(text);
  delete manifest.scripts.prepare;
  delete manifest.scripts.postpack;
  return `${JSON.stringify(manifest, null, 2)}\n`;
}
