/// <reference lib="dom" />
// "Read" in a member's menu. Reading from a chosen member is what a partition teaches.

import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";
import { openRun, steadyLeader } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "a member's Read asks that member, for the key that was written last",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    await steadyLeader(page);
    await page.evaluate(() => flotilla.put("hello", "world"));

    for (const name of ["infra3", "infra1", "infra2"]) {
      await page.locator(`[data-member=${name}]`).click({ button: "right" });
      await page.getByRole("menuitem", { name: /^Read/ }).click();

      await expect(page.locator("[data-chapter]").last()).toContainText(RegExp(`read hello .*${name}`));
    }
  },
);
