// Builds the sites of the browser tests once, for all test files: `FLOTILLA_SITES` gives them the folder.

import { requireSite } from "#workers/command/site/require_site.js";
import { writeSite } from "#workers/command/site/site_files.js";
import { buildSite } from "./browser.ts";

const [folder] = Deno.args;
if (folder === undefined) throw new Error("usage: build_sites.ts FOLDER");
// This is the clone's own dist/, which the tests of commands would otherwise build a second time.
writeSite(`${folder}/site`, requireSite());
for (const site of ["harness", "scripted"] as const) await buildSite(site, `${folder}/${site}`);
