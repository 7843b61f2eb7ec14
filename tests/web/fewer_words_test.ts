// The page says what was done, says it once, and shows what it says.

import assert from "node:assert/strict";
import { pageTest } from "../support/in_process.ts";
import { expect } from "../support/shown.ts";
import { openRun } from "../support/watch_steps.ts";

pageTest("equal outcomes in a row are one line, which Why? unfolds", "blank", async ({ page, url }) => {
  await openRun(page, url);
  await page.evaluate(async () => {
    await flotilla.pauseClock();
    const leader = flotilla.leader();
    for (const { name } of flotilla.members()) if (name !== leader) await flotilla.crash(name);
    const writes = [3, 4, 5, 6, 7].map((value) => flotilla.put("x", `${value}`, leader));
    await flotilla.resumeClock();
    await Promise.allSettled(writes);
  });
  const failures = page.locator("[data-outcome=failed]");

  await failures.getByText("5 writes, including x=3 and x=7: Timed out").waitFor();
  await expect(failures).toHaveCount(1);
  await failures.getByRole("button", { name: "Why?" }).click();
  await expect(failures).toHaveCount(5);
});

pageTest("a heading says how a link or a disk was changed", "blank", async ({ page, url }) => {
  await openRun(page, url);
  const heading = (text) => page.locator("[data-chapter]", { hasText: text }).waitFor();

  await page.evaluate(() => flotilla.link("infra1", "infra2", { delayMs: 100, lossPerMille: 300 }));
  await heading("has 100 ms more delay and 30% packet loss.");
  await page.evaluate(() => flotilla.link("infra1", "infra2"));
  await heading("infra2 is back to normal.");
  await page.evaluate(() => flotilla.slowDisk("infra3", 50));
  await heading("disk takes 50 ms longer");
});

pageTest("the first ten seconds show an election, and then heartbeats", "site", async ({ page }) => {
  const seen = await page.evaluate(async () => {
    const samples = [];
    while (samples.length < 100) {
      await new Promise((resolve) => setTimeout(resolve, 100));
      const flights = [...document.querySelectorAll("[data-flight]")];
      samples.push(
        flights.map((one) =>
          `${one.dataset.flight}:${
            document.querySelector(`[data-label=${one.dataset.flight}]`)?.textContent.trim() ?? ""
          }`
        ).join(" "),
      );
    }
    return samples;
  });

  const tenths = (pattern) => seen.filter((sample) => pattern.test(sample)).length;
  assert(tenths(/vote\w*:\w/i) >= 15, `the election can be followed: ${seen}`);
  assert(tenths(/append/) <= 20, `the setup passes quickly: ${seen}`);
  assert.equal(tenths(/append\w*:\w/), 0, "and without labels");
  assert.match(seen.slice(-40).join(" "), /^(\s*heartbeat\w*:)+\s*$/);
});
