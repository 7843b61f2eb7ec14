/// <reference lib="dom" />
// The actual bounding boxes of the stage's words, in Chromium's fonts, on a sample of crowded frames.

import assert from "node:assert/strict";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";
import { addressOf, SCENES, settled } from "./fault_scenes.ts";
import { put } from "./staged_runs.ts";

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };

const SAMPLES = {
  en: () => [SCENES.election([9]), SCENES.links([2, 2, 1])],
  zh: () => [SCENES.faults([9]), SCENES.splitVote([2, 2, 1])],
};

for (const [language, runsOf] of Object.entries(SAMPLES)) {
  browserTest(
    `no text of the stage lies on another, a member, a wall or the edge (${language})`,
    "blank",
    async ({ page, url }) => {
      for (const run of runsOf()) {
        await page.goto("about:blank");
        await page.goto(`${url}?lang=${language}${await addressOf(run)}`);
        for (const screen of [LAPTOP, PHONE]) {
          await page.setViewportSize(screen);
          await expect(page.locator(screen === PHONE ? ".phone [data-member]" : ".centre [data-member]"))
            .toHaveCount(run.sim.ids.length);

          await expect(page.locator("[data-word=name]")).toHaveCount(run.sim.ids.length);
          assert.deepEqual(await page.evaluate(collisions), []);
        }
      }
    },
  );
}

browserTest(
  "on a short phone, a partition's conflicting row is in view, and Undo's notice covers no member",
  "blank",
  async ({ page, url }) => {
    const { run, leader, followers, ask, wait } = settled([3]);
    run.act({ kind: "partition", groups: [[leader], followers] });
    ask(leader, put("x", "2"));
    wait(900);
    await page.setViewportSize({ width: 390, height: 664 });

    await page.goto(url + await addressOf(run));

    await page.locator("[data-conflict]").waitFor();
    for (const row of await page.locator("[data-log-row]").all()) {
      await expect(row).toBeInViewport({ ratio: 0.95 });
    }
    await expect(page.locator("[data-tool=heal]")).toBeInViewport({ ratio: 1 });

    await page.setViewportSize(PHONE);
    await page.locator("[data-tool=heal]").click();
    await page.evaluate(() => {
      // The notice disappears by itself, so it is measured as soon as it appears.
      new MutationObserver(() => {
        const notice = document.querySelector(".notice")?.getBoundingClientRect();
        if (notice) {
          globalThis.gap = notice.top - document.querySelector(".stage").getBoundingClientRect().bottom;
        }
      }).observe(document.body, { childList: true, subtree: true });
    });

    await page.getByRole("button", { name: /^Undo/ }).click();

    await page.waitForFunction(() => globalThis.gap !== undefined);
    assert(await page.evaluate(() => globalThis.gap >= 0));
  },
);

/** Runs in the page. */
function collisions(): string[] {
  const stage = document.querySelector(".stage > svg");
  const edge = stage.getBoundingClientRect();
  const texts = [...stage.querySelectorAll("text")].map((node) => {
    const { left, right, top, bottom } = node.getBoundingClientRect();
    // A line box is taller than its letters.
    const spare = (bottom - top - 0.85 * parseFloat(getComputedStyle(node).fontSize)) / 2;
    return { node, name: node.textContent.trim(), left, right, top: top + spare, bottom: bottom - spare };
  });
  const discs = [...stage.querySelectorAll("[data-member] .disc")].map((disc) =>
    disc.getBoundingClientRect()
  );
  const wallPoints = [...stage.querySelectorAll(".wall-bed, .site")].flatMap((path) =>
    Array.from({ length: path.getTotalLength() / 3 }, (_, at) => path.getPointAtLength(3 * at))
  );
  const distance = (box, x, y) =>
    Math.hypot(Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom));
  return texts.flatMap((text, at) => {
    const { node, left, right, top, bottom } = text;
    const frame = node.closest("[data-word]")?.querySelector(".frame, .plate") && node.parentNode;
    const rects = frame
      ? [...frame.querySelectorAll("rect")].map((rect) => rect.getBoundingClientRect())
      : [];
    const ownDiscCount = node.closest("[data-member], [data-value], [data-copy]") ? 1 : 0;
    const touched = discs.filter(({ x, y, width }) =>
      distance(text, x + width / 2, y + width / 2) < width / 2
    );
    return [
      ...texts.slice(at + 1).filter((other) =>
        left < other.right && other.left < right && top < other.bottom && other.top < bottom
      ).map(({ name }) => name),
      ...touched.length > ownDiscCount ? ["a member"] : [],
      ...wallPoints.some(({ x, y }) => distance(text, edge.left + x, edge.top + y) === 0) ? ["a wall"] : [],
      ...left < edge.left || right > edge.right || top < edge.top || bottom > edge.bottom ? ["the edge"] : [],
      ...frame && !rects.some((rect) => rect.left <= left && rect.right >= right) ? ["its own frame"] : [],
    ].map((other) => `${text.name} on ${other}`);
  });
}
