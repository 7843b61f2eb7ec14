// @ts-check
// `flotilla site DIR`: the built site as a folder for any static host.

import { createHash } from "node:crypto";
import { appendFile, readdir, readFile, writeFile } from "node:fs/promises";
import { join, relative, resolve } from "node:path";
import { defineCommand, expect, parseCommand } from "../flags/flags.js";
import { typedCommand } from "../flags/typed_command.js";
import { publicGitUrl, withProgram } from "./page_head.js";
import { writeSite } from "./site_files.js";
import { headersFile } from "./site_headers.js";
import { requireSite } from "./require_site.js";

export const COMMAND = defineCommand({
  name: `${typedCommand()} site`,
  usage: ["DIR [--base PATH] [--source URL]"],
  about:
    "Writes the playground into DIR, a new or empty folder. Any static host can serve it, under any path.",
  operandsMax: 1,
  flags: {
    base: {
      value: "PATH",
      default: "/",
      help:
        "the site's path on the host, for the rules in DIR/_headers, which Cloudflare Pages and Netlify read; " +
        "or its whole address, https://HOST/PATH/, which the sitemap and link previews need too",
    },
    source: {
      value: "URL",
      help: "the Git URL from which visitors get Flotilla; the site links to it, and shows how to clone it",
    },
  },
});

/**
 * @param {readonly string[]} args
 * @returns {Promise<number>} the exit code
 */
export async function main(args) {
  const { flags: { base, source }, operands: [dir] } = parseCommand(COMMAND, args);
  expect(dir !== undefined, `site needs a folder: ${typedCommand()} site DIR`);
  const [, origin, path = ""] = /^(https?:\/\/[\w.-]+(?::\d{1,5})?)?(\/(?:[\w.~-]+\/)*)$/.exec(base) ?? [];
  expect(
    path !== "",
    `--base ${base} is not a path; write it as /flotilla/ or https://example.org/flotilla/`,
  );
  const gitUrl = source === null ? null : publicGitUrl(source);
  const target = resolve(dir);
  const inside = await readdir(target).catch((error) => {
    if (error.code === "ENOENT") return [];
    throw error;
  });
  // Files of an older version would stay for ever.
  if (inside.length > 0) throw new Error(`${dir} is not empty; name a new folder`);
  writeSite(target, requireSite());
  await writeFile(join(target, "_headers"), headersFile(path));
  if (origin) await writeAddresses(target, base);
  if (gitUrl !== null) await writeSource(target, gitUrl);
  // GitHub Pages would leave out files whose names begin with "_".
  await writeFile(join(target, ".nojekyll"), "");
  console.log(`the site is in ${relative(".", target) || "."}; any static host can serve it`);
  if (gitUrl === null) {
    console.log("it does not tell its visitors where to get Flotilla; --source URL does that");
  }
  return 0;
}

/**
 * @param {string} folder
 * @param {string} source
 */
export async function writeSource(folder, source) {
  const page = join(folder, "index.html"), worker = join(folder, "sw.js");
  await writeFile(page, withProgram(await readFile(page, "utf8"), { command: "./flotilla", source }));
  // Browsers keep their offline copy of the page until the version changes.
  const suffix = createHash("sha256").update(source).digest("hex").slice(0, 8);
  await writeFile(worker, (await readFile(worker, "utf8")).replace(/(?<=SITE_VERSION = "\w+)(?=")/, suffix));
}

/**
 * Crawlers need whole addresses in the sitemap, and for a page itself, its other languages and its preview
 * image.
 *
 * @param {string} folder
 * @param {string} base
 */
export async function writeAddresses(folder, base) {
  const sitemap = await readFile(join(folder, "sitemap.xml"), "utf8");
  await writeFile(join(folder, "sitemap.xml"), sitemap.replaceAll("<loc>./", `<loc>${base}`));
  await appendFile(join(folder, "robots.txt"), `Sitemap: ${base}sitemap.xml\n`);
  for (const [, page = ""] of sitemap.matchAll(/<loc>\.\/([^<]*)/g)) {
    const file = join(folder, page, "index.html");
    const starts = /(rel="alternate" hreflang="[\w-]+" href="|"og:image" content=")(\.\.?\/)*/g;
    const html = (await readFile(file, "utf8")).replace(starts, (_, before) => before + base);
    const own =
      `<link rel="canonical" href="${base}${page}"><meta property="og:url" content="${base}${page}">`;
    await writeFile(file, html.replace("</head>", `${own}</head>`));
  }
}
