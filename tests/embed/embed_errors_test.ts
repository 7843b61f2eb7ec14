// An embed that cannot be shown tells the page's author why.

import assert from "node:assert/strict";
import { pageTest } from "../support/in_process.ts";

for (
  const [query, why] of [["n=12", /members must be from 1 to 9/], ["sites=2+x", /cannot be shown/]] as const
) {
  pageTest(`an embed of ${query} names the mistake, and no sender`, "blank", async ({ page, url }) => {
    await page.goto(`${url}?embed=1#/run?${query}`);

    const text = await page.locator("[data-embed=error] .warn").innerText();

    assert.match(text, why);
    assert.doesNotMatch(text, /sender|Your cluster/);
  });
}
