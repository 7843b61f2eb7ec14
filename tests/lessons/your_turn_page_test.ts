// "Your turn" in the page, and addresses that name no brief.

import { yourTurnEn } from "#web/pages/lessons/your_turn/en.ts";
import { pageTest } from "../support/in_process.ts";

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
