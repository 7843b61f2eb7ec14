/// <reference lib="dom" />
// The page in a real Chromium over a real cluster: what a visitor sees and presses, what scripts and
// assistive technology read, both languages, both themes, a phone.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { assertShown, expect } from "../support/shown.ts";
import {
  LIVE_SPEED,
  openRun,
  steadyLeader,
  turnOnAllControls,
  waitForAllMembers,
} from "../support/watch_steps.ts";
import { headlineOf, inspectorOf } from "../support/page_parts.ts";

declare const flotilla: FlotillaConsole;

const ROLES = ["leader", "follower", "candidate", "pre-candidate", "learner", "stopped", "paused"];

browserTest(
  "a first visit shows a leader and one button, and the cluster survives the crash that it causes",
  "site",
  async ({ page }) => {
    await waitForLeader(page);
    const first = await leaderName(page);

    await expect(page.locator("h2")).toHaveText(/cluster, running/, { useInnerText: true });
    // What a small laptop's browser leaves of its screen.
    await page.setViewportSize({ width: 1366, height: 625 });
    const countdown = page.getByText("crash automatically");
    await page.waitForFunction(() => innerHeight === 625);
    const overhang = () =>
      countdown.evaluate((line) =>
        Math.max(
          0,
          line.getBoundingClientRect().bottom - line.closest("main")!.getBoundingClientRect().bottom,
        )
      );
    await assertShown(overhang, 0);
    await page.getByRole("button", { name: "Crash the leader" }).click();
    await page.locator(`[data-member=${first}][data-role=stopped]`).waitFor();
    await page.evaluate(() => flotilla.speed(1));
    await page.locator(`[data-role=leader]:not([data-member=${first}])`).waitFor();
    await page.evaluate(() => flotilla.speed(1 / 8));
    await page.getByRole("button", { name: "Make it five" }).waitFor();
    const heading = page.getByRole("heading", { name: "The cluster is not." });
    assert(
      (await heading.boundingBox())!.y >= (await page.locator("main").boundingBox())!.y,
      "the heading is cut off",
    );
    await page.getByRole("button", { name: `Bring ${first} back` }).waitFor();
    await page.keyboard.press("x");
    await page.locator(`[data-member=${first}]:not([data-role=stopped])`).waitFor();
    await page.getByRole("button", { name: "Open", exact: true }).click();

    await waitForLeader(page);
    assert.notEqual(await leaderName(page), first);
    await page.getByRole("region", { name: "Log matrix" }).waitFor();
  },
);

browserTest(
  "every member has its state in data attributes, and they are kept current",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    await steadyLeader(page);
    const { revision } = await page.evaluate(() => flotilla.put("x", "7"));
    await waitForOneHash(page, { revision });

    const members = await page.locator("[data-member]").evaluateAll((nodes) =>
      nodes.map((node) => ({
        member: node.getAttribute("data-member"),
        role: node.getAttribute("data-role"),
        term: node.getAttribute("data-term"),
        commit: node.getAttribute("data-commit"),
        applied: node.getAttribute("data-applied"),
        hash: node.getAttribute("data-hash"),
        label: node.getAttribute("aria-label"),
      }))
    );
    assert.deepEqual(members.map(({ member }) => member), ["infra1", "infra2", "infra3"]);
    for (const { role, term, commit, applied, hash, label } of members) {
      assert.ok(ROLES.includes(role!), String(role));
      assert.match(hash!, /^[0-9a-f]{8}$/);
      assert.ok(
        Number(term) >= 2 && Number(commit) >= 5 && Number(applied) >= 5,
        `${term} ${commit} ${applied}`,
      );
      assert.match(label!, /^infra\d, (leader|follower), term \d+, committed \d+ of \d+$/);
    }
    assert.equal(members.filter(({ role }) => role === "leader").length, 1);

    await page.evaluate(() => flotilla.pause("infra2"));
    await page.locator("[data-member=infra2][data-role=paused]").waitFor();
    await page.evaluate(() => flotilla.resume("infra2"));
    await page.locator("[data-member=infra2]:not([data-role=paused])").waitFor();
  },
);

