// Builds the site for the commands that serve or export it, and keeps it in dist/ for their next start. In a
// read-only clone, each start builds a site of its own.

import { existsSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileErrorSentence } from "../command/flags/file_error.js";
import { pathOf, SITE } from "../command/project.js";
import { type Site, writeSite } from "../command/site/site_files.js";
import { beginSiteBuild, readUpToDateSite } from "../command/site/site_stamps.js";
import { isWritable } from "./writable.ts";

const CACHE = pathOf(".cache");
const LOCK = join(CACHE, "site.lock");

export function canStoreSite(): boolean {
  return [CACHE, LOCK, SITE].every(isWritable);
}

/** The site of the present sources. A command that started at the same time may have built it. */
export async function currentSite(build: () => Promise<Site>): Promise<Site> {
  using _lock = await lockSite();
  const stored = readUpToDateSite();
  if (stored !== null) return stored;
  if (!canStoreSite()) {
    console.error("Building the site for this run only, because this clone is read-only…");
    return await build();
  }
  console.error("Building the site…");
  const record = beginSiteBuild();
  const site = await build();
  try {
    emptySiteFolder();
    writeSite(SITE, site);
    record();
  } catch (error) {
    // The disk is full, or a build with sudo has left files of its own.
    console.error(`The site was not stored for the next start: ${fileErrorSentence(error) ?? error}`);
  }
  return site;
}

/** Waits for the build lock. Without write access it takes no lock, so a read-only build blocks no other. */
export async function lockSite(): Promise<Disposable | null> {
  if (![CACHE, LOCK].every(isWritable)) return null;
  mkdirSync(CACHE, { recursive: true });
  const lock = Deno.openSync(LOCK, { create: true, write: true });
  await lock.lock(true);
  return lock;
}

/** As in Vite's build, the folder itself stays, which may be a link or a shell's working directory. So does `.git`. */
function emptySiteFolder(): void {
  const names = existsSync(SITE) ? readdirSync(SITE) : [];
  for (const name of names.filter((name) => name !== ".git")) {
    rmSync(join(SITE, name), { recursive: true, force: true });
  }
}
