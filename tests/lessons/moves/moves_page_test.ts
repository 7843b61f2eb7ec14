// The goals with free moves, as a reader plays them. search_slow_test.ts judges every sentence.

import type { Page } from "playwright-core";
import { PROGRESS } from "#workers/browser/record_store.ts";
import { pageTest } from "../../support/in_process.ts";
import { reloadWhenStored } from "../../support/reload.ts";
import { expect } from "../../support/shown.ts";
import { waitForPhase } from "../page_steps.ts";

async function press(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) await page.getByRole("button", { name, exact: true }).click();
}

/** Also waits until the picture has caught up. */
const says = (page: Page, text: string) =>
  page.locator("[data-caption][aria-busy=false]").getByText(text).waitFor();
const draws = (page: Page, log: string) => page.getByRole("img", { name: log }).waitFor();

pageTest(
  "a vote stops the play, and only Continue overwrites a log",
  "blank",
  async ({ page, url, note }) => {
    await page.goto(`${url}#/learn/commit/lose`);

    await press(page, "infra4: Campaign");

    await draws(page, "infra2: x=1 (term 2, committed), y=2 (term 2); infra3");
    await says(page, "infra4 won term 3");
    await expect(page.locator(".deciding")).toHaveCount(1);
    await note("the vote", page.locator("main"));
    await press(page, "Continue");
    await says(page, "infra2 discarded y=2. y=2 is still on infra1.");
    await press(page, "infra1: Restart");
    await waitForPhase(page, "revealed");
    await reloadWhenStored(page, PROGRESS);
    await says(page, "y=2 is gone from every disk.");
  },
);

pageTest(
  "a write that the reader has committed ends the attempt, until it is undone",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/commit/lose`);

    await press(page, "infra5: Isolate", "infra2: Campaign", "Continue");

    await says(page, "y=2 is committed now");
    await expect(page.locator("[data-move][aria-disabled=false], [data-act=hint]")).toHaveCount(0);
    await press(page, "Undo");
    await says(page, "You cut off infra5. y=2 is still on infra1 and infra2.");
    await press(page, "Start over");
    await draws(page, "infra5, follower");
  },
);

pageTest("help is quiet, and each press of Show me makes one move", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/stale-leader`);
  await page.getByRole("button", { name: "Hint" }).waitFor();
  await expect(page.locator("main .btn.primary, [data-act=show]")).toHaveCount(0);

  await press(page, "Hint", "Show me");

  await says(page, "You cut off infra5.");
  await page.getByText("What could they do by themselves?").waitFor();
  await expect(page.locator("[data-move]")).toHaveCount(8);
  await press(page, "Show me");
  await page.locator("[data-member=infra5]").click();
  await press(page, "infra5: Default read");
  await says(page, "The read timed out.");
  await press(page, "Show me");
  await says(page, "Solved: the client read 7, although x is 8.");
});

pageTest(
  "an impossible goal ends on a refusal, whatever the reader tried last",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/commit/keep`);
    await press(page, "infra2: Crash");
    await expect(page.locator("[data-act=concede]")).toHaveCount(0);

    await press(page, "infra3: Campaign", "Continue", "It cannot be done");

    await page.getByRole("heading", { name: "majorities overlap" }).waitFor();
    await says(page, "infra2 and infra3 refused");
    await page.getByText("An example, not your own moves").waitFor();
  },
);

pageTest("with a budget of one failure, the next one repairs the last", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/two-sites`);

  await press(page, "Fail site B", "Cut the link between them");

  await says(page, "The write x=2 succeeded.");
  await page.getByRole("button", { name: "Fail site B" }).waitFor();
  await press(page, "Fail site A");
  await says(page, "Solved: losing site A stops all writes.");
  await waitForPhase(page, "revealed");
});

pageTest(
  "a write travels to the logs and back, and the next press ends its film",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/stale-leader`);

    await press(page, "infra1: Write x=8");

    await draws(page, "client at infra1: put x=8, waiting");
    await page.locator("[data-flight=append]").getByText("x=8").first().waitFor();
    await draws(page, "infra5: x is 7");
    await press(page, "infra1: Default read");
    await draws(page, "infra5: x is 8");
    await says(page, "Got x=8.");
  },
);

pageTest("the challenges report the reader's own time and groups", "blank", async ({ page, url, note }) => {
  await page.goto(`${url}#/learn/longest-outage`);
  await press(page, "infra1: Isolate");
  await says(page, "Your outage lasted");
  await note("too short", page.locator("[data-caption]"));

  await page.goto(`${url}#/learn/no-leader`);
  await press(page, "infra1: Crash", "infra2: Isolate", "infra3: Isolate");

  await says(page, "Solved: 4 members run without a leader, in groups of 2, 1 and 1.");
});