browserTest(
  "a minority that is cut off is shown behind a wall and agrees again after Heal",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    const leader = await steadyLeader(page);
    const [a, b] = ["infra1", "infra2", "infra3"].filter((name) => name !== leader);

    await page.locator(`[data-member=${leader}]`).click({ button: "right" });
    await page.getByRole("menuitem", { name: "Isolate" }).click();
    await page.locator("g.wall").waitFor();
    await expect(page.locator("header .quorum")).toHaveText(
      new RegExp(`${a} and ${b} have it, with none to spare`),
      { useInnerText: true },
    );
    const lost = page.evaluate((at) => flotilla.put("lost", "1", at).catch(() => null), leader);
    // As long as this member follows the old leader, or none, its requests are lost.
    await page.waitForFunction(
      ([at, old]) => ![null, old].includes(flotilla.members().find(({ name }) => name === at)!.leader),
      [a!, leader] as const,
    );
    await page.evaluate((at) => flotilla.put("kept", "2", at), a!);

    await page.getByRole("button", { name: "Heal the network" }).click();
    await page.locator("g.wall").waitFor({ state: "detached" });
    await page.evaluate(() => flotilla.speed(1));
    await lost;
    await waitForOneHash(page);
    assert.equal((await page.evaluate(() => flotilla.get("kept")))?.value, "2");
  },
);

browserTest("members that are starting are not shown as stopped", "site", async ({ page }) => {
  await openPlayground(page);
  const { promise: held, resolve: release } = Promise.withResolvers<void>();
  await page.route(/member_worker/, async (route) => {
    await held;
    await route.continue();
  });
  await page.evaluate(() => flotilla.startOver());

  await page.locator("[data-member=infra3][aria-label^='infra3, starting']").waitFor();
  await expect(page.locator(".stage .badge.stopped")).toHaveCount(0);
  await expect(page.locator("header .quorum")).toHaveText(/The members are starting\./, {
    useInnerText: true,
  });

  release();
  await waitForLeader(page);
});

browserTest("a reload restores the same keys and shows how much was replayed", "site", async ({ page }) => {
  await openPlayground(page);
  await turnOnAllControls(page);
  const { revision } = await page.evaluate(() => flotilla.put("x", "7"));
  const hash = await waitForOneHash(page, { revision });

  await page.reload();

  await page.getByRole("heading", { name: /infra1–infra3 replayed \d+ entries from disk/ }).waitFor();
  await expect(page.locator("[data-replayed]")).toHaveAttribute("data-replayed", /^[1-9]/);
  await waitForLeader(page);
  // Entries on the disks are applied only up to the known commit index: the new leader commits the rest.
  assert.equal(await waitForOneHash(page, { wanted: hash }), hash);
});

browserTest(
  "keys trigger actions, and never while a visitor types in a field",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);

    await page.keyboard.press("2");
    await inspectorOf(page).getByRole("heading", { name: "infra2", exact: true }).waitFor();
    await page.keyboard.press("x");
    await page.locator("[data-member=infra2][data-role=stopped]").waitFor();
    await page.keyboard.press("x");
    await page.locator("[data-member=infra2]:not([data-role=stopped])").waitFor();
    await page.keyboard.press("Space");
    await page.locator("[data-clock=paused]").waitFor();
    await page.keyboard.press("Space");
    await page.locator("[data-clock=running]").waitFor();

    await page.getByRole("tab", { name: "Keys" }).click();
    await page.getByLabel("Key", { exact: true }).fill("");
    await page.keyboard.type("xzhe 1");
    await expect(page.getByLabel("Key", { exact: true })).toHaveValue("xzhe 1");
    await expect(page.locator("[data-role=stopped], [data-role=paused]")).toHaveCount(0);
  },
);

