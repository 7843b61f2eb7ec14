// @ts-check
// A clone's own Deno. npm downloads it once, so later commands need neither npm nor the network.

import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import process from "node:process";
import { pathOf } from "./project.js";
import { DENO_VERSION } from "./runtimes.js";

const PLATFORM = `${process.platform}-${process.arch}${process.platform === "linux" ? "-glibc" : ""}`;
export const DENO_PACKAGE = `@deno/${PLATFORM}`;
export const EXECUTABLE = process.platform === "win32" ? "deno.exe" : "deno";
/** The platform is part of the path, because Windows and WSL can share a clone. */
export const DOWNLOADED_DENO = pathOf(`node_modules/.runtime/${DENO_VERSION}-${PLATFORM}/${EXECUTABLE}`);

export const NETWORK_ADVICE = "the first run needs the network, and https_proxy if you are behind a proxy";

/** @throws {Error} with the cause, and what to do */
export function downloadDeno() {
  console.error(`Downloading Deno ${DENO_VERSION} (42 MB, first run only)…`);
  mkdirSync(dirname(DOWNLOADED_DENO), { recursive: true });
  // The program appears by a rename, so an interrupted download or a concurrent one does no harm.
  const work = mkdtempSync(`${DOWNLOADED_DENO}-`);
  try {
    writeFileSync(join(work, "package.json"), "{}");
    // By default, npm keeps a second copy in its cache, and retries in silence for 70 seconds.
    const { status, stderr } = spawnSync(
      `npm install ${DENO_PACKAGE}@${DENO_VERSION} --prefix . --cache cache --global=false --ignore-scripts ` +
        "--no-audit --no-update-notifier --no-color --loglevel error --fetch-retries 1 --fetch-retry-mintimeout 1000",
      { shell: true, cwd: work, encoding: "utf8" },
    );
    if (existsSync(DOWNLOADED_DENO)) return;
    if (status !== 0) {
      const cause = /\bcode (\w+)/.exec(stderr)?.[1] ?? stderr.trim().split("\n")[0];
      throw new Error(`npm could not download Deno (${cause}); ${NETWORK_ADVICE}`);
    }
    renameSync(join(work, "node_modules", DENO_PACKAGE, EXECUTABLE), DOWNLOADED_DENO);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}
