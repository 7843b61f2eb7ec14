// @ts-check
// A clone's own Deno. npm downloads it once, so later commands need neither npm nor the network.

import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, renameSync } from "node:fs";
import { dirname, join } from "node:path";
import process from "node:process";
import { downloadError, NpmDownload } from "./npm_download.js";
import { pathOf } from "./project.js";
import { DENO_VERSION } from "./runtimes.js";

const PLATFORM = `${process.platform}-${process.arch}${process.platform === "linux" ? "-glibc" : ""}`;
export const DENO_PACKAGE = `@deno/${PLATFORM}`;
export const EXECUTABLE = process.platform === "win32" ? "deno.exe" : "deno";
/** The platform is part of the path, because Windows and WSL can share a clone. */
export const DOWNLOADED_DENO = pathOf(`node_modules/.runtime/${DENO_VERSION}-${PLATFORM}/${EXECUTABLE}`);

/** @throws {Error} with the cause, and what to do */
export function downloadDeno() {
  console.error(`Downloading Deno ${DENO_VERSION} (42 MB, first run only)…`);
  const wanted = { name: DENO_PACKAGE, version: DENO_VERSION };
  const download = new NpmDownload([wanted]);
  try {
    const [command, options] = download.prepare({ isCached: false });
    const { status, stderr } = spawnSync(command, { ...options, encoding: "utf8" });
    if (existsSync(DOWNLOADED_DENO)) return;
    if (status !== 0) throw downloadError("Deno", stderr);
    // The program appears by a rename, so an interrupted download or a concurrent one does no harm.
    mkdirSync(dirname(DOWNLOADED_DENO), { recursive: true });
    renameSync(join(download.pathOf(wanted), EXECUTABLE), DOWNLOADED_DENO);
  } finally {
    download.remove();
  }
}
