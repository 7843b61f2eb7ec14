/// <reference lib="dom" />
// The log matrix with hundreds of entries: it scrolls like any page, and one entry can be followed through
// the cluster.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";
import { openRun, violationsOf } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "hundreds of entries scroll smoothly, and stay while the log grows",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    const write = (count: number) =>
      page.evaluate(
        (count) =>
          Promise.all(Array.from({ length: count }, (_, at) => flotilla.put(`k${at % 5}`, String(at)))),
        count,
      );
    await write(180);
    const oldest = () =>
      page.locator("[data-column]").evaluateAll((heads) =>
        Math.min(...heads.map((head) => Number(head.getAttribute("data-column"))))
      );
    await page.waitForFunction(() =>
      [...document.querySelectorAll("[data-column]")].some((head) =>
        Number(head.getAttribute("data-column")) > 180
      )
    );

    const matrix = (await page.locator(".matrix .drawing").boundingBox())!;
    await page.mouse.move(matrix.x + 400, matrix.y + 60);
    // Half a column further each time: the cells move with the wheel, without jumps.
    const before = await page.locator("[data-column]").nth(5).boundingBox();
    await page.mouse.wheel(0, -30);
    await page.waitForFunction((x) => {
      const heads = [...document.querySelectorAll("[data-column]")];
      return heads.every((head) => Math.abs(head.getBoundingClientRect().x - x) > 3);
    }, before!.x);
    await page.mouse.wheel(0, -4000);
    await page.waitForFunction(() =>
      Number(document.querySelector("[data-column]")?.getAttribute("data-column")) < 150
    );
    const seen = await oldest();
    await write(12);
    assert.equal(await oldest(), seen, "whoever looks back stays where they are");
    await page.getByRole("button", { name: "Newest", exact: true }).click();
    await page.waitForFunction(() =>
      [...document.querySelectorAll("[data-column]")].some((head) =>
        Number(head.getAttribute("data-column")) > 192
      )
    );
  },
);

browserTest(
  "an entry is followed everywhere: its copies, its messages, its progress to every disk",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    // The clock is stopped, so that the followed entry stays in view.
    await page.evaluate(async () => {
      const { revision } = await flotilla.put("x", "7");
      while (flotilla.members().some((member) => member.revision < revision)) {
        await new Promise(requestAnimationFrame);
      }
      flotilla.pauseClock();
    });
    await page.locator(".cell-op", { hasText: "x=7" }).first().click();

    const story = page.locator("[data-followed]");
    await story.getByText("It is committed and cannot be lost").waitFor();
    await expect(story).toHaveText(/x=7/, { useInnerText: true });
    await expect(story.locator("tbody tr")).toHaveCount(3);
    await expect(page.locator("[data-safety] .ring"), "its three copies").toHaveCount(3);
    assert.deepEqual(await violationsOf(page, ".matrix"), []);

    await page.keyboard.press("s");
    // As far back as possible: the time that the page took to read the state is unknown.
    await page.getByLabel("Window").selectOption({ index: 4 });
    await page.locator(".ray:not(.dim)[data-ray=append]").first().waitFor();
    await page.locator(".ray.dim").first().waitFor();
    const bright = await page.locator(".ray:not(.dim) title").allTextContents();
    const index = await story.getAttribute("data-followed");
    assert.ok(
      bright.length > 0 &&
        bright.every((title) => new RegExp(`\\b${index}\\b`).test(title) || /\.\./.test(title)),
      String(bright),
    );
    await page.keyboard.press("Escape");
    await expect(story).toHaveCount(0);

    // The same with the keyboard, by its column.
    await page.locator("[data-column]").last().focus();
    await page.keyboard.press("ArrowLeft");
    await page.keyboard.press("Enter");
    await story.waitFor();
  },
);

browserTest(
  "clients are shown at the side, and the proxy in front of the cluster switches to another member",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    await page.keyboard.press("1");
    await page.getByRole("tab", { name: "Keys" }).click();
    await page.getByLabel("Endpoint").selectOption("proxy");
    await page.getByRole("button", { name: "Put", exact: true }).click();
    const door = page.locator("[data-proxy]");
    await door.waitFor({ state: "attached" });
    const first = (await door.getAttribute("data-proxy"))!;
    await page.locator("[data-client=you]").getByText("x=1 is stored").waitFor();

    await page.evaluate((name) => flotilla.crash(name), first);
    await page.waitForFunction((old) => ![null, old].includes(flotilla.leader()), first);
    await page.getByRole("button", { name: "Get", exact: true }).click();
    await page.waitForFunction(
      (old) => document.querySelector("[data-proxy]")?.getAttribute("data-proxy") !== old,
      first,
    );
    await page.locator("[data-client=you]").getByText("x=1", { exact: true }).waitFor();
  },
);
