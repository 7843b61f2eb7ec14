// The site leads to the program: it says how to get Flotilla, unless the visitor's own copy serves it.

import { learnEn } from "#web/pages/lessons/en.ts";
import { withProgram } from "#workers/command/site/page_head.js";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";

browserTest("the page prints the commands that work where it came from", "blank", async ({ page, url }) => {
  const steps = page.locator("[data-quick-start]"), story = page.locator("[data-lesson]");
  const open = async (program: { command: string; source?: string }) => {
    await page.route(url, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: withProgram(await response.text(), program) });
    });
    await page.goto("about:blank");
    await page.goto(`${url}#/setup`);
  };

  const openLastLesson = async () => {
    await page.goto(`${url}#/learn/your-cluster`);
    await page.getByRole("button", { name: learnEn.skip }).click();
  };

  await page.goto(`${url}#/setup`);
  await steps.getByText(/They need either Node .* or Deno 2\.9/).waitFor();
  await steps.getByText("deno task member").waitFor();
  await expect(steps.locator("pre")).toHaveText([
    "./flotilla member",
    "./flotilla member --join localhost:2379",
    "./flotilla ctl put hello world",
    "./flotilla cluster view",
  ], { useInnerText: true });
  await page.getByRole("button", { name: "中", exact: true }).click();
  await expect(steps.locator("li").first()).toContainText("命令。装有 Deno");
  await page.getByRole("button", { name: "EN", exact: true }).click();
  await steps.getByText(/They need either Node/).waitFor();

  await open({ command: "npx flotilla" });
  await expect(steps).toContainText("npx flotilla ctl put hello world");
  await expect(steps).not.toContainText(/clone|deno task/);
  await openLastLesson();
  await expect(story).toContainText("npx flotilla cluster start");
  await expect(story).not.toContainText("./flotilla");
  await expect(story).not.toContainText(learnEn.getFlotilla);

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

  await page.keyboard.press("Escape");
  await openLastLesson();
  await expect(story).toContainText("./flotilla cluster start");
  await story.getByText(learnEn.getFlotilla).click();
  await story.getByText("git clone 'https://example.org/a&b.git'").waitFor();
});
