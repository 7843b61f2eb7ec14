// `deno task lighthouse`: Lighthouse's scores for the built site on a local server, in the real Chromium,
// once as a desktop and once as a slow phone. Lighthouse is fetched from the npm registry on demand: the site
// does not need it. A busy machine lowers the performance scores, so they are measured here and not in a
// test. The scores are those of the median of several visits, as Lighthouse's authors advise.

import process from "node:process";
import { build, preview } from "vite";
import { readArguments } from "#workers/tools/cli/tool.ts";
import { CHROMIUM, CHROMIUM_FLAGS } from "../support/chromium.ts";

const LIGHTHOUSE = "lighthouse@12.2.3";
/** Odd, so that there is a median. */
const VISIT_COUNT = 3;
/** The minimum score, out of 100, for each category. */
const WANTED: Readonly<Record<string, number>> = {
  performance: 95,
  accessibility: 100,
  "best-practices": 100,
  seo: 100,
};

interface Report {
  readonly categories: Readonly<Record<string, { readonly score: number | null }>>;
  readonly audits: Readonly<
    Record<string, { readonly score: number | null; readonly displayValue?: string }>
  >;
}

readArguments({
  name: "./flotilla lighthouse",
  usage: [""],
  about: "Runs Lighthouse on the built site.",
  flags: {},
});
await build({ logLevel: "error" });
const server = await preview({ preview: { host: "127.0.0.1", port: 0 }, logLevel: "error" });
const address = server.httpServer.address();
const url = `http://127.0.0.1:${typeof address === "object" && address !== null ? address.port : 0}/`;
let isBelow = false;
for (const device of ["desktop", "phone"]) {
  const visits: Report[] = [];
  while (visits.length < VISIT_COUNT) visits.push(await run(device));
  visits.sort((a, b) => performanceOf(a) - performanceOf(b));
  const report = visits[VISIT_COUNT >> 1]!;
  const marks = Object.entries(WANTED).map(([part, wanted]) => {
    const mark = Math.round((report.categories[part]?.score ?? 0) * 100);
    isBelow ||= mark < wanted;
    return `${part} ${mark}${mark < wanted ? ` (wanted ${wanted})` : ""}`;
  });
  const shown = ["first-contentful-paint", "largest-contentful-paint", "total-blocking-time"]
    .map((audit) => `${audit} ${report.audits[audit]?.displayValue ?? "?"}`);
  console.log(`${device}: ${marks.join(", ")}\n  ${shown.join(", ")}`);
}
await server.close();
process.exit(isBelow ? 1 : 0);

function performanceOf({ categories }: Report): number {
  return categories["performance"]?.score ?? 0;
}

async function run(device: string): Promise<Report> {
  const { code, stdout, stderr } = await new Deno.Command("npx", {
    args: [
      "-y",
      LIGHTHOUSE,
      url,
      "--quiet",
      "--output=json",
      "--output-path=stdout",
      ...(device === "desktop" ? ["--preset=desktop"] : []),
      `--chrome-flags=${["--headless=new", ...CHROMIUM_FLAGS].join(" ")}`,
    ],
    env: { CHROME_PATH: CHROMIUM ?? "" },
  }).output();
  if (code !== 0) {
    throw new Error(`lighthouse ended with ${code}: ${new TextDecoder().decode(stderr).slice(-400)}`);
  }
  return JSON.parse(new TextDecoder().decode(stdout));
}
