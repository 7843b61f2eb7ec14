// The ten-minute route on sizing.

import { pageTest } from "../../support/in_process.ts";
import { assertShown } from "../../support/shown.ts";
import { waitForPhase } from "../page_steps.ts";

pageTest("each size on which the reader stops writes fills in its row", "blank", async ({ page, url }) => {
  const cells = async () => (await page.locator("[data-sizes] tbody td").allInnerTexts()).join(", ");
  const press = async (...names: string[]) => {
    for (const name of names) await page.getByRole("button", { name }).click();
  };
  await page.goto(`${url}#/learn?part=sizing`);
  await page.getByText("The ten-minute route").waitFor();
  await page.getByRole("link", { name: "Three or five?" }).click();

  await press("infra1: Crash");
  await page.getByText("The write x=1 succeeded.").waitFor();
  await assertShown(cells, "?, ?, ?, ?, ?, ?, ?, ?, ?");
  await press("infra2: Crash");
  await assertShown(cells, "2, 1, 2 of 3, ?, ?, ?, ?, ?, ?");
  await press("Continue", "Undo");
  await assertShown(cells, "?, ?, ?, ?, ?, ?, ?, ?, ?");
  await press("infra3: Crash", "Continue", "infra4: Crash", "infra3: Crash");
  await press("Continue", "infra5: Crash", "infra1: Crash", "infra2: Crash");

  await waitForPhase(page, "revealed");
  await assertShown(cells, "2, 1, 2 of 3, 2, 1, 3 of 4, 3, 2, 3 of 5");
});

pageTest("an address that names no lesson or step lists the lessons", "blank", async ({ page, url }) => {
  for (const address of ["4", "4/2", "odd-sizes", "tolerance/2", "tolerance/revive", "explain/sizing"]) {
    await page.goto(`${url}#/learn/tolerance/half`);
    await page.waitForSelector("[data-lesson='04-tolerance'][data-step=half]");

    await page.goto(`${url}#/learn/${address}`);

    await page.getByText("There is no lesson or step at this address.").waitFor();
    await page.getByRole("link", { name: /three or five/i }).waitFor();
  }
});
