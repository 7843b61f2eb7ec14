// The top bar keeps the focus and its open menu while the page below it loads.

import type { Page } from "playwright-core";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";
import { committed, PAGES, scriptNamed } from "./slow_pages.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

const moreOf = (page: Page) => page.getByRole("navigation", { name: "Pages" }).getByRole("button");

browserTest(
  "the top bar keeps a click and the focus while a page loads, and its links hand the focus on",
  "blank",
  async (test) => {
    const { page, url } = test, more = moreOf(page);
    const finishFirst = await startLoading(page, url, null, "learn");
    await more.hover();
    await page.mouse.down();
    await finishFirst();
    await page.mouse.up();
    await expect(more).toHaveAttribute("aria-expanded", "true");
    await page.keyboard.press("Escape");

    const finishSecond = await startLoading(page, url, null, "lab");
    await more.blur();
    await more.focus();
    await finishSecond();
    await page.keyboard.press("Enter");
    await expect(more).toHaveAttribute("aria-expanded", "true");
    await page.keyboard.press("Escape");

    await startLoading(page, url, null, "gallery");
    const link = (name: string) => page.getByRole("banner").getByRole("link", { name, exact: true });
    await link("Lessons").press("Enter");
    await expect(page.locator("main h1")).toBeFocused();
    await link("Watch").press("Enter");
    await expect(page.locator(".app main")).toBeFocused();
  },
);

const NAVIGATIONS = [
  [null, "run?n=7"],
  ["setup", "learn/forced-recovery/even"],
  [null, "learn"],
  ["setup", "lab"],
];

for (const [turn, width] of [1280, 390].entries()) {
  // The short form takes one navigation at each width.
  for (const [from, to] of NAVIGATIONS.filter((_, at) => IS_LONG_FORM || at === turn)) {
    browserTest(
      `"More" stays open when ${to} has loaded, ${width} px wide`,
      "blank",
      async ({ page, url }) => {
        await page.setViewportSize({ width, height: 800 });
        const finishLoading = await startLoading(page, url, from, to);
        const more = moreOf(page);
        await more.click();

        await finishLoading();

        // On a phone, a lesson's top bar has only the way back.
        if (width < 800 && to.startsWith("learn/")) await page.goBack();
        else {
          await expect(page.getByRole("dialog", { name: "More" })).toBeFocused();
          await page.getByRole("link", { name: "Raft bug gallery", exact: true }).first().click();
          await expect(page).toHaveURL(/#\/gallery$/);
        }
        await expect(more).toHaveAttribute("aria-expanded", "false");
      },
    );
  }
}

browserTest(
  '"More" closes when the visitor leaves it, but not when the page moves the focus, and a switch keeps the focus',
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/setup`);
    await committed(page);
    const nav = page.getByRole("navigation", { name: "Pages" }), more = nav.getByRole("button");
    const exits = [
      () => nav.locator("summary").press("Tab"),
      () => page.keyboard.press("Escape"),
      () => page.locator(".brand").click(),
    ];

    for (const leave of exits) {
      await more.press("Enter");
      await page.locator("main button").first().focus();
      await expect(more).toHaveAttribute("aria-expanded", "true");
      await leave();
      await expect(more).toHaveAttribute("aria-expanded", "false");
    }

    // "All controls" moves between the top bar and a lesson.
    await page.goto(`${url}#/learn/forced-recovery/even`);
    await committed(page);
    const toggle = (within: string) => page.locator(within).getByRole("switch", { name: "All controls" });

    await toggle(".top-bar").press("Enter");
    await expect(toggle(".lesson-column")).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(toggle(".top-bar")).toBeFocused();
  },
);

/** Navigates to `to` with its script blocked. The returned function unblocks it and waits for the page. */
async function startLoading(page: Page, url: string, from: string | null, to: string) {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route(scriptNamed(PAGES[to]), (route) => released.then(() => route.continue()));
  if (from !== null) await page.goto(`${url}#/${from}`).then(() => committed(page));
  await page.goto(`${url}#/${to}`, { waitUntil: "commit" });
  await expect(page.locator("[data-navigating]")).toBeAttached();
  return async () => {
    release();
    await committed(page);
  };
}
