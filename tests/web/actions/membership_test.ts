/// <reference lib="dom" />
// Members are added, promoted, wiped and removed.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { showAllControls } from "../../lessons/page_steps.ts";
import { pageTest } from "../../support/in_process.ts";
import { quorumOf } from "../../support/page_parts.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { openPlayground, openRun } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "a learner joins and becomes a voter, and a removed member is gone, also after a reload",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.evaluate(() => flotilla.put("x", "1"));
    await showAllControls(page);
    await page.locator("[data-tool=cluster]").click();
    await page.getByRole("menuitem", { name: /Add infra4 as learner/ }).click();
    await page.waitForSelector("[data-member=infra4][data-role=learner]");
    await page.waitForFunction(() =>
      flotilla.members().length === 4 && new Set(flotilla.members().map(({ hash }) => hash)).size === 1
    );
    // Four members, three votes: the quorum stays two.
    await quorumOf(page).getByText(/Quorum is 2 of 3/).waitFor();

    await page.locator("[data-member=infra4]").first().click({ button: "right" });
    await page.getByRole("menuitem", { name: /Promote/ }).click();
    await page.waitForSelector("[data-member=infra4][data-role=follower]");
    await quorumOf(page).getByText(/Quorum is 3 of 4/).waitFor();

    const other = await page.evaluate(() =>
      flotilla.members().map(({ name }) => name).find((name) =>
        name !== flotilla.leader() && name !== "infra4"
      )!
    );
    await page.evaluate((name) => flotilla.remove(name), other);
    await page.waitForSelector(`[data-member=${other}]`, { state: "detached" });
    await quorumOf(page).getByText(/Quorum is 2 of 3/).waitFor();

    await page.reload();
    await page.waitForSelector("[data-member]");
    await page.waitForFunction(() => flotilla.leader() !== null);
    const names = await page.evaluate(() => flotilla.members().map(({ name }) => name));
    assert.deepEqual(names, ["infra1", "infra2", "infra3", "infra4"].filter((name) => name !== other));
    await page.evaluate(() => flotilla.speed(1));
    await page.evaluate(() => flotilla.put("x", "2"));
    await page.waitForFunction(() => new Set(flotilla.members().map(({ hash }) => hash)).size === 1);
  },
);

pageTest(
  "a wiped member is refused while its peers run; another member takes its place",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.evaluate(() => flotilla.put("x", "1"));
    const victim = await page.evaluate(() =>
      flotilla.members().map(({ name }) => name).find((name) => name !== flotilla.leader())!
    );
    const early = await page.evaluate(
      (name) => flotilla.wipe(name).catch((error: Error) => error.message),
      victim,
    );
    assert.match(String(early), /crash it first/);
    await page.evaluate((name) => flotilla.crash(name), victim);
    await page.locator(`[data-member=${victim}]`).first().click({ button: "right" });
    await page.getByRole("menuitem", { name: "Disk and clock faults" }).click();
    await page.getByRole("menuitem", { name: /Wipe its disk/ }).click();
    await page.evaluate(async (name) => {
      await flotilla.restart(name).catch(() => {});
    }, victim);
    await page.waitForSelector(`[data-member=${victim}][data-state=refused]`);
    await page.reload();
    await page.waitForSelector(`[data-member=${victim}][data-state=refused]`);
    await page.waitForFunction(() => flotilla.leader() !== null);
    await page.evaluate(() => flotilla.speed(1));
    // A new leader accepts no change of members before it has applied the entries in its log; etcd lets the
    // request time out.
    await page.waitForFunction(() =>
      flotilla.members().some(({ role, applied, lastIndex }) => role === "leader" && applied === lastIndex)
    );
    await page.evaluate((name) => flotilla.remove(name), victim);
    await page.waitForSelector(`[data-member=${victim}]`, { state: "detached" });
    await page.evaluate(() => flotilla.addMember());
    await page.waitForFunction(() =>
      flotilla.members().length === 3 && new Set(flotilla.members().map(({ hash }) => hash)).size === 1
    );
    assert.equal((await page.evaluate(() => flotilla.get("x")))?.value, "1");
  },
);

pageTest(
  "a member whose addition timed out is there once the others agree",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    const followers = await page.evaluate(() =>
      flotilla.members().map(({ name }) => name).filter((name) => name !== flotilla.leader())
    );
    const answer = await page.evaluate(async (names) => {
      // They still confirm the leader, so it appends the change.
      await Promise.all(names.map((name) => flotilla.slowDisk(name, 10_000)));
      return await flotilla.addMember().then(() => "added", (error: Error) => error.message);
    }, followers);
    assert.match(answer, /timed out|leader changed/);
    await page.evaluate((names) => Promise.all(names.map((name) => flotilla.slowDisk(name, 0))), followers);

    await page.waitForSelector("[data-member=infra4][data-state=stopped]");
    await page.waitForFunction(() => flotilla.leader() !== null);

    await page.evaluate(() => flotilla.restart("infra4"));
    await page.waitForFunction(() =>
      flotilla.members().length === 4 && new Set(flotilla.members().map(({ hash }) => hash)).size === 1
    );
  },
);

pageTest(
  "a member whose removal timed out is gone once the others agree",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    const [leaver, other] = await page.evaluate(() =>
      flotilla.members().map(({ name }) => name).filter((name) => name !== flotilla.leader())
    );
    const answer = await page.evaluate(async ([leaver, other]) => {
      await flotilla.crash(leaver!);
      await flotilla.slowDisk(other!, 10_000);
      return await flotilla.remove(leaver!).then(() => "removed", (error: Error) => error.message);
    }, [leaver, other]);
    assert.match(answer, /timed out|leader changed/);
    await expect(page.locator(`[data-member=${leaver}]`)).not.toHaveCount(0);
    await page.evaluate((name) => flotilla.slowDisk(name!, 0), other);
    await page.waitForSelector(`[data-member=${leaver}]`, { state: "detached" });
  },
);

pageTest(
  "a member that was added and not started is named, and hinders no isolation",
  "blank",
  async (test) => {
    const { page, url } = test;
    await openRun(page, url);
    await page.evaluate(() => flotilla.speed(20));
    await page.waitForFunction(() => flotilla.run().nowMs > 6_000);
    await page.keyboard.press("k");
    await page.locator(".pane.terminal .wait").waitFor({ state: "detached" });
    await page.keyboard.type("etcdctl member add infra4 --learner --peer-urls=http://127.0.0.1:42380\n");
    await page.waitForFunction(() => flotilla.members().length === 4);

    await assert.rejects(
      page.evaluate(() => flotilla.cut("infra1", "infra4")),
      /infra4 was added but has not started/,
    );
    for (const [key, cutCount] of [["1", 0], ["i", 4], ["i", 0]] as const) {
      await page.locator("body").dispatchEvent("keydown", { key, code: key === "1" ? "Digit1" : "KeyI" });
      await assertShown(() => page.evaluate(() => flotilla.cuts().length), cutCount);
    }
  },
);
