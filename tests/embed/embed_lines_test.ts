// The lines that "Embed" copies, and the way back from an embedded page to the site.

import assert from "node:assert/strict";
import { siteAddress } from "#web/embed/addresses.ts";
import { embedLines } from "#web/watch/parts/share/embed/embed_lines.ts";
import { embedLinesEn } from "#web/watch/parts/share/embed/en.ts";

const SHARED = "https://host.example/flotilla/?lang=zh#/run?v=1&s=7c1f&n=5";
const PICTURE = `<svg xmlns="http://www.w3.org/2000/svg"><style>g{fill:#fff}</style></svg>\n`;

Deno.test("the embed code contains the site's folder and the run, HTML-escaped", () => {
  const { element, frame } = embedLines(SHARED, PICTURE, embedLinesEn);

  assert.match(element, /src="https:\/\/host\.example\/flotilla\/embed\.js"/);
  assert.match(element, /<flotilla-cluster run="#\/run\?v=1&amp;s=7c1f&amp;n=5">/);
  // An <img> in an article shows the moment itself.
  const image = /<img src="data:image\/svg\+xml,([^"]*)"/.exec(element)?.[1] ?? "";
  assert.equal(decodeURIComponent(image), PICTURE.trim().replaceAll('"', "'"));
  // The reader's language counts, not that of the page's author.
  assert.match(
    frame,
    /src="https:\/\/host\.example\/flotilla\/\?embed=1#\/run\?v=1&amp;s=7c1f&amp;n=5"/,
  );
});

Deno.test("an embedded page opens the same run on the site", () => {
  const run = "#/run?s=7c1f&n=5";

  for (const address of [`?embed=1&play=1&theme=dark${run}`, `${run}&embed=1`, `#/run?embed=1&s=7c1f&n=5`]) {
    assert.equal(siteAddress(new URL(address, "https://host.example/")), `https://host.example/${run}`);
  }
});
