/// <reference lib="dom" />
// The default screen of Watch, on live workers and by its visible buttons.

import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { showAllControls } from "../lessons/page_steps.ts";
import { browserTest } from "../support/browser.ts";
import { assertShown, expect } from "../support/shown.ts";
import { violationsOf, waitForAllMembers } from "../support/watch_steps.ts";
import { accountOf } from "../support/page_parts.ts";

declare const flotilla: FlotillaConsole;

const says = (page: Page, words: RegExp) =>
  accountOf(page).locator("li", { hasText: words }).last().waitFor();
const valuesOn = (page: Page) =>
  page.locator("[data-value]").evaluateAll((all) => all.map(({ dataset }) => dataset["value"]).sort().join());

function isInView(part: Locator): Promise<boolean> {
  return part.evaluate((node) =>
    new Promise<boolean>((resolve) =>
      new IntersectionObserver(([seen]) => resolve(seen!.intersectionRatio > 0.99)).observe(node)
    )
  );
}

/** Presses a button without scrolling to it. */
async function press(page: Page, name: string | RegExp): Promise<void> {
  const button = page.getByRole("button", { name, exact: true });
  await assertShown(() => isInView(button), true);
  await button.click();
}

async function openWatch(page: Page): Promise<void> {
  await press(page, "Skip the intro");
  await page.evaluate(() => flotilla.speed(1 / 8));
  await waitForAllMembers(page);
}

for (const [width, height, isSplit] of [[1366, 768, false], [390, 740, true]] as const) {
  const title = `the partition story waits at each step at ${width}×${height}${
    isSplit ? ", through a split vote" : ""
  }`;
  browserTest(title, "site", async ({ page }) => {
    await page.setViewportSize({ width, height });
    const step = async (name: string | RegExp) => {
      await page.locator("[data-story=waiting]").getByRole("button", { name }).waitFor();
      await page.locator("[data-clock=paused]").waitFor();
      await press(page, name);
    };

    await press(page, "Cause a partition");
    await step(/^Cut off infra/);
    const old = (await page.evaluate(() => flotilla.leader()))!;
    await step(`Write to ${old}`);
    await says(page, /Still waiting, with a copy on 1 of 3 disks/);
    await page.getByRole("button", { name: "See the election" }).waitFor();
    if (isSplit) await startRivalCampaigns(page, old);
    await step("See the election");
    await step(new RegExp(`^Write to (?!${old})`));
    await step("Read on both sides");
    await says(page, /Got x=1\. Stale: x=3 was already committed/);
    await assertShown(() => valuesOn(page), "1,3,3");
    await step("Heal the network");
    await step("Keep playing");

    await page.locator("[data-clock=running]").waitFor();
    await assertShown(() => valuesOn(page), "3,3,3");
    await says(page, new RegExp(`${old} discarded x=2`));
    const election = (await accountOf(page).innerText()).split("You cut off")[1]!;
    assert.match(election, isSplit ? /split vote[^]*won/ : /won\s+term \d+\s+with 2 of 3 votes/);
    assert.equal(await page.evaluate(() => flotilla.run().kind), "live");
    await press(page, "Write x=4");
    await assertShown(() => valuesOn(page), "4,4,4");
  });
}

/**
 * Does what two timers do that run out together. It calls the workers directly, as Comlink would, because an
 * action of the visitor ends the story.
 */
async function startRivalCampaigns(page: Page, leader: string): Promise<void> {
  for (const worker of page.workers()) {
    await worker.evaluate((leader) => {
      if (!/infra/.test(self.name) || self.name.includes(leader)) return;
      const argumentList = [-1, { kind: "campaign" }].map((value) => ({ type: "RAW", value }));
      dispatchEvent(
        new MessageEvent("message", {
          data: { id: "rival", type: "APPLY", path: ["request"], argumentList },
        }),
      );
    }, leader);
  }
}

