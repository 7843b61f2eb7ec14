// @ts-check
// One version of the built site, held in memory. A server keeps the version that it started with, so a build,
// an upgrade or `rm -r dist` cannot take a script from a tab that is open.

import { Buffer } from "node:buffer";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * The contents of the files, by their paths in a URL, such as "/index.html".
 *
 * @typedef {ReadonlyMap<string, Buffer>} Site
 */

/**
 * @param {string} folder
 * @returns {Site}
 */
export function readSite(folder) {
  return new Map(filesIn(folder, "/"));
}

/**
 * Symbolic links are left out, because they could lead out of the folder. So is `.git`, which a build leaves in
 * place for those who publish dist/ as a branch.
 *
 * @param {string} folder
 * @param {string} path the folder's path in a URL
 * @returns {[path: string, content: Buffer][]}
 */
function filesIn(folder, path) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.name === ".git") return [];
    const file = join(folder, entry.name);
    if (entry.isDirectory()) return filesIn(file, `${path}${entry.name}/`);
    return entry.isFile() ? [[path + entry.name, readFileSync(file)]] : [];
  });
}

/**
 * @param {string} folder
 * @param {Site} site
 */
export function writeSite(folder, site) {
  for (const [path, content] of site) {
    const file = join(folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
}

/**
 * The site as one line of text, in which a build hands it to the command that asked for it.
 *
 * @param {Site} site
 */
export function encodeSite(site) {
  return JSON.stringify([...site].map(([path, content]) => [path, content.toString("base64")]));
}

/**
 * @param {string} line from `encodeSite`
 * @returns {Site}
 */
export function decodeSite(line) {
  /** @type {[path: string, base64: string][]} */
  const files = JSON.parse(line);
  return new Map(files.map(([path, base64]) => [path, Buffer.from(base64, "base64")]));
}
