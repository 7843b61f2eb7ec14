/// <reference lib="dom" />
// The intro in low windows, where its button stands under whichever member leads.

import { browserTest } from "../../support/browser.ts";
import { assertShown } from "../../support/shown.ts";
import { makeLeader } from "../../support/watch_steps.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

/** Two phones in landscape, and two laptops. */
const SIZES = [[844, 340], [932, 390], [1280, 590], [1366, 650]];

const NAMES = ["infra1", "infra2", "infra3"];

// The intro has one crash. The short form shows each leader before it, and then crashes one at the bottom.
for (const leaders of IS_LONG_FORM ? NAMES.map((name) => [name]) : [NAMES]) {
  browserTest(
    `nothing in a low intro is cut off or covered when ${leaders} leads`,
    "site",
    async ({ page }) => {
      // Any key stops the countdown. The line after the crash stands in its place, and is longer.
      await page.keyboard.press("Shift");
      for (const leader of leaders) {
        await makeLeader(page, leader);
        await page.locator(".hero p", { hasText: leader }).waitFor();
        await assertFits(page);
      }

      await page.getByRole("button", { name: "Crash the leader" }).click();
      await page.getByRole("button", { name: `Bring ${leaders.at(-1)} back` }).waitFor();
      await assertFits(page);
    },
  );
}

async function assertFits(page) {
  for (const [width, height] of SIZES) {
    await page.setViewportSize({ width, height });
    await page.evaluate(() =>
      new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
    );
    await assertShown(() => page.evaluate(faults), [], `${width} by ${height}:`);
  }
}

/** Runs in the page. */
function faults() {
  const stage = document.querySelector(".stage").getBoundingClientRect();
  const parts = [...document.querySelectorAll(".hero .quiet-link, .hero p:not(.skip), .cta > *, .notes text")]
    .map((part) => ({ name: part.textContent.trim(), box: part.getBoundingClientRect() }));
  const overlaps = (a, b) =>
    a.left < b.right && b.left < a.right && a.top < b.bottom - 1 && b.top < a.bottom - 1;
  return parts.flatMap(({ name, box }, at) => {
    const isCutOff = box.right > stage.right || box.bottom > stage.bottom + 1;
    const covered = parts.slice(at + 1).filter((other) => overlaps(box, other.box));
    return [
      ...isCutOff ? [`${name} is cut off`] : [],
      ...covered.map((other) => `${name} meets ${other.name}`),
    ];
  });
}
