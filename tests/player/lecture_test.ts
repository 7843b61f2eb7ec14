// A recorded lecture, with crashes and a lagging follower, as its reader sees it.

import assert from "node:assert/strict";
import { pageTest } from "../support/in_process.ts";
import { accountOf } from "../support/page_parts.ts";

const LINK = Deno.readTextFileSync("tests/player/format_12/link_lecture.txt").trim();

pageTest(
  "a write after a rewind shows at once, and no read comes before it",
  "blank",
  async ({ page, url }) => {
    await page.goto(url + LINK);
    await accountOf(page).getByText("won term 4").waitFor();
    await page.evaluate(() => flotilla.lookAt(10_100));

    await page.getByRole("button", { name: /^Write x/ }).click();

    await accountOf(page).getByText("You wrote x=2").waitFor();
    assert.doesNotMatch(await page.locator("main").innerText(), /\\x00/);
  },
);

pageTest(
  "the label of a lagging follower's next index stands beside its marker",
  "blank",
  async ({ page, url }) => {
    await page.goto(url + LINK);

    assert.equal((await page.locator("[data-next] text").innerText()).trim(), "next");
  },
);
