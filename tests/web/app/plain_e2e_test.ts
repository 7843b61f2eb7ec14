// The plain pages: complete as HTML, linked to each other, and with figures that work once the script has
// run.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { printProcedure } from "#core/etcd/procedures/procedures.ts";
import { readCourse } from "#lessons/course.ts";
import { writeAddresses } from "#workers/command/site/site.js";
import { browserTest, buildSite } from "../../support/browser.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { violationsOf } from "../../support/watch_steps.ts";

const SCRIPT_GZIP_BYTES_MAX = 60_000;

Deno.test("with the site's URL, every page has a canonical link and Open Graph's required properties", async () => {
  const [folder, base] = [await buildSite("site"), "https://example.org/flotilla/"];
  try {
    await writeAddresses(folder, base);

    const urls = readFileSync(`${folder}/sitemap.xml`, "utf8").match(/(?<=<loc>)[^<]+/g)!;
    assert.ok(urls.includes(base));
    for (const url of urls) {
      const page = readFileSync(`${folder}/${url.slice(base.length)}index.html`, "utf8");
      const parts = [
        `"canonical" href="${url}"`,
        `"og:url" content="${url}"`,
        `"og:image" content="${base}`,
        "og:title",
        "og:type",
      ];
      assert.deepEqual(parts.filter((part) => !page.includes(part)), [], url);
    }
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});

Deno.test("each page of the sitemap has its own title, and its links and images exist", async () => {
  const folder = await buildSite("site");
  const read = (path: string) => readFileSync(`${folder}/${path}`, "utf8");
  try {
    const paths = [...read("sitemap.xml").matchAll(/<loc>\.\/([^<]+)/g)].map((match) => match[1]!);

    const titles = paths.map((path) => {
      const page = read(`${path}index.html`);
      assert.match(page, /name="description" content="[^"]+".*hreflang="en".*hreflang="zh"/s, path);
      assert.doesNotMatch(page, />[^<]*\bundefined\b/, path);
      for (const [, address] of page.matchAll(/(?:href|src|image" content)="(\.\.\/[^"?#]*)/g)) {
        assert.ok(existsSync(`${folder}/${path}${address}`), `${path} links to ${address}`);
      }
      return /<title>(.+)<\/title>/.exec(page)![1];
    });

    assert.equal(new Set(titles).size, 2 * (3 + readCourse().lessons.length));
    const essay = read("sizing/index.html");
    assert.equal(essay.match(/ data-figure="/g)!.length, 19);
    assert.ok(gzipSync(read(/src="\.\.\/([^"]+\.js)"/.exec(essay)![1]!)).length <= SCRIPT_GZIP_BYTES_MAX);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});

browserTest(
  "the guide's controls change their figures, and it prints the tested recovery commands",
  "blank",
  async ({ page, url }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto(`${url}sizing/#link`);
    const figure = page.locator("[data-figure=link]");

    await figure.getByRole("button", { name: "A–C" }).click();

    await figure.getByText("Site C is running, but cannot serve writes.").waitFor();
    await figure.locator(".group", { hasText: "Site C" }).getByText("writes stop").waitFor();
    assert.deepEqual(await violationsOf(page, "body"), []);

    const steps = page.locator("details", { hasText: "restore from the newest surviving disk" });
    const evidence = page.locator(".evidence", { hasText: "lesson:guide/recover" });

    await steps.locator("summary").click();
    await evidence.getByText("Checked against etcd 3.5.30").click();

    await assertShown(
      () => steps.locator("pre").allInnerTexts(),
      printProcedure("restore", "en").steps.map(({ command }) => command),
    );
    await expect(evidence.locator("pre")).toHaveText(/flotilla run lesson:guide\/recover --etcd etcd$/, {
      useInnerText: true,
    });
  },
);

browserTest("a lesson's page folds its answers, and leads to the lesson", "blank", async ({ page, url }) => {
  await page.goto(`${url}lessons/two-sites/`);
  const answer = page.locator("main > details").first().locator("p").first();
  await expect(answer).toBeHidden();

  await page.locator("summary").first().click();

  await answer.waitFor();
  await expect(page.locator("main > p > a").first()).toHaveAttribute(
    "href",
    "../../?lang=en#/learn/two-sites",
  );
});

browserTest("the guide has the site's menu, theme switch and search", "blank", async ({ page, url }) => {
  await page.goto(`${url}zh/sizing/`);
  const search = async (question: string, kind: string) => {
    await page.locator("[data-find]").click();
    await page.locator(".palette input").fill(question);
    await page.locator(`[data-found=${kind}]`).first().click();
  };

  await page.getByRole("button", { name: "更多" }).click();
  await page.getByText("附加功能").click();
  await page.locator("header a[href='../../?lang=zh#/snapshot']").waitFor();
  await page.locator("[data-theme-choice=auto]").click();
  await page.locator("[data-theme-choice=light]").click();
  await page.locator("html[data-theme=dark]").waitFor();
  await search("磁盘满了", "essay");
  await page.waitForURL(`${url}zh/sizing/#disk-space`);
  await search("计算器", "page");

  await page.waitForURL(`${url}?lang=zh#/lab`);
  await page.locator("html[data-theme=dark] [data-sheet]").waitFor();
});
