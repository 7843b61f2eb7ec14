// @ts-check
// Downloads packages with the user's npm, into a temporary project. Nothing else in a first run uses the
// network, so every registry, proxy, CA and login that npm knows applies, and Flotilla reads none of them.

import { spawnSync } from "node:child_process";
import {
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { basename, join } from "node:path";
import process from "node:process";
import { pathOf } from "./project.js";

/** In the clone, so that a download moves to its place by a rename. */
const PARENT = "node_modules/.runtime";
const PREFIX = "download-";
/** An older project belongs to a run that was interrupted. */
const ABANDONED_MS = 24 * 3_600_000;
/** By default, npm retries in silence for 70 seconds. The other flags override settings that change the result. */
const FLAGS = "--fetch-retries=1 --fetch-retry-mintimeout=1000 --ignore-scripts --bin-links=false " +
  "--global=false --location=project --install-strategy=hoisted --dry-run=false --package-lock-only=false " +
  "--no-audit --no-fund --no-update-notifier --no-color --json=false --loglevel=http";

/** @typedef {{ name: string, version: string, integrity?: string }} Wanted */

export class NpmDownload {
  #wanted;

  /** @param {readonly Wanted[]} wanted without their dependencies */
  constructor(wanted) {
    this.#wanted = wanted;
    mkdirSync(pathOf(PARENT), { recursive: true });
    removeAbandoned();
    this.folder = mkdtempSync(pathOf(`${PARENT}/${PREFIX}`));
  }

  /**
   * Writes the project, and returns the arguments of `spawn` that install it.
   *
   * @param {{ isCached: boolean }} options whether npm keeps a copy in its own cache
   * @returns {[string, { shell: true, cwd: string, env: Record<string, string | undefined> }]}
   */
  prepare({ isCached }) {
    // Aliases let two versions of a package lie side by side. The lockfile has no URLs, so npm chooses them.
    const dependencies = Object.fromEntries(
      this.#wanted.map(({ name, version }, at) => [`p${at}`, `npm:${name}@${version}`]),
    );
    const locked = this.#wanted.map(({ name, version, integrity }, at) => [
      `node_modules/p${at}`,
      { name, version, integrity },
    ]);
    const packages = { "": { dependencies }, ...Object.fromEntries(locked) };
    writeFileSync(join(this.folder, "package.json"), JSON.stringify({ dependencies }));
    writeFileSync(join(this.folder, "package-lock.json"), JSON.stringify({ lockfileVersion: 3, packages }));
    linkProjectSettings(this.folder);
    const prefix = `${PARENT}/${basename(this.folder)}`;
    return [
      `npm ci --prefix ${prefix} ${isCached ? "" : `--cache ${prefix}/cache`} ${FLAGS}`,
      // Relative paths in npm's settings start at the clone.
      { shell: true, cwd: pathOf(""), env: environment() },
    ];
  }

  /** @param {Wanted} one */
  pathOf(one) {
    return join(this.folder, "node_modules", `p${this.#wanted.indexOf(one)}`);
  }

  remove() {
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/**
 * Repeats only npm's error code, because its other lines can hold a URL with a password.
 *
 * @param {string} what
 * @param {string} stderr npm's
 */
export function downloadError(what, stderr) {
  const code = /^npm (?:error|ERR!) code (\w+)/m.exec(stderr)?.[1] ?? "no error code";
  return new Error(`npm could not download ${what} (${code}); ${adviceFor(code)}`);
}

/** @param {string} code */
function adviceFor(code) {
  if (/CERT|SIGNATURE/.test(code)) return "name your network's CA with `npm config set cafile FILE`";
  if (/^E40[137]$|AUTH/.test(code)) return "npm's registry or proxy refused it, so check your login";
  if (/^E404$|^ETARGET$/.test(code)) return "npm's registry lacks a package or a version";
  if (code === "EINTEGRITY") return "a download differs from its checksum, so check npm's registry and proxy";
  if (/^(ENOSPC|EACCES|EPERM|EROFS)$/.test(code)) return "it cannot write to the clone or to its cache";
  return "the first run needs the network, and uses npm's registry and proxy; `npm ping` tests them";
}

/**
 * A link, because the file can hold credentials.
 *
 * @param {string} folder
 */
function linkProjectSettings(folder) {
  const settings = pathOf(".npmrc");
  if (!existsSync(settings)) return;
  // On Windows, a symbolic link to a file needs a privilege.
  (process.platform === "win32" ? linkSync : symlinkSync)(settings, join(folder, ".npmrc"));
}

function environment() {
  const env = { ...process.env };
  if (env.DENO_CERT) env.NODE_EXTRA_CA_CERTS ??= env.DENO_CERT;
  // With --prefix, npm would look for its global settings in the temporary project.
  const { status, stdout } = spawnSync("npm config get globalconfig --json=false", {
    shell: true,
    cwd: pathOf(""),
    encoding: "utf8",
  });
  return status === 0 ? { ...env, npm_config_globalconfig: stdout.trim() } : env;
}

function removeAbandoned() {
  for (const name of readdirSync(pathOf(PARENT)).filter((name) => name.startsWith(PREFIX))) {
    const path = pathOf(`${PARENT}/${name}`);
    const changedMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Infinity;
    if (changedMs < Date.now() - ABANDONED_MS) rmSync(path, { recursive: true, force: true });
  }
}
