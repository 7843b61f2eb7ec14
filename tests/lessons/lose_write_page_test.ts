// "Lose a write" in the lesson on commits.

import { pageTest } from "../support/in_process.ts";
import { expect } from "../support/shown.ts";
import { waitForPhase } from "./page_steps.ts";

pageTest(
  "the reader loses a write on two disks, and cannot lose one on three",
  "blank",
  async ({ page, url }) => {
    const press = (name: string) => page.getByRole("button", { name }).click();
    const says = (text: string) => page.locator("[data-caption]").getByText(text).waitFor();
    await page.goto(`${url}#/learn/commit/lose`);

    await press("infra2: Campaign");
    await says("That committed it.");
    await press("Try again");
    await press("infra5: Campaign");
    await says("Only infra1 still has y=2.");
    await press("infra1: Restart");
    await says("y=2 is gone from every disk.");
    await press("Next step");

    await press("infra5: Campaign");
    await says("infra2 and infra3 refused: infra5’s log is older, and lacks y=2.");
    await press("infra2: Crash");
    await press("infra3: Isolate");
    await press("infra4: Campaign");
    await says("infra1, infra2 and infra3 are down or cut off");
    await press("It cannot be done");

    await waitForPhase(page, "revealed");
    await page.getByRole("heading", { name: "majorities overlap" }).waitFor();
    await expect(page.locator("[data-server=infra3] [data-vote=olderLog]")).toHaveCount(1);
  },
);