browserTest(
  "an action of the visitor's own ends the story, and the clock runs on",
  "site",
  async ({ page }) => {
    await press(page, "Cause a partition");
    await page.locator("[data-story=waiting]").waitFor();

    await page.keyboard.press("x");

    await page.getByRole("button", { name: /^Restart infra/ }).waitFor();
    await page.locator("[data-clock=running]").waitFor();
  },
);

browserTest(
  "Why? shows the ballot, replays it, and loads the code that the members run",
  "site",
  async ({ page }) => {
    await openWatch(page);
    const loaded = () =>
      page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name).join());
    const places = () =>
      page.locator("[data-tool]").evaluateAll((all) =>
        all.map((one) => Math.round(one.getBoundingClientRect().x))
      );
    const before = await places();
    await press(page, "Crash the leader");
    const won = accountOf(page).locator("[data-section=crash] li", { hasText: / won / }).first();

    await won.getByRole("button", { name: "Why?" }).click();

    await expect(won).toHaveText(/timer ran out after \d+ ms[^]*voted for itself[^]*was down/, {
      useInnerText: true,
    });
    assert.deepEqual(await places(), before, "the buttons keep their places");
    await expect(page.locator(".member .selected-halo")).toHaveCount(2);
    assert.deepEqual(await violationsOf(page, "main"), []);

    await press(page, "Replay");
    await expect(page.locator("[data-headline] h2")).toHaveText(/No leader|split vote/, {
      useInnerText: true,
    });
    const next = won.getByRole("button", { name: /^Next step/ });
    const stepCount = Number(/\/(\d+)/.exec(await next.innerText())![1]);
    for (let step = 1; step < stepCount; step++) await next.filter({ hasText: `(${step}/` }).click();
    await expect(page.locator("[data-step]")).toHaveText(/is the leader in term/, { useInnerText: true });
    await won.getByRole("button", { name: /^Back to the present/ }).click();

    assert.doesNotMatch(await loaded(), /RuleSheet/);
    await press(page, "The rule and its code");
    const code = (await page.locator("dialog code", { hasText: "function isUpToDate" }).textContent())!;
    const source = await Deno.readTextFile(new URL("../../core/member/raft/rules.ts", import.meta.url));
    assert(code.includes("return") && source.includes(`${code}\n\n`), code);
    await page.getByRole("link", { name: /without this rule/ }).first().click();
    await page.waitForURL(/gallery\/oneVotePerTerm/);
  },
);

browserTest(
  "a write in the minority says why it fails, and Events keeps the disks of the commit",
  "site",
  async ({ page }) => {
    await openWatch(page);
    const follower = await page.evaluate(() =>
      flotilla.members().find(({ role }) => role === "follower")!.name
    );
    await page.locator(`[data-member=${follower}]`).click({ button: "right" });
    await page.getByRole("menuitem", { name: "Isolate" }).click();
    await expect(page.locator("[data-headline] h2")).toHaveText(
      RegExp(`carry on.\\s+${follower} cannot commit`),
      { useInnerText: true },
    );
    await accountOf(page).locator("[data-section=isolate] li", {
      hasText: RegExp(`${follower} tried.* to start an election while it could not reach a quorum`),
    }).first().waitFor();

    await press(page, "Write x=1");
    await press(page, "Write through which member?");
    await page.getByRole("menuitem", { name: `Through ${follower}` }).click();
    await says(page, /Timed out: no leader known/);
    await press(page, "Heal the network");
    await assertShown(() => valuesOn(page), "1,1,1");

    await page.keyboard.press("l");
    await page.locator(".pane.events").getByText("x=1 is on 2 of 3 disks: committed.").waitFor();
  },
);

browserTest(
  "after Undo, the page says that the run is not saved, and leads back",
  "site",
  async ({ page }) => {
    await openWatch(page);
    await press(page, "Write x=1");
    await says(page, /Committed/);
    await press(page, "Crash the leader");
    assert.equal(await page.locator("[data-unsaved]").count(), 0);

    await press(page, "Undo");
    await page.getByText("This run is not saved.").waitFor();
    await expect(accountOf(page)).toHaveText(/^(?![^]*You crashed)[^]*You wrote x=1/, { useInnerText: true });
    await press(page, "Back to your saved cluster");

    await page.locator("[data-unsaved]").waitFor({ state: "detached" });
    await page.waitForFunction(() => flotilla.run().kind === "live" && flotilla.leader() !== null);
  },
);

