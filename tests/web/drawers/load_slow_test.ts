/// <reference lib="dom" />
// The meters under load.

import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { assertShown } from "../../support/shown.ts";
import { openPlayground, openRun } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest("the load drives the meters, and an outage leaves a gap", "site", async ({ page }) => {
  await openPlayground(page);
  await page.keyboard.press("m");
  await page.getByRole("button", { name: "Stress" }).click();
  await page.waitForFunction(() =>
    Number(document.querySelector("[data-answered]")?.getAttribute("data-answered")) > 40
  );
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

pageTest("the load's menus show the load that runs, and change it", "blank", async ({ page, url }) => {
  await openRun(page, url);
  await page.locator("[data-drawer=meters]").click();
  const menus = page.locator(".pane.meters .load select");
  const chosen = () =>
    menus.evaluateAll((all: HTMLSelectElement[]) =>
      all.map((menu) => menu.options[menu.selectedIndex]?.textContent.trim())
    );

  await page.getByRole("button", { name: "Stress" }).click();
  await assertShown(chosen, ["16", "0", "at full speed", "10", "linearizable", "the leader"]);

  await page.locator("[data-answered]:not([data-answered='0'])").waitFor();
  await page.evaluate(() => flotilla.pauseClock());
  await menus.first().selectOption("0");
  await page.locator("[data-answered='0']").waitFor();

  await page.locator("[data-drawer=events]").click();
  await page.locator("[data-drawer=meters]").click();
  await assertShown(chosen, ["0", "0", "at full speed", "10", "linearizable", "the leader"]);
});
