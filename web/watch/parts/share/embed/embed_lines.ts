// Builds the HTML snippets for embedding a run in another page.

import type { EmbedLinesStrings } from "./en.ts";

/** The iframe's height in CSS pixels. */
const HEIGHT = 400;

/**
 * Builds two snippets: a custom element for pages that allow scripts, and an iframe for the rest.
 *
 * @param shared the URL that "Share" copies.
 *
 * @param picture the moment as an SVG file.
 */
export function embedLines(
  shared: string,
  picture: string,
  text: EmbedLinesStrings,
): { readonly element: string; readonly frame: string } {
  const link = new URL(shared);
  link.searchParams.delete("lang");
  const folder = new URL(".", new URL(link.pathname, link));
  const framed = new URL(link);
  framed.searchParams.set("embed", "1");
  return {
    element: [
      `<script type="module" src="${folder.href}embed.js"></script>`,
      `<flotilla-cluster run="${quoted(link.hash)}">`,
      `  <a href="${quoted(link.href)}"><img src="${imageAddress(picture)}" alt="${text.alt}"></a>`,
      "</flotilla-cluster>",
    ].join("\n"),
    frame: `<iframe src="${quoted(framed.href)}" title="${text.alt}" ` +
      `width="100%" height="${HEIGHT}" style="border: 0" loading="lazy"></iframe>`,
  };
}

function quoted(value: string): string {
  return value.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
}

/** Uses a data URL, because a static site cannot store an image for each reader. */
function imageAddress(svg: string): string {
  const plain = svg.replaceAll('"', "'").replaceAll("\n", "");
  return `data:image/svg+xml,${plain.replace(/[%#<>&]/g, encodeURIComponent)}`;
}
