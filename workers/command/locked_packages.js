// @ts-check
// What deno.lock requires on a platform, and whether node_modules has it. The files themselves are compared,
// since `deno task`, another system or an interruption would leave a stamp out of date.

import { existsSync, readFileSync } from "node:fs";
import process from "node:process";
import { pathOf } from "./project.js";

/**
 * @typedef {object} LockEntry
 * @property {string} integrity
 * @property {string[]} [dependencies]
 * @property {string[]} [optionalDependencies]
 * @property {string[]} [os]
 * @property {string[]} [cpu]
 */

/**
 * @typedef {object} LockedPackage
 * @property {string} name
 * @property {string} version
 * @property {string} integrity
 * @property {string} folder where Deno installs it, from the root of the clone
 * @property {LockedPackage[]} dependencies
 */

/**
 * @typedef {object} LockedTree
 * @property {readonly LockedPackage[]} direct
 * @property {readonly LockedPackage[]} all
 * @property {object} lockfile deno.lock with only these packages, because Deno installs all that it lists
 */

/**
 * @param {{ hasTestTools: boolean, cpus: readonly string[] }} target
 * @returns {LockedTree | null} null if deno.lock lacks a package, as after an edit of package.json
 */
export function lockedTree({ hasTestTools, cpus }) {
  const { version, specifiers = {}, npm = {} } = readLockfile();
  // A dependency is "name" if the lockfile has one version of it, and "name@version_peers" otherwise.
  const idByName = new Map(Object.keys(npm).map((id) => [splitId(id).name, id]));
  const idOf = (/** @type {string} */ dependency) => idByName.get(dependency) ?? dependency;
  const fits = (/** @type {string} */ id) => {
    const { os = [process.platform], cpu = cpus } = npm[id] ?? {};
    return os.includes(process.platform) && cpu.some((one) => cpus.includes(one));
  };
  /** @type {Map<string, LockedPackage>} */
  const found = new Map();
  /** @type {(id: string) => LockedPackage} */
  const visit = (id) => {
    const known = found.get(id), entry = npm[id];
    if (known !== undefined) return known;
    if (entry === undefined) {
      throw new Error(`deno.lock lacks ${id}; restore it with \`git checkout deno.lock\``);
    }
    const { name, version } = splitId(id), folder = `node_modules/.deno/${name.replace("/", "+")}@${version}`;
    /** @type {LockedPackage} */
    const one = { name, version, integrity: entry.integrity, folder, dependencies: [] };
    found.set(id, one);
    const { dependencies = [], optionalDependencies = [] } = entry;
    one.dependencies = [...dependencies.map(idOf), ...optionalDependencies.map(idOf).filter(fits)].map(visit);
    return one;
  };
  const wanted = [
    ...Object.entries(readJson("package.json").devDependencies).map(([name, range]) =>
      `npm:${name}@${range}`
    ),
    ...(hasTestTools ? Object.values(testTools()) : []),
  ];
  if (!wanted.every((specifier) => specifier in specifiers)) return null;
  const direct = wanted.map((one) => visit(`${splitId(one.slice("npm:".length)).name}@${specifiers[one]}`));
  const entries = [...found.keys()].map((id) => {
    const optionalDependencies = npm[id]?.optionalDependencies?.filter((one) => found.has(idOf(one)));
    return [id, { ...npm[id], optionalDependencies }];
  });
  const lockfile = {
    version,
    specifiers: Object.fromEntries(wanted.map((one) => [one, specifiers[one]])),
    npm: Object.fromEntries(entries),
  };
  return { direct, all: [...found.values()], lockfile };
}

/** @param {LockedTree | null} tree */
export function isInstalled(tree) {
  return tree !== null && areLinked(tree.direct, "node_modules") &&
    tree.all.every((one) => isUnpacked(one) && areLinked(one.dependencies, `${one.folder}/node_modules`));
}

/**
 * Deno writes `.initialized` after a package's last file.
 *
 * @param {LockedPackage} one
 */
export function isUnpacked({ folder, name }) {
  return [".initialized", `node_modules/${name}/package.json`].every((file) =>
    existsSync(pathOf(`${folder}/${file}`))
  );
}

export function hasAnyTestTool() {
  return Object.keys(testTools()).some((name) => existsSync(pathOf(`node_modules/${name}`)));
}

/**
 * Empty if the file is missing or damaged, which Deno then repairs or explains.
 *
 * @returns {{ version?: string, specifiers?: Record<string, string>, npm?: Record<string, LockEntry> }}
 */
function readLockfile() {
  try {
    return readJson("deno.lock");
  } catch {
    return {};
  }
}

/** @returns {Record<string, string>} such as "npm:name@1.2.3", by name */
function testTools() {
  return readJson("deno.json").imports;
}

/**
 * @param {readonly LockedPackage[]} packages
 * @param {string} folder
 */
function areLinked(packages, folder) {
  try {
    return packages.every(({ name, version }) =>
      readJson(`${folder}/${name}/package.json`).version === version
    );
  } catch {
    return false;
  }
}

/** @param {string} id "name@version", followed by "_peer@version" for each peer */
function splitId(id) {
  const [, name = "", version = ""] = /^(@?[^@]+)@([^_]+)/.exec(id) ?? [];
  return { name, version };
}

/** @param {string} path */
function readJson(path) {
  return JSON.parse(readFileSync(pathOf(path), "utf8"));
}
