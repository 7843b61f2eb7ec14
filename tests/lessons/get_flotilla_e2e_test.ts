/// <reference lib="dom" />
// The last lesson of the path says how to get Flotilla, unless the visitor's own copy serves the page.

import { learnEn } from "#web/pages/lessons/en.ts";
import { withProgram } from "#workers/command/page_head.js";
import { browserTest } from "../support/browser.ts";
import { expect } from "../support/shown.ts";

browserTest("the last lesson prints commands that work for its visitor", "blank", async ({ page, url }) => {
  const story = page.getByRole("region", { name: learnEn.story });
  const open = async (program: { command: string; source?: string }) => {
    await page.route(url, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: withProgram(await response.text(), program) });
    });
    await page.goto("about:blank");
    await page.goto(`${url}#/learn/your-cluster`);
  };

  await open({ command: "npx flotilla" });
  await expect(story).toContainText("npx flotilla cluster start");
  await expect(story).not.toContainText("./flotilla");
  await expect(story).not.toContainText(learnEn.getFlotilla);

  await open({ command: "./flotilla", source: "https://example.org/flotilla.git" });
  await expect(story).toContainText("./flotilla cluster start");
  await story.getByText(learnEn.getFlotilla).click();
  await story.getByText("git clone https://example.org/flotilla.git").waitFor();
});

browserTest("a button's result comes into view above the commands", "blank", async ({ page, url }) => {
  const story = page.getByRole("region", { name: learnEn.story });
  await page.setViewportSize({ width: 390, height: 640 });
  await page.goto(`${url}#/learn/your-cluster`);
  await story.getByText(learnEn.background).click();

  await page.getByRole("button", { name: "Stop site A" }).click();

  await story.getByText("The leader went down").waitFor();
  await page.waitForFunction(() => {
    const narration = document.querySelector("[data-narration]")!;
    return narration.getBoundingClientRect().top >= narration.parentElement!.getBoundingClientRect().top - 1;
  });
});
