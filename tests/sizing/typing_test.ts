// An answer belongs to the text in the field. These tests type key by key, so they pass through every beginning
// of a text.

import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { pageTest } from "../support/in_process.ts";
import { assertShown, expect } from "../support/shown.ts";
import { headline as verdict, open, placementField, press } from "./page_steps.ts";

const STILL = { opens: "blank", reducedMotion: "reduce" } as const;
const START = "#/lab?sites=1";

const notice = (page: Page) => page.locator("[data-no-answer]");
const setUp = (page: Page) => page.getByRole("link", { name: /^Set/ });
const parameter = (page: Page, name: string) => () => new URLSearchParams(page.url().split("?")[1]).get(name);

/** Replaces the field's text, with time between the keys for the address to follow. */
async function type(page: Page, field: Locator, text: string): Promise<void> {
  await field.fill("");
  for (const key of text) {
    await page.keyboard.type(key);
    await page.waitForTimeout(300);
  }
}

const REFUSED = {
  "3 masters + 2 nodes": "“masters” and “nodes”",
  "3 masters + 2 workers": "“workers”",
  "2 nodes + 1 arbiter": "“arbiter”",
  "两台，三个节点": "“台” and “节点”",
  "三台，三副本": "“台” and “副本”",
  "2 DCs of 3 nodes": "“2 DCs” and “3 nodes”",
  "New York, Oslo": "“New York” cannot name a site",
  "两地三中心": "How many members",
  "5 nodes in 3 regions or so": "“or”",
};

pageTest(
  "refused text gets no answer, and neither the address nor a link takes its beginning",
  STILL,
  async ({ page, url }) => {
    for (const [text, why] of Object.entries(REFUSED)) {
      await open(page, url + START);
      await page.waitForURL(/release=/);
      const before = page.url();

      await type(page, placementField(page), text);
      assert.equal(await setUp(page).getAttribute("href"), null, text);
      await page.keyboard.press("Enter");

      assert.equal(await verdict(page).isVisible(), false, text);
      assert.ok((await notice(page).innerText()).includes(why), text);
      await assertShown(() => page.url(), before);
      for (const name of ["Copy link", "Copy as text", "Print"]) {
        await expect(page.getByRole("button", { name, exact: true })).toBeDisabled();
      }
    }
  },
);

const READ = {
  "2+2+1": "2 2 1",
  "three nodes": "3",
  "zone A: 2, zone B: 2, zone C: 1": "2 2 1",
  "5 nodes across 3 availability zones": "2 2 1",
  "3 voters + 1 learner": "3 1L",
  "2 in DC1, 1 in DC2": "DC1=2,DC2=1",
  "3个机房，每个机房一个节点": "1 1 1",
  "机房A：3个节点，机房B：2个成员": "机房A=3,机房B=2",
};

pageTest(
  "an answer stays in sight at every key of a text that is read in the end",
  STILL,
  async ({ page, url }) => {
    await open(page, url + START);
    for (const [text, sites] of Object.entries(READ)) {
      await placementField(page).fill("");
      for (const key of text) {
        await page.keyboard.type(key);
        await page.waitForTimeout(300);
        assert.ok(await verdict(page).isVisible(), `${text} at ${key}`);
      }

      await assertShown(parameter(page, "sites"), sites);
      await expect(placementField(page)).toHaveValue(text);
    }
  },
);

pageTest(
  "a pause or leaving the field withdraws the answer, and finishing the text brings it back",
  STILL,
  async ({ page, url }) => {
    await open(page, url + START);

    await type(page, placementField(page), "2+");
    await verdict(page).waitFor({ state: "hidden" });
    await page.keyboard.type("1");
    assert.ok(await verdict(page).isVisible());
    await assertShown(parameter(page, "sites"), "2 1");
    await page.keyboard.type("+");
    await placementField(page).blur();

    assert.equal(await verdict(page).isVisible(), false);
    await assertShown(parameter(page, "sites"), "1");
  },
);

pageTest(
  "Enter makes a text the one to return to, but a visit to another window does not",
  STILL,
  async ({ page, url }) => {
    await open(page, url + START);
    await type(page, placementField(page), "3");
    await page.keyboard.press("Enter");

    await page.keyboard.type(" masters + 2");
    await placementField(page).dispatchEvent("blur");
    await assertShown(parameter(page, "sites"), "3 2");
    await page.keyboard.type(" nodes\n");

    await assertShown(parameter(page, "sites"), "3");
    await press(page, "Undo my edit");
    await expect(placementField(page)).toHaveValue("3");
    assert.match(await setUp(page).getAttribute("href"), /sites=3&/);
  },
);

pageTest("time spent in an input method is no pause", STILL, async ({ page, url }) => {
  await open(page, url + START);
  await placementField(page).focus();

  await placementField(page).evaluate((input) => {
    input.value = "san'ge";
    input.dispatchEvent(
      new input.ownerDocument.defaultView.InputEvent("input", { bubbles: true, isComposing: true }),
    );
  });
  await page.waitForTimeout(5_000);

  assert.ok(await verdict(page).isVisible());
  await placementField(page).dispatchEvent("compositionend");
  await verdict(page).waitFor({ state: "hidden" });
});

pageTest("a link with a refused placement gets no answer", STILL, async ({ page, url }) => {
  await page.goto(`${url}#/lab?sites=3+masters,2+nodes`);

  await notice(page).getByText("“masters” and “nodes”").waitFor();
  assert.equal(await verdict(page).isVisible(), false);
});

pageTest(
  "a refused quantity or round trip withdraws the answers, and other fields keep their edits",
  STILL,
  async ({ page, url }) => {
    await open(page, `${url}#/lab?sites=2+1&writes=7&rtt=A-B=9`);
    await press(page, /^Round trips/);
    await type(page, page.getByRole("textbox", { name: "A–B" }), "30 km");
    assert.ok(await verdict(page).isVisible());
    await press(page, /^Workload/);
    await type(page, page.getByLabel("Writes per second"), "500 pods");
    await type(page, page.getByLabel("Keys", { exact: true }), "1.5k");

    assert.equal(await verdict(page).isVisible(), false);
    await assertShown(
      () => ["rtt", "writes", "keys"].map((name) => parameter(page, name)()).join(" "),
      "A-B=9 7 1.5k",
    );
    await notice(page).getByText("correct “Round trips”").waitFor();
    await press(page, "Undo my edit");
    await notice(page).getByText("correct “Writes per second”").waitFor();
    await page.getByLabel("Preset").selectOption("patroni");
    await verdict(page).waitFor();
  },
);

pageTest("a refused second placement withdraws only the comparison", STILL, async ({ page, url }) => {
  await open(page, `${url}#/lab?sites=3&vs=1+1+1`);

  await type(page, page.getByLabel("Compared with"), "3 masters + 2 nodes\n");

  assert.ok(await verdict(page).isVisible());
  assert.equal(await page.locator("[data-loss]").first().isVisible(), false);
  assert.equal(await page.getByRole("button", { name: /^Use/ }).count(), 0);
  await assertShown(parameter(page, "vs"), "1 1 1");
});

pageTest(
  "a refused limit withdraws the recommendation, and the address keeps the earlier one",
  STILL,
  async ({ page, url }) => {
    await open(page, `${url}#/lab/planner?within=20`, { folds: [] });
    await press(page, /^Limits/);

    await type(page, page.getByLabel("Slowest write"), "50 km\n");

    assert.equal(await verdict(page).isVisible(), false);
    await assertShown(parameter(page, "latency"), "20");
  },
);