browserTest(
  "the small client puts, gets and deletes, and shows a refusal in plain words",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    await steadyLeader(page);
    await page.keyboard.press("1");
    await page.getByRole("tab", { name: "Keys" }).click();

    const answer = page.locator("[data-answer]");

    await page.getByLabel("Key", { exact: true }).fill("colour");
    await page.getByLabel("Value", { exact: true }).fill("red");
    await page.getByRole("button", { name: "Put", exact: true }).click();
    await answer.filter({ hasText: /^colour=red is stored, revision [1-9]\d*\.$/ }).waitFor();
    await page.getByRole("button", { name: "Get", exact: true }).click();
    await answer.filter({ hasText: /^colour=red, last changed/ }).waitFor();
    await page.getByRole("button", { name: "Delete", exact: true }).click();
    await answer.filter({ hasText: /^colour is deleted/ }).waitFor();

    await page.evaluate(() => flotilla.crash("infra1"));
    await page.getByLabel("Endpoint").selectOption("infra1");
    await page.getByRole("button", { name: "Get", exact: true }).click();
    await page.locator("[data-answer=failed]").waitFor();
    await expect(answer).toHaveText(/^Error: infra1 is not running/, { useInnerText: true });
  },
);

browserTest(
  "an action that would change nothing stays and shows the reason",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    const leader = await steadyLeader(page);

    await page.locator(`[data-member=${leader}]`).focus();
    await page.keyboard.press("Enter");

    const elect = page.getByRole("menuitem", { name: /^Elect/ });
    await expect(elect).toHaveAttribute("aria-disabled", "true");
    await expect(elect).toHaveText(new RegExp(`Not now: ${leader} is already the leader`), {
      useInnerText: true,
    });
    await expect(page.getByRole("menuitem", { name: /^Crash/ })).toHaveText(/kill -9/, {
      useInnerText: true,
    });
    await page.keyboard.press("Escape");
    await expect(page.getByRole("menu")).toHaveCount(0);
    await expect(page.locator(":focus")).toHaveAttribute("data-member", leader);
  },
);

browserTest(
  "language and theme are switched at once and stored; an address can select Chinese",
  "site",
  async ({ page, url }) => {
    await openPlayground(page);

    await page.getByRole("button", { name: "中", exact: true }).click();
    await page.locator("html[lang=zh-Hans]").waitFor();
    await headlineOf(page).getByText("领导者").first().waitFor();
    await page.locator("[data-theme-choice]").click();
    await page.locator("[data-theme-choice]").click();
    assert.equal(await page.evaluate(() => document.documentElement.dataset["theme"]), "dark");
    const panel = () =>
      page.evaluate(() => getComputedStyle(document.querySelector(".stage")!).backgroundColor);
    assert.equal(await panel(), "rgb(20, 29, 38)");

    await page.reload();
    await waitForLeader(page);
    await page.locator("html[lang=zh-Hans]").waitFor();
    assert.equal(await panel(), "rgb(20, 29, 38)");
    assert.match(
      (await page.locator("[data-role=leader]").getAttribute("aria-label"))!,
      /^infra\d，领导者，任期 \d+，已提交 \d+ \/ \d+$/,
    );

    await page.goto(`${url}?lang=en`);
    await waitForLeader(page);
    await page.locator("html[lang=en]").waitFor();
  },
);

browserTest("another size begins another cluster after a confirmation", "site", async ({ page }) => {
  await openPlayground(page);

  for (let size = 4; size <= 9; size++) await page.getByRole("button", { name: "More members" }).click();
  await expect(page.locator("[data-member]"), "nothing is thrown away before a yes").toHaveCount(3);
  await page.getByRole("alertdialog").getByRole("button", { name: "Start over" }).click();

  await page.waitForFunction(() => flotilla.members().length === 9);
  await waitForLeader(page);
  const overlaps = await page.locator("[data-member] .disc").evaluateAll((discs) => {
    const boxes = discs.map((disc) => disc.getBoundingClientRect());
    return boxes.flatMap((a, i) =>
      boxes.slice(i + 1).filter((b) =>
        a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
      )
    ).length;
  });
  assert.equal(overlaps, 0, "nine discs stand clear of each other");
});

browserTest(
  "a phone shows everything without scrolling sideways, with targets of 44 pixels",
  "blank",
  async ({ page, url }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await openRun(page, url);

    await turnOnAllControls(page);
    for (const tab of ["Log", "Member", "Keys", "Cluster"]) {
      await page.getByRole("navigation").getByRole("button", { name: tab }).click();
      const overflow = await page.evaluate(() => {
        const inside = [...document.querySelectorAll("button, h1, h2, p, input, select")];
        return inside.filter((node) => node.getBoundingClientRect().right > innerWidth + 1).map((node) =>
          node.textContent
        );
      });
      assert.deepEqual(overflow, [], tab);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, tab);
      await expect(page.locator("[data-member]"), "the stage stays in sight").toHaveCount(3);
    }
    const small = await page.locator("header button, nav button, .actions button, .transport button")
      .evaluateAll((nodes) =>
        nodes.filter((node) =>
          node.getBoundingClientRect().height < 44 || node.getBoundingClientRect().width < 44
        ).length
      );
    assert.equal(small, 0);

    await page.locator("[data-member=infra1]").click();
    await page.getByRole("dialog").getByRole("menuitem", { name: /^Pause/ }).click();
    await page.locator("[data-member=infra1][data-role=paused]").waitFor();
  },
);

