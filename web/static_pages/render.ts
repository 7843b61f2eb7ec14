// Renders the plain pages and their sitemap. A build plugin bundles this file and runs it while the site is
// built.

import { type Language, LANGUAGES } from "#core/base/language.ts";
import { type Translate, translator, type Words } from "#core/teaching/sizing/essay/figure.ts";
import { FIGURES, playFigure } from "#core/teaching/sizing/essay/mod.ts";
import { render } from "svelte/server";
import { ESSAY_PATH, plainPath, TABLE_PATH } from "../addresses/plain.ts";
import EssayFigure from "../pages/sizing/essay/EssayFigure.svelte";
import { en } from "../text/en.ts";
import { zh } from "../text/zh.ts";
import { type Content, documentsOf } from "./documents.ts";
import PlainPage from "./PlainPage.svelte";
import SiteHeader from "./SiteHeader.svelte";

/** Paths below the site's folder. */
export interface Assets {
  readonly script: string;
  readonly style: { readonly path: string; readonly text: string };
  /** Files in `previews/`. A page without its own in either language gets the essay's. */
  readonly previews: readonly string[];
}

/** @returns the text of each file, by its path. */
export function renderPages(content: Content, { script, style, previews }: Assets): Map<string, string> {
  const files = new Map<string, string>();
  for (const language of LANGUAGES) {
    const say = translator(content.labels[language].words);
    const pages = documentsOf(content, language, say);
    for (const page of pages) {
      const path = plainPath(page.path, language);
      const root = path.replace(/[^/]+/g, "..");
      const preview = [path, page.path, ESSAY_PATH].map((one) =>
        `${one.slice(0, -1).replaceAll("/", "-")}.png`
      )
        .find((name) => previews.includes(name))!;
      const header = headerOf(page.path, { language, root, say });
      const props = { page, pages, language, root, preview, header, figure, say };
      const { head, body } = render(PlainPage, { props });
      // Most readers of the essay come from another site, so its first paint should not wait for a second
      // request.
      const styles = page.path === ESSAY_PATH
        ? `<style>${style.text}</style>`
        : `<link rel="stylesheet" href="${root}${style.path}">`;
      files.set(
        `${path}index.html`,
        `<!doctype html>
<html lang="${language === "zh" ? "zh-Hans" : language}"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="script-src 'self'; object-src 'none'; base-uri 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
${head}${styles}<script type="module" src="${root}${script}"></script>
</head><body>${body}</body></html>\n`,
      );
    }
  }
  const urls = ["", ...files.keys()].map((path) =>
    `<url><loc>./${path.replace("index.html", "")}</loc></url>\n`
  );
  return files.set(
    "sitemap.xml",
    `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n${urls.join("")}</urlset>\n`,
  );
}

function headerOf(
  path: string,
  { language, root, say }: { language: Language; root: string; say: Translate },
) {
  const { nav, top: { find, theme } } = { en, zh }[language];
  const other = language === "en" ? "zh" : "en";
  const props = {
    language,
    root,
    current: path === ESSAY_PATH || path === TABLE_PATH ? "lab" : "learn",
    translation: { language: other, address: root + plainPath(path, other), label: say("other-language") },
    text: { nav, find, theme },
  } as const;
  return { html: render(SiteHeader, { props }).body, props: JSON.stringify(props) };
}

/** Renders a figure's last animation frame, and returns the props with which `start.ts` hydrates it. */
function figure(name: string, words: Words): { html: string; props: string } {
  const { values, first } = FIGURES[name]!;
  const { caption, pictures } = playFigure(name, first, words);
  const say = translator({ option: "{0}", ...words });
  const stops = values.map((value, at) => ({
    value,
    label: words["options"]?.split(", ")[at] ?? say("option", value),
  }));
  const still = { caption, pictures: pictures.slice(-1) };
  const props = { name, words, stops, first: values.indexOf(first), still, playsUnasked: name === "zones" };
  return { html: render(EssayFigure, { props, idPrefix: name }).body, props: JSON.stringify(props) };
}
