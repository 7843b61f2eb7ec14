// An embed that cannot be shown tells the page's author why.

import assert from "node:assert/strict";
import { pageTest } from "../support/in_process.ts";

for (
  const [query, why] of [
    ["n=12", /members, must be from 1 to 9/],
    ["sites=2+x", /cannot be shown/],
    ["n=5&r=papr", /"r" must be one of etcd, textbook, paper/],
    ["members=5", /no field "members"/],
  ] as const
) {
  pageTest(`an embed of ${query} names the mistake, and no sender`, "blank", async ({ page, url }) => {
    await page.goto(`${url}?embed=1#/run?${query}`);

    const text = await page.locator("[data-embed=error] .warn").innerText();

    assert.match(text, why);
    assert.doesNotMatch(text, /sender|Your cluster/);
  });
}

for (
  const [address, why] of [
    ["?embed=1&theme=purple#/run?n=5", /^theme=purple: Give one of light, dark, auto/],
    ["?embed=1#/moments/split-vote?speed=2", /^speed=2: There is no such setting/],
  ] as const
) {
  pageTest(`the embed ${address} names the mistake beside its cluster`, "blank", async ({ page, url }) => {
    await page.goto(url + address);

    assert.match(await page.locator("[data-notice]").innerText(), why);
    await page.locator("[data-member=infra1]").waitFor();
  });
}

pageTest(
  "an embed takes its options after the #, in a page of any language",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}?embed=1&lang=fr#/run?n=5&theme=dark&utm_source=blog`);

    await page.locator("[data-member=infra5]").waitFor();

    assert.equal(await page.evaluate(() => document.documentElement.dataset.theme), "dark");
    assert.equal(await page.locator("[data-notice]").count(), 0);
  },
);
