/// <reference lib="dom" />
// "Your turn" in the page, and addresses that name no brief.

import type { Page } from "playwright-core";
import { learnEn } from "#web/pages/lessons/en.ts";
import { yourTurnEn } from "#web/pages/lessons/your_turn/en.ts";
import { pageTest } from "../../support/in_process.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { TRIES } from "./your_turn_tries.ts";

const TO_LESSON_7 = ".actions a[href*=your-cluster]";

pageTest(
  "a seed opens its brief, where waste and giving up solve nothing",
  { opens: "blank", reducedMotion: "reduce" },
  async ({ page, url }) => {
    const press = (name: string) => page.getByRole("button", { name }).click();
    await page.goto(`${url}#/learn/tolerance/your-turn?seed=abc`);
    await page.getByText("Give a whole number from 1 to 99999.").waitFor();
    await page.getByRole("link", { name: "Open the page without it" }).click();
    await page.getByRole("link", { name: yourTurnEn.another }).click();
    await page.waitForURL(/your-turn\?seed=\d{5}$/);
    await page.goto(`${url}#/learn/tolerance/your-turn?seed=4`);
    await page.getByText("Seed 4.").waitFor();

    await press(yourTurnEn.cannot);
    await page.getByText(yourTurnEn.titles.possible).waitFor();
    for (const site of "AAACCB") await press(`Add a member to zone ${site}`);
    await press(yourTurnEn.breakIt);
    await page.getByText("fewer than six members").waitFor();
    await press("Remove a member from zone B");
    await press(yourTurnEn.breakIt);

    await page.getByText(yourTurnEn.titles.cheapest).waitFor();
    await expect(page.getByRole("link", { name: yourTurnEn.run }), "it survives no site").toHaveCount(0);
    await expect(page.locator(TO_LESSON_7)).toHaveText([learnEn.nextLesson]);
  },
);

pageTest("an address that leads nowhere says so", "blank", async ({ page, url }) => {
  for (const address of ["#/lab/questions", "#/setup/check", "#/sizes", "#/watch/crashe"]) {
    await page.goto(url + address);

    await page.locator("[data-notice]").getByText(`There is nothing at ${address},`).waitFor();
  }
});

pageTest(
  "each brief marks the need that a wrong try breaks, and the last design is then run",
  { opens: "blank", reducedMotion: "reduce" },
  async ({ page, url }) => {
    const press = (name: string | RegExp) => page.getByRole("button", { name }).click();
    const tryWith = async (sites: string) => {
      for (const site of sites) await press(new RegExp(`^Add .* ${site}$`));
      await press(yourTurnEn.breakIt);
    };
    await page.goto(`${url}#/learn`);
    await page.getByRole("link", { name: yourTurnEn.invitation }).click();

    for (const [at, { wrong, marks, drawn, en, right }] of TRIES.entries()) {
      await page.locator(`[data-brief="brief ${at + 1}"]`).waitFor();
      await tryWith(wrong);
      await page.getByText(en).waitFor();
      await assertShown(() => marksOf(page), marks.join());
      await expect(page.locator("[data-state=upgraded]")).toHaveCount(drawn.upgraded);
      await expect(page.locator("[data-state=failed]")).toHaveCount(drawn.failed);
      await expect(page.locator(".site.isFailed")).toHaveCount(drawn.failedSites);
      await (right === null ? press(yourTurnEn.cannot) : tryWith(right));
      await page.getByRole("link", { name: yourTurnEn.brief(at + 1, true) }).waitFor();
      await expect(page.locator(TO_LESSON_7)).toHaveCount(1);
      if (at < 2) await page.getByRole("link", { name: yourTurnEn.next }).click();
    }

    await page.getByText("If a member in B wins an election, a write takes 61 ms").waitFor();

    await page.getByRole("link", { name: yourTurnEn.run }).click();
    await page.getByRole("button", { name: /^infra4, Site C/ }).waitFor();
    for (const name of ["Stop site A", "Write x=2", "Bring site A back", "Finish"]) await press(name);
    await page.getByRole("heading", { name: "What you now know" }).waitFor();
    await page.getByText("--sites 2+1+2 --rtt A-B=30,A-C=2,B-C=30").waitFor();
    await page.goto(`${url}#/learn`);
    await page.getByText(yourTurnEn.solved(3, 3)).waitFor();
  },
);

pageTest(
  "the needs are played in turn, the verdict comes last, and a change clears both",
  "blank",
  async ({ page, url }) => {
    const press = (name: string) => page.getByRole("button", { name }).click();
    await page.goto(`${url}#/learn/tolerance/your-turn?brief=1`);
    await press(yourTurnEn.breakIt);
    await page.getByText(yourTurnEn.refusals.empty).waitFor();
    for (const site of "ABC") await press(`Add a member to zone ${site}`);

    await press(yourTurnEn.breakIt);

    for (const marks of ["playing,open", "met,playing"]) {
      await assertShown(() => marksOf(page), marks);
      await expect(page.locator("[data-judgement]")).toHaveCount(0);
    }
    await page.getByText(yourTurnEn.titles.stops).waitFor();
    await press("any one zone fails");
    await page.getByText("Zone A failed", { exact: true }).waitFor();
    await press("Add a member to zone B");
    await assertShown(() => marksOf(page), "open,open");
    await expect(page.locator("[data-judgement]")).toHaveCount(0);
    await press(yourTurnEn.breakIt);
    await press(yourTurnEn.skip);
    await assertShown(() => marksOf(page), "broken,open");
  },
);

pageTest(
  "a broken design gets true advice, and can be undone, started over, or mended by the hints",
  { opens: "blank", reducedMotion: "reduce" },
  async ({ page, url }) => {
    const press = (name: string) => page.getByRole("button", { name }).click();
    const members = page.getByRole("button", { name: "Remove a member" });
    await page.goto(`${url}#/learn/tolerance/your-turn?brief=2`);
    await press("Hint");
    await press("Show me");
    await page.getByText(yourTurnEn.titles.impossible).waitFor();

    await page.getByRole("link", { name: yourTurnEn.next }).click();
    for (const site of "AABCC") await press(`Add a member to site ${site}`);
    await press(yourTurnEn.breakIt);
    await page.getByText(yourTurnEn.advice.remove).waitFor();
    await expect(page.locator(".site .remove")).toHaveCount(6);
    await page.getByRole("link", { name: yourTurnEn.leave }).waitFor();

    await press("Start over");
    await expect(members).toHaveCount(1);
    await press("Undo");
    await expect(members).toHaveCount(6);

    await press("Hint");
    await page.getByText("half of your members. Remove one from site A.").waitFor();
    await press("Show me");
    await expect(members).toHaveCount(5);
    await press("Show me");
    await page.getByText(yourTurnEn.titles.cheapest).waitFor();
  },
);

function marksOf(page: Page): Promise<string> {
  return page.evaluate(() =>
    [...document.querySelectorAll("[data-mark]")].map((one) => one.getAttribute("data-mark")).join()
  );
}
