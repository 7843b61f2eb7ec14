/// <reference lib="dom" />
// The page "Can this happen?": logs are written with keys, and the answer follows.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { possible } from "#workers/tools/possible/main.ts";
import { pageTest } from "../support/in_process.ts";
import { alertsOf } from "../support/page_parts.ts";
import { expect } from "../support/shown.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "typing an impossible log shows the violated rule and a possible alternative",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/possible?logs=1 1/1 1/-`);
    await page.waitForSelector("[data-verdict=possible]");
    await expect(page.getByRole("button", { name: "Undo" })).toBeDisabled();

    await page.locator("[data-cell='1 0']").click();
    await page.keyboard.type("2");

    await page.locator("[data-verdict=impossible]", { hasText: "Terms never decrease" }).waitFor();
    assert.equal(new URLSearchParams(new URL(page.url()).hash.split("?")[1]).get("logs"), "1 1 / 2 1 / -");
    await page.getByRole("button", { name: "Use these logs" }).click();
    await page.waitForSelector("[data-verdict=possible]");
    await page.locator("[data-chosen]").focus();
    await page.keyboard.press("Control+z");
    await page.waitForSelector("[data-verdict=impossible]");
  },
);

pageTest("empty logs get a verdict once they have a leader", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/possible?logs=-/-/-`);
  await page.getByText("Enter a term, or open a figure.").waitFor();

  for (const name of ["infra1 leader", "infra2 leader"]) await page.getByLabel(name).click();

  await page.getByText(/is a stale leader from term 1/).waitFor();
});

pageTest(
  "playing the steps produces the requested logs",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/possible?logs=1 2/1 3/1`);
    await page.getByRole("button", { name: "Play the steps" }).click();
    await page.waitForSelector("[data-member=infra1]");
    await page.evaluate(() => flotilla.speed(20));

    await page.getByText("There it is.").waitFor();

    assert.deepEqual(await page.evaluate(() => flotilla.members().map(({ lastIndex }) => lastIndex)), [
      2,
      2,
      1,
    ]);
  },
);

pageTest("a reload keeps the steps that are played", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/possible?logs=1 2/1 3/1`);
  await page.getByRole("button", { name: "Play the steps" }).click();
  await page.getByText("How this comes about").waitFor();

  await page.reload();

  await page.getByText("How this comes about").waitFor();
  await page.evaluate(() => flotilla.speed(20));
  await page.getByText("There it is.").waitFor();
  assert.deepEqual(await page.evaluate(() => flotilla.members().map(({ lastIndex }) => lastIndex)), [
    2,
    2,
    1,
  ]);
});

pageTest("the suggested logs lead back to the visitor's own", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/possible?logs=1 1/2 1/-&exam=12`);
  await page.getByRole("button", { name: "Play the steps" }).click();

  await page.getByRole("link", { name: "Back to the logs" }).click();

  await page.locator("[data-verdict=impossible]", { hasText: "Terms never decrease" }).waitFor();
  await page.getByRole("link", { name: "Back to the exam" }).waitFor();
});

pageTest(
  "a link with unreadable logs gets the command's reason, and no answer",
  "blank",
  async ({ page, url, note }) => {
    for (const logs of ["1 x 2/1", `${"1 ".repeat(13)}/1`, `${"1/".repeat(7)}1`]) {
      const address = `${url}#/possible?${new URLSearchParams({ logs })}`;

      await page.goto(address);

      const alert = page.getByRole("alert").filter({ hasText: `logs=${logs}` });
      const said = await alert.locator("p").last().innerText();
      assert.throws(() => possible([logs]), { message: said });
      assert.equal(await page.locator("[data-verdict]").count(), 0);
      assert.equal(page.url(), address);
    }
    await page.goto(`${url}#/possible?log=1/1`);
    await page.getByRole("alert").getByText("Did you mean logs?").waitFor();
    await note("the mistake", page.getByRole("main"));

    await page.getByRole("link", { name: "Open the page without it" }).click();

    await page.waitForSelector("[data-verdict=possible]");
  },
);

pageTest(
  "a page without a stage shows why something failed, and the next page does not",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/possible?logs=1 1/1 1/-`);
    await page.evaluate(() =>
      Object.assign(navigator.clipboard, { writeText: () => Promise.reject(new Error("denied")) })
    );

    await page.getByRole("button", { name: "Copy a link" }).click();

    await alertsOf(page).filter({ hasText: "Copy the link from the address bar." }).waitFor();
    await page.evaluate(() => (location.hash = "#/moments"));
    await page.getByRole("heading", { level: 1 }).waitFor();
    await alertsOf(page).waitFor({ state: "detached" });
  },
);
