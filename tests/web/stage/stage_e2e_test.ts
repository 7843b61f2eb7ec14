/// <reference lib="dom" />
// The stage in a real Chromium: a lasso around members, a knife through links, and where members stand.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { accountOf, quorumOf } from "../../support/page_parts.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { openRun, violationsOf } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

interface Point {
  readonly x: number;
  readonly y: number;
}

const sitesOf = (page: Page) =>
  page.evaluate(() => Object.values(flotilla.sites()).map(({ length }) => length));

browserTest(
  "a lasso separates two members, one pulled out of the ring is isolated, and the knife cuts the links it crosses",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url, 5);

    await separateByLasso(page);
    await pullOut(page);
    await cutWithKnife(page);
  },
);

browserTest(
  "a finger draws a lasso, and a phone has a knife and an undo button",
  { viewport: { width: 390, height: 844 } },
  async ({ page: phone, url }) => {
    await openRun(phone, url);

    await draw(phone, await boxAround(phone, ["infra3"]));
    await phone.getByRole("menuitem", { name: "Isolate" }).click();
    await phone.waitForFunction(() => flotilla.cuts().length === 4);
    await phone.getByRole("button", { name: /^Undo/ }).click();
    await phone.waitForFunction(() => flotilla.cuts().length === 0);

    await phone.getByRole("button", { name: "Partition", exact: true }).click();
    await phone.getByRole("menuitem", { name: "Draw your own" }).click();
    // Measured now, since buttons that come and go move the stage.
    const [a, b] = [await middle(phone, "infra2"), await middle(phone, "infra3")];
    const x = (a.x + b.x) / 2;
    await draw(phone, [{ x, y: a.y - 14 }, { x, y: a.y + 30 }]);
    await phone.waitForFunction(() => flotilla.cuts().length === 2);
  },
);

browserTest(
  "a learner stands outside the ring, and nine discs stand clear of each other",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    await page.evaluate(() => flotilla.addMember(true));
    await page.waitForSelector("[data-member=infra4][data-role=learner]");
    await assertShown(async () => {
      const distances = await ringDistances(page);
      return distances["infra4"]! > 1.2 * distances["infra1"]! || distances;
    }, true);

    await page.goto(`${url}#/run?n=9`);
    const discs = page.locator("[data-member] .disc");
    await expect(discs).toHaveCount(9);
    await assertShown(() =>
      discs.evaluateAll((discs) => {
        const boxes = discs.map((disc) => disc.getBoundingClientRect());
        return boxes.flatMap((a, i) =>
          boxes.slice(i + 1).filter((b) =>
            a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
          )
        ).length;
      }), 0);
  },
);

