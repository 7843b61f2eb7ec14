/// <reference lib="dom" />
// Actions on a live member besides crash and pause, in real workers: disk faults, a transfer of leadership,
// the removal of a member.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { openPlayground, openRun, steadyLeader } from "../../support/watch_steps.ts";
import { drawingOf, quorumOf } from "../../support/page_parts.ts";
import { showAllControls } from "../../lessons/page_steps.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "a live member's disk fills up and is freed, leadership is transferred, and a member is removed",
  "site",
  async ({ page }) => {
    await page.waitForSelector("[data-member]");
    await page.waitForFunction(() =>
      flotilla.leader() !== null && flotilla.members().every((m) => m.leader !== null)
    );
    await page.evaluate(() => flotilla.speed(1));
    const [heir, full] = await page.evaluate(() => {
      const leader = flotilla.leader();
      return flotilla.members().map(({ name }) => name).filter((name) => name !== leader);
    });
    assert.ok(heir !== undefined && full !== undefined);

    await page.evaluate(async (name) => {
      await flotilla.fillDisk(name);
      await flotilla.put("x", "1");
    }, full);
    await page.waitForSelector(`[data-member=${full}]:is([data-state=stopped], [data-state=refused])`);
    await page.evaluate(async (name) => {
      await flotilla.freeDisk(name);
      await flotilla.restart(name);
    }, full);
    await page.waitForFunction(() => new Set(flotilla.members().map(({ hash }) => hash)).size === 1);

    await page.evaluate((name) => flotilla.transfer(name), heir);
    await page.waitForFunction((name) => flotilla.leader() === name, heir);

    await page.evaluate((name) => flotilla.slowDisk(name, 40), full);
    await page.evaluate(() => flotilla.put("x", "2"));
    const refused = await page.evaluate(
      (name) => flotilla.slowDisk(name, -1).catch((error: Error) => error.message),
      full,
    );
    assert.match(String(refused), /the delay must be 0 to/);

    await page.evaluate((name) => flotilla.remove(name), full);
    await page.evaluate(() => flotilla.put("x", "3"));
    await page.waitForFunction(
      (name) => flotilla.members().filter((m) => m.name !== name).every((m) => m.revision >= 4),
      full,
    );
    // Only a learner can be promoted.
    const reason = await page.evaluate(
      (name) => flotilla.promote(name).catch((error: Error) => error.message),
      heir,
    );
    assert.match(String(reason), /learner/);
  },
);

browserTest(
  "a learner joins outside the ring and becomes a voter, and a removed member is gone, also after a reload",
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
    const distances = await ringDistances(page);
    assert.ok(distances["infra4"]! > 1.2 * distances["infra1"]!, JSON.stringify(distances));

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

browserTest(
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

browserTest(
  "a member whose addition timed out is there once the others agree",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    const followers = await page.evaluate(() =>
      flotilla.members().map(({ name }) => name).filter((name) => name !== flotilla.leader())
    );
    const answer = await page.evaluate(async (names) => {
      await Promise.all(names.map((name) => flotilla.pause(name)));
      return await flotilla.addMember().then(() => "added", (error: Error) => error.message);
    }, followers);
    assert.match(answer, /timed out|leader changed/);
    await page.evaluate((names) => Promise.all(names.map((name) => flotilla.resume(name))), followers);

    await page.waitForSelector("[data-member=infra4][data-state=stopped]");
    await page.waitForFunction(() => flotilla.leader() !== null);

    await page.evaluate(() => flotilla.restart("infra4"));
    await page.waitForFunction(() =>
      flotilla.members().length === 4 && new Set(flotilla.members().map(({ hash }) => hash)).size === 1
    );
  },
);

browserTest(
  "a member whose removal timed out is gone once the others agree",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    const [leaver, other] = await page.evaluate(() =>
      flotilla.members().map(({ name }) => name).filter((name) => name !== flotilla.leader())
    );
    const answer = await page.evaluate(async ([leaver, other]) => {
      await flotilla.crash(leaver!);
      await flotilla.pause(other!);
      return await flotilla.remove(leaver!).then(() => "removed", (error: Error) => error.message);
    }, [leaver, other]);
    assert.match(answer, /timed out|leader changed/);
    await expect(page.locator(`[data-member=${leaver}]`)).not.toHaveCount(0);
    await page.evaluate((name) => flotilla.resume(name!), other);
    await page.waitForSelector(`[data-member=${leaver}]`, { state: "detached" });
  },
);

browserTest("partitions have names, and each cuts the links it describes", "blank", async ({ page, url }) => {
  await openRun(page, url);
  const leader = await steadyLeader(page);
  await page.locator("[data-tool=cluster]").click();
  const chain = page.getByRole("menuitem", { name: /Chain/ });
  await expect(chain).toHaveAttribute("aria-disabled", "true");
  await expect(chain).toHaveText(/needs 4 members/, { useInnerText: true });

  await page.getByRole("menuitem", { name: /Isolate the leader/ }).click();
  await page.waitForFunction(
    (name) => {
      const cuts = flotilla.cuts();
      return cuts.length === 4 && cuts.every((ends) => ends.includes(name));
    },
    leader,
  );
  await page.locator("[data-tool=heal]").click();
  await page.waitForFunction(() => flotilla.cuts().length === 0);
});

