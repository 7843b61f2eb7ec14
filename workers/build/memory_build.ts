// Builds the site without writing a file, so that neither a read-only clone nor another build gets in the way.

import { Buffer } from "node:buffer";
import { existsSync } from "node:fs";
import { build, type InlineConfig, type Plugin, type Rolldown } from "vite";
import { readSite, type Site } from "../command/site/site_files.js";

export async function buildInMemory(config: InlineConfig): Promise<Site> {
  let publicDir = "";
  const notePublicDir: Plugin = {
    name: "note-public-dir",
    configResolved: (resolved) => void (publicDir = resolved.publicDir),
  };
  const result = await build({ ...config, plugins: [notePublicDir], build: { write: false } });
  // Vite copies the public files only when it writes.
  const site = new Map(existsSync(publicDir) ? readSite(publicDir) : []);
  for (const file of (result as Rolldown.RolldownOutput).output) {
    site.set(`/${file.fileName}`, Buffer.from(file.type === "chunk" ? file.code : file.source));
  }
  return site;
}