browserTest(
  "with reduced motion messages stay at mid-link with an arrowhead",
  "blank",
  async ({ page, url }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openRun(page, url);
    await page.evaluate(() => flotilla.speed(1 / 400));
    await page.locator(".flight[visibility=visible] .arrow").first().waitFor({ state: "attached" });

    // Checks every frame until some message has been in flight for half a second, and returns whether it stayed
    // in place.
    const places = await page.evaluate(() =>
      new Promise<(string | null)[]>((found) => {
        const firstSeen = new Map<Element, { atMs: number; place: string | null }>();
        const look = (nowMs: number) => {
          for (const flight of document.querySelectorAll(".flight[visibility=visible]")) {
            const place = flight.getAttribute("transform");
            const first = firstSeen.get(flight);
            if (!first) firstSeen.set(flight, { atMs: nowMs, place });
            else if (nowMs - first.atMs > 500) return found([first.place, place]);
          }
          requestAnimationFrame(look);
        };
        requestAnimationFrame(look);
      })
    );
    assert.equal(places[1], places[0]);
  },
);

browserTest("the console's help lists every command that it offers", "blank", async ({ page, url }) => {
  await openRun(page, url);
  const printed = page.waitForEvent("console", { predicate: (line) => line.type() === "log" });

  await page.evaluate(() => flotilla.help());

  const text = (await printed).text();
  for (const verb of await page.evaluate(() => Object.keys(flotilla).filter((name) => name !== "help"))) {
    assert.ok(text.includes(`flotilla.${verb}(`), verb);
  }
  const refusal = await page.evaluate(() => flotilla.crash("nobody").catch((error: Error) => error.message));
  assert.match(String(refusal), /there is no member nobody; the members are infra1, infra2, infra3/);
  // As in `flotilla.crash(flotilla.leader())` during an election.
  const ofNull = await page.evaluate(() => flotilla.crash(null!).catch((error: Error) => error.message));
  assert.match(String(ofNull), /^there is no member null;/);
});

async function waitForLeader(page: Page): Promise<void> {
  await page.locator("[data-role=leader]").first().waitFor();
}

function leaderName(page: Page): Promise<string> {
  return page.evaluate(() => flotilla.leader()!);
}

/**
 * The whole page with a leader, at real speed, so that no test waits for pauses that are only for viewers.
 */
async function openPlayground(page: Page): Promise<void> {
  await waitForLeader(page);
  await page.getByRole("button", { name: "Skip the intro" }).click();
  await page.evaluate((speed) => flotilla.speed(speed), LIVE_SPEED);
  await waitForAllMembers(page);
}

/**
 * Waits until all members on the stage show the same, newest keys (with the hash `wanted`, if given); returns
 * their hash.
 */
async function waitForOneHash(
  page: Page,
  { wanted = null, revision = 0 }: { wanted?: string | null; revision?: number } = {},
): Promise<string> {
  const handle = await page.waitForFunction(({ wanted, revision }) => {
    // An answered write may be newer than the page's last reports of the other members.
    if (flotilla.members().some((member) => (member.revision ?? 0) < revision)) return null;
    const nodes = [...document.querySelectorAll<HTMLElement>("[data-member]")];
    const applied = Math.max(...flotilla.members().map((member) => member.applied));
    const hash = nodes[0]!.dataset["hash"];
    const isOne = nodes.every(({ dataset }) =>
      dataset["hash"] === hash && Number(dataset["applied"]) === applied
    );
    return isOne && (wanted === null || wanted === hash) ? hash : null;
  }, { wanted, revision });
  return String(await handle.jsonValue());
}