/** The distance of each member from the middle of the ring, in pixels. */
async function ringDistances(page: Page): Promise<Readonly<Record<string, number>>> {
  return await page.evaluate(() => {
    const places = [...document.querySelectorAll("[data-member]")].flatMap((node) => {
      const disc = node.querySelector("circle.disc")?.getBoundingClientRect();
      const name = node.getAttribute("data-member");
      return disc === undefined || name === null
        ? []
        : [{ name, x: disc.x + disc.width / 2, y: disc.y + disc.height / 2 }];
    });
    const at = (name: string) => places.find((place) => place.name === name)!;
    // Four at right angles: opposite members are on one line through the middle.
    const x = at("infra1").x, y = at("infra2").y;
    return Object.fromEntries(places.map((place) => [place.name, Math.hypot(place.x - x, place.y - y)]));
  });
}

/** Stops the clock while a message is on its way, and opens its window. */
async function openMessageOnItsWay(page: Page): Promise<void> {
  const dialog = page.getByRole("dialog").filter({ has: page.locator("dl") });
  for (;;) {
    // In one step: between two, the message could arrive.
    await page.waitForFunction(() => {
      const message = document.querySelector(
        "[data-flight=append], [data-flight=heartbeat], [data-flight=heartbeatReply]",
      );
      if (message !== null) {
        flotilla.pauseClock();
        message.dispatchEvent(new MouseEvent("click", { bubbles: true, clientX: 700, clientY: 300 }));
      }
      return message !== null;
    });
    await dialog.waitFor();
    if (await page.locator("[data-fate=hold]").isVisible()) return;
    // It is drawn for a moment after its arrival.
    await dialog.getByRole("button").first().click();
    await page.evaluate(() => flotilla.resumeClock());
  }
}

for (const width of [1280, 390]) {
  browserTest(
    `a message is held in a branch of the simulator, and let go, ${width} pixels wide`,
    "site",
    async ({ page }) => {
      await page.setViewportSize({ width, height: 800 });
      await openPlayground(page);
      await page.evaluate(() => flotilla.speed(1 / 80));
      await openMessageOnItsWay(page);
      await page.locator("[data-fate=hold]").click();
      await page.waitForFunction(() => flotilla.run().kind === "run");
      await page.evaluate(() => {
        flotilla.speed(1);
        flotilla.resumeClock();
      });
      // All other messages arrive or are sent again; the held one stays where it is.
      await page.waitForFunction(() => flotilla.run().nowMs > 1_000 && flotilla.leader() !== null);
      await page.evaluate(() => flotilla.pauseClock());
      await page.evaluate(() => flotilla.speed(1 / 80));
      await page.locator("[data-flight][data-held]").dispatchEvent("click", { clientX: 700, clientY: 300 });
      await page.getByText("held until you deliver it").waitFor();
      await page.locator("[data-fate=deliver]").click();
      await page.evaluate(() => flotilla.resumeClock());
      await page.waitForFunction(() => flotilla.leader() !== null);
    },
  );
}

browserTest("undoing a crash begins a branch just before it", "site", async ({ page }) => {
  await openPlayground(page);
  await page.evaluate(() => flotilla.put("x", "1"));
  const leader = await steadyLeader(page);
  await page.locator(`[data-member=${leader}]`).first().click({ button: "right" });
  await page.getByRole("menuitem", { name: /^Crash/ }).click();
  await page.waitForSelector(`[data-member=${leader}][data-state=stopped]`);
  await page.keyboard.press("u");
  await page.waitForFunction(() => flotilla.run().kind === "run");
  await page.waitForSelector(`[data-member=${leader}][data-state=running]`);
  await page.waitForFunction((name) => flotilla.leader() === name, leader);
  assert.equal((await page.evaluate(() => flotilla.get("x")))?.value, "1");
});

browserTest(
  "a link delays, loses and duplicates messages, shows it, and works again after healing",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.locator("[data-link]").first().locator("xpath=following-sibling::*[contains(@class,'hit')][1]")
      .dispatchEvent("contextmenu", { clientX: 500, clientY: 300 });
    await page.getByRole("menuitem", { name: /Add 100 ms delay/ }).click();
    await drawingOf(page).getByText("+100 ms", { exact: true }).waitFor();
    await page.evaluate(() =>
      flotilla.link("infra2", "infra3", { lossPerMille: 400, duplicatePerMille: 300 })
    );
    await drawingOf(page).getByText("−40% ×2").waitFor();
    // With one slow link and one lossy link, a leader can lose its quorum, and a write can fail.
    for (const value of ["1", "2", "3"]) {
      await assertShown(
        () => page.evaluate((value) => flotilla.put("x", value).then(() => "ok", String), value),
        "ok",
      );
    }
    const refused = await page.evaluate(() =>
      flotilla.link("infra1", "infra2", { delayMs: 5_000 }).catch((error: Error) => error.message)
    );
    assert.match(String(refused), /delays by 0 to 1000 ms/);
    // A branch includes the state of the links.
    await page.evaluate(() => flotilla.lookAt(flotilla.run().nowMs - 5));
    await page.evaluate(() => flotilla.elect(flotilla.members().find(({ role }) => role !== "leader")!.name));
    await page.waitForFunction(() => flotilla.run().kind === "run");
    await page.evaluate(() => flotilla.resumeClock());
    await drawingOf(page).getByText("−40% ×2").waitFor();
    await page.evaluate(() => flotilla.heal());
    await drawingOf(page).getByText("−40% ×2").waitFor({ state: "detached" });
    await page.waitForFunction(() => new Set(flotilla.members().map(({ hash }) => hash)).size === 1);
  },
);
