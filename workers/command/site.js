// @ts-check
// `flotilla site DIR`: the built site as a folder for any static host.

import { appendFile, cp, readdir, readFile, writeFile } from "node:fs/promises";
import { join, relative, resolve } from "node:path";
import { SITE } from "./project.js";
import { defineCommand, expect, parseCommand } from "./flags.js";
import { headersFile } from "./site_headers.js";
import { requireSite } from "./require_site.js";

export const WRITE_SITE = defineCommand({
  name: "flotilla site",
  usage: ["DIR [--base PATH]"],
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
  },
});

/**
 * @param {readonly string[]} args
 * @returns {Promise<number>} the exit code
 */
export async function writeSite(args) {
  const { flags: { base }, operands: [dir] } = parseCommand(WRITE_SITE, args);
  expect(dir !== undefined, "site needs a folder: flotilla site DIR");
  const [, origin, path = ""] = /^(https?:\/\/[\w.-]+(?::\d{1,5})?)?(\/(?:[\w.~-]+\/)*)$/.exec(base) ?? [];
  expect(
    path !== "",
    `--base ${base} is not a path; write it as /flotilla/ or https://example.org/flotilla/`,
  );
  const target = resolve(dir);
  const inside = await readdir(target).catch((error) => {
    if (error.code === "ENOENT") return [];
    throw error;
  });
  // Files of an older version would stay for ever.
  if (inside.length > 0) throw new Error(`${dir} is not empty; name a new folder`);
  await requireSite();
  await cp(SITE, target, { recursive: true });
  await writeFile(join(target, "_headers"), headersFile(path));
  if (origin) await writeAddresses(target, base);
  // GitHub Pages would leave out files whose names begin with "_".
  await writeFile(join(target, ".nojekyll"), "");
  console.log(`the site is in ${relative(".", target) || "."}; any static host can serve it`);
  return 0;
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
