// Pages take their font sizes and breakpoints from the kit, so that they keep looking like one product.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";

const WEB = new URL("../../../web/", import.meta.url);
const TOKENS = "kit/style/tokens.css";

/** Windows from these sizes on get another layout. The query for smaller ones ends 0.1 px below. */
const BREAKPOINTS = { width: [560, 800, 960, 1100, 1200, 1400, 1700], height: [620, 820, 880, 1100] };

/** Files with breakpoints of their own. */
const OWN_BREAKPOINTS: Readonly<Record<string, readonly number[]>> = {
  // The frame that a teacher's page gives it is not a window.
  "embed/EmbedPage.svelte": [420, 520, 680],
  // The height from which the taller clusters fit on a phone.
  "pages/lessons/sizes/SizesTable.svelte": [740],
  // Between a phone in landscape and a zoomed laptop.
  "pages/timing/CrashesPage.svelte": [420],
  "watch/layout/AppShell.svelte": [420],
  "watch/layout/WatchColumn.svelte": [420],
  // Where the whole sentence fits into the top bar.
  "watch/parts/headline/QuorumMeter.svelte": [1500],
};

const SOURCES = ["", "../extras/"].flatMap((folder) =>
  readdirSync(new URL(folder || ".", WEB), { recursive: true, encoding: "utf8" })
    .map((path) => folder + path.replaceAll("\\", "/"))
)
  .filter((path) => /\.(svelte|css|svelte\.ts)$/.test(path) && !path.includes("/tools/"))
  .map((path) => ({ path, text: readFileSync(new URL(path, WEB), "utf8") }));

Deno.test("font sizes are tokens of the kit, or relative to the text around them", () => {
  const found = SOURCES.filter(({ path }) => path !== TOKENS)
    .flatMap(({ path, text }) => rawFontSizes(text).map((size) => `${path}: ${size}`));

  assert.deepEqual(found, [], `use a --t-… token of web/${TOKENS}, or a text-… class`);
});

Deno.test("media queries use the kit's breakpoints", () => {
  const found = SOURCES.flatMap(({ path, text }) =>
    otherBreakpoints(text, OWN_BREAKPOINTS[path]).map((query) => `${path}: ${query}`)
  );

  assert.deepEqual(found, [], `use one of ${JSON.stringify(BREAKPOINTS)}`);
});

Deno.test("every token and custom property that a page uses is set somewhere", () => {
  // "--ink: …", "style:--height=…" or "setProperty("--height", …)"
  const set = new Set(SOURCES.flatMap(({ text }) => text.match(/--[\w-]+(?=[:="])/g) ?? []));

  const missing = SOURCES.flatMap(({ path, text }) =>
    [...text.matchAll(/var\((--[\w-]+)\)/g)]
      .filter(([, name]) => !set.has(name)).map(([, name]) => `${path}: ${name}`)
  );

  assert.deepEqual(missing, []);
});

Deno.test("the checks find raw sizes and new breakpoints, however they are written", () => {
  const raw = ["font-size: 15px", "font: 700 1.1rem/2 serif", "font-size: clamp(9px, 1vw, 2em)"];
  const fine = "font: var(--t-xs)/18px serif; font-size: 1.2em; font: 700 var(--t-xs) / 32px serif;";
  const queries = `@media (min-width: 800px) and (max-height: 700px) {} @media (width < 50em) {}
    new MediaQuery("max-width: 800px"); @media (max-width: 799.9px) { p { max-width: 30px; } }`;

  assert.deepEqual(rawFontSizes(`${raw.join(";")}; ${fine}`), raw);
  assert.deepEqual(otherBreakpoints(queries), ["max-height: 700px", "width < 50em", "max-width: 800px"]);
});

/** Points are for print. A line height follows a slash. */
function rawFontSizes(text: string): string[] {
  return (text.match(/(?<![\w-])font(?:-size)?:[^;}]+/g) ?? [])
    .filter((declaration) => /\d(?:px|rem)\b/.test(declaration.replace(/\/\s*[\d.]+px/, "")));
}

function otherBreakpoints(text: string, own: readonly number[] = []): string[] {
  const allowed = Object.entries(BREAKPOINTS)
    .flatMap(([side, sizes]) =>
      [...sizes, ...own].flatMap((px) => [`min-${side}: ${px}px`, `max-${side}: ${px - 1}.9px`])
    );
  return (text.match(/@media[^{]+|(?:MediaQuery|matchMedia)\("[^"]+/g) ?? [])
    .flatMap((query) => query.match(/[^()"]*(?:width|height)[^()"]*/g) ?? [])
    .filter((condition) => !allowed.includes(condition));
}