browserTest(
  "a click opens the menu of a site, and a member is dragged to another site",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?sites=2+2+1&rtt=A-B=4`);
    await page.waitForSelector("[data-member=infra5]");
    await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
    await page.waitForSelector("[data-role=leader]");
    await quorumOf(page).getByText("It survives the loss of any one site.").waitFor({ state: "attached" });
    assert.deepEqual(await violationsOf(page, "#app"), []);

    await page.locator("[data-site=A]").click({ position: { x: 20, y: 12 } });
    await page.getByRole("menuitem", { name: "Fail site A" }).click();
    await accountOf(page).getByText(/^You crashed infra1 and infra2/).waitFor();
    await page.locator("[data-site=A]").focus();
    await page.keyboard.press("x");
    await quorumOf(page).getByText("It survives the loss of any one site.").waitFor({ state: "attached" });

    await page.mouse.move(...await middleOf(page, "[data-member=infra5]"));
    await page.mouse.down();
    await page.mouse.move(...await middleOf(page, "[data-member=infra1]"), { steps: 3 });
    await page.getByText("This makes 3+2.").waitFor();
    await page.mouse.up();
    await page.waitForSelector("[data-site=C]", { state: "detached" });
    assert.deepEqual(await sitesOf(page), [3, 2]);
  },
);

async function separateByLasso(page: Page): Promise<void> {
  await draw(page, await boxAround(page, ["infra2", "infra3"], 20));
  const menu = page.getByRole("menu", { name: "infra2 and infra3" });
  await menu.waitFor();
  assert.deepEqual(await violationsOf(page, "[role=menu]"), []);
  await expect(menu.getByRole("menuitem", { name: "Restart them" })).toHaveText(
    /Not now: none of them is stopped/,
    { useInnerText: true },
  );
  await menu.getByRole("menuitem", { name: "Isolate them" }).click();

  await page.waitForFunction(() => flotilla.cuts().length === 12);
  const parted = await page.evaluate(() => flotilla.cuts().map((cut) => cut.join(" ")));
  assert.ok(!parted.includes("infra2 infra3"), "they hear each other");
  // The same with the keyboard: the group is still selected.
  await page.keyboard.press("i");
  await page.waitForFunction(() => flotilla.cuts().length === 0);
  await page.keyboard.press("Escape");
}

/** Released inside the ring, the member stays. */
async function pullOut(page: Page): Promise<void> {
  const place = await middle(page, "infra2");
  await draw(page, [place, { x: place.x - 60, y: place.y + 40 }]);
  assert.equal(await page.evaluate(() => flotilla.cuts().length), 0);
  await draw(page, [place, { x: place.x + 130, y: place.y - 60 }]);
  await page.waitForFunction(() => flotilla.cuts().length === 8);
  await expect(page.getByRole("menu"), "it was no click").toHaveCount(0);
  await page.evaluate(() => flotilla.heal());
  await page.waitForFunction(() => flotilla.cuts().length === 0);
}

/** With Alt it cuts only one way. */
async function cutWithKnife(page: Page): Promise<void> {
  const [a, b] = [await middle(page, "infra3"), await middle(page, "infra4")];
  const x = (a.x + b.x) / 2;
  const through = [{ x, y: a.y - 12 }, { x, y: a.y + 30 }];

  await page.keyboard.press("p");
  await page.keyboard.down("Alt");
  await draw(page, through);
  await page.keyboard.up("Alt");
  await page.waitForFunction(() => flotilla.cuts().length > 0);
  assert.deepEqual(await page.evaluate(() => flotilla.cuts()), [["infra3", "infra4"]]);

  await page.keyboard.press("p");
  await draw(page, through);
  await page.waitForFunction(() => flotilla.cuts().length === 2);
  // One stroke is one action.
  await page.keyboard.press("u");
  await page.waitForFunction(() => flotilla.cuts().length === 1);
}

async function middle(page: Page, name: string): Promise<Point> {
  const box = (await page.locator(`[data-member=${name}] .disc`).boundingBox())!;
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Corners of a box around these members, with a margin. */
async function boxAround(page: Page, names: readonly string[], margin = 50): Promise<readonly Point[]> {
  const places = await Promise.all(names.map((name) => middle(page, name)));
  const [left, right] = [
    Math.min(...places.map(({ x }) => x)) - margin,
    Math.max(...places.map(({ x }) => x)) + 50,
  ];
  const [top, bottom] = [
    Math.min(...places.map(({ y }) => y)) - margin,
    Math.max(...places.map(({ y }) => y)) + 50,
  ];
  return [{ x: left, y: top }, { x: right, y: top }, { x: right, y: bottom }, { x: left, y: bottom }];
}

async function draw(page: Page, stroke: readonly Point[]): Promise<void> {
  const [first, ...rest] = stroke;
  await page.mouse.move(first!.x, first!.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y, { steps: 6 });
  await page.mouse.up();
}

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

async function middleOf(page: Page, selector: string): Promise<[number, number]> {
  const { x, y, width, height } = (await page.locator(selector).boundingBox())!;
  return [x + width / 2, y + height / 2];
}
