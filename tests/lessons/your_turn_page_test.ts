// "Your turn" in the page, and addresses that name no brief.

import { yourTurnEn } from "#web/pages/lessons/your_turn/en.ts";
import { pageTest } from "../support/in_process.ts";
import { TRIES } from "./your_turn_tries.ts";

pageTest(
  "a seed opens its brief, where waste and giving up solve nothing",
  "blank",
  async ({ page, url }) => {
    const press = (name: string) => page.getByRole("button", { name }).click();
    await page.goto(`${url}#/learn/explain/sizing?seed=abc`);
    await page.getByText("This address names no brief").waitFor();
    await page.getByRole("link", { name: yourTurnEn.another }).click();
    await page.waitForURL(/your-turn\?seed=\d+$/);
    await page.goto(`${url}#/learn/tolerance/your-turn?seed=4`);
    await page.getByText("Seed 4.").waitFor();

    await press(yourTurnEn.cannot);
    await page.getByText(yourTurnEn.titles.possible).waitFor();
    for (const site of "AAACCBB") await press(`Add a member to zone ${site}`);
    await page.getByText("That zone has no more machines.").waitFor();
    await press(yourTurnEn.breakIt);
    await page.getByText("fewer than six members").waitFor();
    await press("Remove a member from zone B");
    await press(yourTurnEn.breakIt);

    await page.getByText("--sites A=3,C=2").waitFor();
  },
);

pageTest("an address that leads nowhere says so", "blank", async ({ page, url }) => {
  for (const address of ["#/lab/cheap", "#/learn/tolerance/never", "#/sizes"]) {
    await page.goto(url + address);

    await page.getByRole("alert").getByText(`There is nothing at ${address},`).waitFor();
  }
});

pageTest(
  "each brief explains a wrong try, and is then solved",
  { opens: "blank", reducedMotion: "reduce" },
  async ({ page, url }) => {
    const press = (name: string | RegExp) => page.getByRole("button", { name }).click();
    const tryWith = async (sites: string) => {
      for (const site of sites) await press(new RegExp(`^Add .* ${site}$`));
      await press(yourTurnEn.breakIt);
    };
    await page.goto(`${url}#/learn`);
    await page.getByRole("link", { name: yourTurnEn.invitation }).click();

    for (const [at, { wrong, en, right }] of TRIES.entries()) {
      await page.locator(`[data-brief="brief ${at + 1}"]`).waitFor();
      await tryWith(wrong);
      await page.getByText(en).waitFor();
      await press(yourTurnEn.change);
      await (right === null ? press(yourTurnEn.cannot) : tryWith(right));
      await page.getByRole("link", { name: yourTurnEn.brief(at + 1, true) }).waitFor();
      if (at < 2) await page.getByRole("link", { name: yourTurnEn.next }).click();
    }

    await page.goto(`${url}#/learn`);
    await page.getByText(yourTurnEn.solved(3, 3)).waitFor();
  },
);
