/// <reference lib="dom" />
// The meters under load.

import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { openPlayground } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest("the load drives the meters, and an outage leaves a gap", "site", async ({ page }) => {
  await openPlayground(page);
  await page.keyboard.press("m");
  await page.getByRole("button", { name: "Start", exact: true }).click();
  await page.waitForFunction(() =>
    ["Write throughput", "Messages sent by the leader", "Bytes sent by the leader", "Disk syncs, all members"]
      .every((title) =>
        [...document.querySelectorAll("figure")].some((meter) =>
          meter.textContent?.includes(title) && Number(meter.dataset["value"]?.replace(/,/g, "")) > 0
        )
      )
  );
  const before = (await (await page.waitForFunction(() => flotilla.leader())).jsonValue())!;
  await page.evaluate((leader) => flotilla.crash(leader), before);
  await page.waitForFunction((old) => ![null, old].includes(flotilla.leader()), before);
  await page.locator("figure .hole").first().waitFor();
  await page.getByRole("button", { name: "Stop", exact: true }).click();
});

pageTest("Stress starts many writers", "site", async ({ page }) => {
  await openPlayground(page);
  await page.keyboard.press("m");

  await page.getByRole("button", { name: "Stress" }).click();

  await page.getByText(/^16 clients/).first().waitFor();
  await page.waitForFunction(() =>
    Number(document.querySelector("[data-answered]")?.getAttribute("data-answered")) > 40
  );
  await page.getByRole("button", { name: "Stop", exact: true }).click();
});
