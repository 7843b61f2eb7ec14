/// <reference lib="dom" />
// What a browser shows of the log: how many entries fit, and that the important ones are in the open.

import assert from "node:assert/strict";
import { browserTest } from "../../support/browser.ts";
import { openRun } from "../../support/watch_steps.ts";

/** Isolates the leader, writes through it, and then once through its successor. */
async function makeConflict(page, url) {
  await openRun(page, url);
  await page.getByRole("switch").setChecked(false);
  const old = await page.evaluate(async () => {
    await flotilla.put("x", "0");
    await flotilla.pauseClock();
    const leader = flotilla.leader();
    for (const { name } of flotilla.members()) if (name !== leader) await flotilla.cut(leader, name);
    for (let value = 1; value <= 20; value++) flotilla.put("x", `${value}`, leader).catch(() => {});
    await flotilla.resumeClock();
    return leader;
  });
  await page.waitForFunction((old) => ![null, old].includes(flotilla.leader()), old);
  await page.evaluate(() => flotilla.put("x", "new", flotilla.leader()).then(() => flotilla.pauseClock()));
  await page.locator('[data-committed="11"]').waitFor();
}

/** Whether each of these is inside the window, with nothing but the log's own drawing on top of it. */
function areInTheOpen(page, selector) {
  return page.locator(selector).evaluateAll((parts) =>
    parts.length > 0 && parts.every((part) => {
      const { left, top, right, bottom } = part.getBoundingClientRect();
      const corners = [[left + 2, top + 2], [right - 2, bottom - 2]];
      return corners.every(([x, y]) => part.closest("svg").contains(document.elementFromPoint(x, y)));
    })
  );
}

browserTest(
  "the conflict and the newest entries are in view, a selection moves nothing, and a drawer leaves the actions usable",
  "blank",
  async ({ page, url }) => {
    await makeConflict(page, url);

    for (
      const [width, height, entryCountMin] of [
        [390, 844, 5],
        [1920, 1080, 12],
        [1280, 720, 9],
        [1366, 768, 10],
      ]
    ) {
      await page.setViewportSize({ width, height });
      await page.waitForFunction((count) => {
        const drawn = document.querySelector(".matrix svg")?.getBoundingClientRect().width;
        const isResized = Math.abs(drawn - document.querySelector(".matrix")?.clientWidth) < 2;
        return isResized && document.querySelectorAll("[data-column]").length >= count;
      }, entryCountMin);

      for (
        const part of [
          '[data-index="10"]',
          '[data-index="11"]',
          '[data-index="29"]',
          '[data-conflict="10"]',
          "[data-committed]",
        ]
      ) {
        assert(await areInTheOpen(page, part), `${part} at ${width}×${height}`);
      }
      const fontSizes = await page.locator(".log-cell text").evaluateAll((all) =>
        all.map((one) => parseFloat(getComputedStyle(one).fontSize))
      );
      assert(Math.min(...fontSizes) >= 12);
    }

    const places = () =>
      Promise.all(
        [".stage", ".matrix svg", "[data-headline]", ".actions"].map((part) =>
          page.locator(part).first().boundingBox()
        ),
      );
    const before = await places();

    await page.locator("[data-member=infra2]").click();
    await page.getByRole("tab", { name: "infra2", selected: true }).waitFor();
    assert.deepEqual(await places(), before);

    await page.keyboard.press("s");
    await page.getByRole("button", { name: "Heal the network" }).click();
    await page.getByRole("tab", { name: "What happened" }).click();
    await page.locator("[data-section=heal]").waitFor();
  },
);
