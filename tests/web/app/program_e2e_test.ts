// The site leads to the program: it says how to get Flotilla, unless the visitor's own copy serves it.

import { withProgram } from "#workers/command/site/page_head.js";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";

browserTest("the page prints the commands that work where it came from", "blank", async ({ page, url }) => {
  const steps = page.locator("[data-quick-start]");
  const open = async (program: { command: string; source?: string }) => {
    await page.route(url, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: withProgram(await response.text(), program) });
    });
    await page.goto("about:blank");
    await page.goto(`${url}#/setup`);
  };

  await open({ command: "npx flotilla" });
  await expect(steps).toContainText("npx flotilla ctl put hello world");
  await expect(steps).not.toContainText(/clone|deno task/);

  await open({ command: "./flotilla", source: "https://example.org/a&b.git" });
  await expect(steps).toContainText("git clone 'https://example.org/a&b.git' flotilla");
  await expect(steps).toContainText("./flotilla ctl put hello world");
  await page.getByRole("button", { name: "More", exact: true }).click();
  const nav = page.getByRole("navigation", { name: "Pages" });
  await expect(nav.getByRole("link", { name: "Source code" })).toHaveAttribute(
    "href",
    "https://example.org/a&b",
  );
  await expect(nav.getByRole("link", { name: "Manual" })).toHaveAttribute(
    "href",
    "https://example.org/a&b#manual",
  );
});
