// A control that changes a design or a picture says the result.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { listen } from "../../support/announcements.ts";
import { pageTest } from "../../support/in_process.ts";
import { assertShown } from "../../support/shown.ts";

const press = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name }).first().press("Enter");

const WORDS = {
  "en-US": {
    add: (zone) => `Add a member to zone ${zone}`,
    design: "Zone A has two members. Zone B has one member. That is three in all.",
    breakIt: "Try to break it",
    verdict: ["Zone A fails.", "It breaks: writes stop.", "More than half must be left. Add members."],
  },
  "zh-CN": {
    add: (zone) => `在可用区 ${zone} 添加`,
    design: "可用区 A 有 2 个成员。可用区 B 有 1 个成员。共 3 个。",
    breakIt: "试着弄垮它",
    verdict: ["可用区 A 宕机。", "没扛住：写入停止了。", "剩下的成员必须过半。请增加成员。"],
  },
};

for (const [locale, words] of Object.entries(WORDS)) {
  const visitor = { opens: "blank", locale } as const;

  pageTest(`a design and its verdict are each spoken once (${locale})`, visitor, async ({ page, url }) => {
    await page.goto(`${url}#/learn/tolerance/your-turn`);
    await page.waitForSelector("[data-brief]");
    const heard = await listen(page);

    for (const zone of "AAB") await press(page, words.add(zone));
    await assertShown(heard, [words.design]);
    await press(page, words.breakIt);
    await page.waitForSelector("[data-judgement]");
    await page.waitForTimeout(2_000);

    assert.deepEqual(await heard(), [words.design, ...words.verdict]);
  });
}

pageTest("a design is not spoken once its page is left", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/tolerance/your-turn`);
  await page.waitForSelector("[data-brief]");
  const heard = await listen(page);

  await press(page, "Add a member to zone A");
  await page.goto(`${url}#/snapshot`);
  await page.waitForTimeout(2_000);

  assert.doesNotMatch(`${await heard()}`, /Zone A/);
});

pageTest("two clicks move a member in Sizing, which says the result", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/lab?sites=1%2B1%2B1`);
  const heard = await listen(page);

  await page.getByRole("button", { name: "Move a member from C" }).click();
  await page.getByRole("button", { name: "Move it to A" }).click();

  await assertShown(heard, /2 in A, 1 in B.*but not (site|zone) A/);
});

pageTest("Sizing says that a fourth member survives no more than three", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/lab?sites=1%2B1%2B1`);
  const heard = await listen(page);

  await press(page, /^Add a (site|zone)/);

  await assertShown(heard, /^Four members: 1 in A, 1 in B, 1 in C, 1 in D\. Survives losing any one member/);
});

pageTest("a split says what each side can do, and then that it is solved", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/two-majorities/jump`);
  await page.click("[data-option]");
  await page.waitForSelector("[data-board] .acts");
  await page.waitForTimeout(2_000);
  const heard = await listen(page);

  await press(page, /^infra3:/);

  await assertShown(
    heard,
    /^Lacks the latest entry: elects a leader\. Has the latest entry: elects a leader\.,Two leaders in one term/,
  );
});

pageTest("a reordered step says its new place", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/moving-members/move`);
  await page.waitForSelector("[data-option]");
  const heard = await listen(page);

  await press(page, /^Move down/);

  await assertShown(heard, ["It is now step 2 of 4."]);
});

pageTest("a goal says each new cluster, and that a move is undone", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/tolerance`);
  await page.waitForSelector("[data-move]");
  const heard = await listen(page);

  await press(page, "infra1: Crash");
  await assertShown(heard, /succeeded/);
  await press(page, "Undo");
  await assertShown(heard, /Undone\.,The cluster has 3 members\. It is your move\.$/);
  await press(page, "infra1: Crash");
  await press(page, "infra2: Crash");
  await press(page, "Continue");

  await assertShown(heard, /The cluster has 4 members\. It is your move\.$/);
});