browserTest(
  "All controls is off at first and is remembered, and short windows show every member",
  "site",
  async ({ page }) => {
    await openWatch(page);
    await expect(page.locator("[data-drawer], [data-seed], select, .match-mark")).toHaveCount(0);
    const hiddenCount = async () =>
      (await Promise.all([0, 1, 2].map((at) => isInView(page.locator("[data-member] .disc").nth(at)))))
        .filter((is) => !is).length;

    for (const [width, height] of [[683, 325], [844, 390]] as const) {
      await page.setViewportSize({ width, height });
      await page.locator(width < 800 ? ".phone" : ".app").waitFor();
      await assertShown(hiddenCount, 0);
    }
    await page.keyboard.press("l");
    await page.locator(".pane.events").waitFor();
    await assertShown(hiddenCount, 0);

    await page.getByRole("switch", { name: "All controls" }).click();
    await page.reload();
    await page.locator("[data-drawer=events]").waitFor();
  },
);

browserTest(
  "the account beside a lesson follows a window that narrows and widens",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/election`);
    await showAllControls(page);
    await accountOf(page).waitFor();

    await page.setViewportSize({ width: 820, height: 1100 });
    await page.locator("[data-newest]").waitFor({ state: "attached" });
    await page.setViewportSize({ width: 1366, height: 768 });

    await accountOf(page).waitFor();
  },
);

browserTest(
  "one press each stages a split vote, two leaders and an isolated follower",
  "site",
  async ({ page }) => {
    const choose = async (name: string) => {
      await press(page, "Partition");
      assert.doesNotMatch(await page.getByRole("menu").innerText(), /iptables|Add infra/);
      await page.getByRole("menuitem", { name }).click();
    };
    const startOver = async () => {
      await page.evaluate(() => flotilla.startOver({ size: 5, rules: "textbook" }));
      await page.evaluate(() => flotilla.speed(1 / 8));
      await page.waitForFunction(() =>
        flotilla.members().every(({ joined, applied }, _, all) =>
          joined === 5 && all.every(({ lastIndex }) => lastIndex === applied)
        )
      );
    };
    await openWatch(page);

    await startOver();
    await choose("Leave the leader with a minority");
    await page.locator("[data-headline]").getByText(/^Two leaders/).waitFor();
    await says(page, /won term.*was still the leader/);
    await startOver();
    await choose("Isolate a follower");
    await says(page, /campaigned in terms \d+ to \d+ while it could not reach a quorum/);
    await startOver();
    // A busy machine must start all campaigns within one message's flight.
    await page.evaluate(() => flotilla.speed(1 / 80));
    await choose("Cause a split vote");
    await says(page, /campaigned in|is asking for votes/);
    await page.evaluate(() => flotilla.speed(1 / 8));
    await says(page, /a split vote/);
  },
);

browserTest(
  "Start over keeps the size, and empties the store, the account and the stage",
  "site",
  async ({ page }) => {
    await openWatch(page);
    await page.evaluate(() => flotilla.put("old", "1"));
    await says(page, /Committed/);
    await page.locator("[data-copy]").first().waitFor();

    await page.locator("[data-placement]").click();
    await page.locator("[data-placement-form]").getByRole("button", { name: "Start over" }).click();

    await expect(accountOf(page)).toHaveText(/^The cluster started(?![^]*You wrote)[^]* won\s/, {
      useInnerText: true,
    });
    await expect(page.locator("[data-copy]")).toHaveCount(0);
    assert.equal(await page.evaluate(() => flotilla.members().length), 3);
    assert.equal(await page.evaluate(() => flotilla.get("old")), null);
  },
);
