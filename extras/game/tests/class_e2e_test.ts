/// <reference lib="dom" />
// A class in browsers: the projector, and the phone's page among small clients.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { readSite } from "#workers/command/site/site_files.js";
import { openClass } from "../tools/main.js";
import { playEn } from "../web/en.ts";
import { browserTest, buildSite, listenForComplaints, newVisitor } from "#tests/support/browser.ts";
import { FakePhone } from "./class_phones.ts";
import { expect } from "#tests/support/shown.ts";

/**
 * Finds text that is under 26 px, off screen or behind the buttons. Term numbers inside members are exempt.
 */
function illegible(projector: Page): Promise<string[]> {
  return projector.evaluate(() => {
    const barTop = document.querySelector(".projector footer")!.getBoundingClientRect().top;
    return [...document.querySelectorAll(".projector *:not([data-seat] *)")].filter((element) => {
      if (![...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== "")) {
        return false;
      }
      const scale = element instanceof SVGGraphicsElement ? element.getScreenCTM()!.a : 1;
      const { right, bottom } = element.getBoundingClientRect();
      return parseFloat(getComputedStyle(element).fontSize) * scale < 26 || right > innerWidth ||
        bottom > (element.closest("footer") ? innerHeight : barTop);
    }).map((element) => element.textContent!);
  });
}

browserTest(
  "a phone joins, loses a write with its vote, and the class discusses it",
  "blank",
  async ({ complaints }) => {
    const site = await buildSite("site");
    const { relay, projectorUrl, close } = await openClass({
      site: readSite(site),
      host: "127.0.0.1",
      port: 0,
    });
    const laptop = await newVisitor({ viewport: { width: 1920, height: 1080 } });
    const mobile = await newVisitor({
      viewport: { width: 360, height: 640 },
      hasTouch: true,
      locale: "zh-CN",
    });
    try {
      const [projector, phone] = [await laptop.newPage(), await mobile.newPage()];
      listenForComplaints(projector, complaints);
      phone.on("pageerror", (error) => complaints.push(error.message));
      await projector.goto(projectorUrl);
      await phone.goto(`http://${await projector.locator("[data-address]").innerText()}`);

      await phone.locator("#code").fill("００００");
      await phone.locator("#yes").tap();
      await phone.getByText("没有编号为 0000 的课堂").waitFor();
      await phone.locator("#code").fill(await projector.locator("[data-code]").innerText());
      await phone.locator("#yes").tap();
      await phone.getByText("你是 infra4").waitFor();
      await phone.reload();
      await phone.getByText("你已入座。").waitFor();
      for (let at = 1; at < 60; at++) {
        const small = await FakePhone.join(relay, at % 2 === 0 ? "left" : "right");
        small.onQuestion = ({ words, seat }) =>
          void small.answer(seat! < 4 || words.en.title.includes("infra5"));
      }
      await projector.locator("[data-phones='60']").waitFor();
      assert.deepEqual(await illegible(projector), []);

      await projector.locator("[data-round=missing-write]").click();
      await projector.getByText("35 of 36 have answered.").waitFor();
      await expect(projector.locator("[data-lede]")).toHaveText(/^Starting point: infra1 was the leader/);
      assert.deepEqual(await illegible(projector), []);
      await phone.getByText("infra2 请你在任期 2 投票给它。").waitFor();
      // The phone briefly ignores taps on a new question.
      while (await phone.locator("#yes[aria-pressed=false]:visible").count() > 0) {
        await phone.locator("#yes")
          .tap();
      }
      await projector.locator("[data-over]").waitFor();

      await expect(projector.locator("h1")).toHaveText("1 of 12 clusters lost an acknowledged write.", {
        useInnerText: true,
      });
      await expect(projector.locator("[data-lede]")).toHaveText(playEn.rounds["missing-write"].title);
      await phone.getByText("已确认的写入 x=7 丢失了。").waitFor();
      await projector.locator("[data-do=discuss]").click();
      await expect(projector.locator("[data-count]")).toHaveCount(0);
      await projector.keyboard.press("PageDown");
      await expect(projector.locator("h2")).toHaveText([
        "1 chose “Vote yes”",
        "23 chose “Vote no”",
      ], { useInnerText: true });
      await projector.keyboard.press("PageDown");
      await expect(projector.locator("h3")).toHaveText([
        "1 cluster lost x=7.",
        "11 clusters kept every guarantee.",
      ], { useInnerText: true });
      assert.deepEqual(await illegible(projector), []);
      await projector.locator("[data-do=story]").click();
      await expect(projector.locator("[data-line=answer]")).toHaveText(/infra4 votes for infra2/, {
        useInnerText: true,
      });
      assert.deepEqual(await illegible(projector), []);
    } finally {
      await laptop.close();
      await mobile.close();
      close();
      await Deno.remove(site, { recursive: true });
    }
  },
);

browserTest("a double click on a button of the projector does one thing", "blank", async ({ complaints }) => {
  const site = await buildSite("site");
  const { relay, projectorUrl, close } = await openClass({
    site: readSite(site),
    host: "127.0.0.1",
    port: 0,
  });
  const laptop = await newVisitor({ viewport: { width: 1920, height: 1080 } });
  try {
    const projector = await laptop.newPage();
    listenForComplaints(projector, complaints);
    await projector.goto(projectorUrl);
    await projector.locator("[data-code]").waitFor();
    const phones = await Promise.all(Array.from({ length: 10 }, () => FakePhone.join(relay, "left")));
    for (const phone of phones) phone.onQuestion = () => void phone.answer(true);
    await projector.locator("[data-phones='10']").waitFor();
    const clicks = await projector.evaluateHandle(() => {
      const clicks = { count: 0 };
      const count = ({ target }: Event) =>
        clicks.count += Number((target as Element).closest("button, a") !== null);
      document.addEventListener("click", count, true);
      return clicks;
    });
    /** @param count the clicks that reach a control. */
    const doubleClick = async (selector: string, count = 1) => {
      await clicks.evaluate((clicks) => clicks.count = 0);
      await projector.locator(selector).first().dblclick({ delay: 65 });
      assert.equal(await clicks.evaluate(({ count }) => count), count, selector);
    };
    const each = async (...names: readonly string[]) => {
      for (const name of names) await doubleClick(`[data-do=${name}]`);
    };

    await doubleClick("[data-round=missing-write]");
    await each("again");
    await projector.locator("[data-over]").waitFor();
    await each("discuss", "step", "step", "story");
    await doubleClick("[data-line=answer]");
    await doubleClick("footer button");
    // Turning pages is meant to be repeated.
    await doubleClick("[data-do=turn]", 2);
    await each("back", "discuss", "step");
    for (const phone of phones) phone.onQuestion = () => {};
    await each("askAgain", "closePoll", "back", "next", "stopWaiting", "rounds");
    await doubleClick("[data-round=open]");
    await doubleClick("[data-cluster]");
    await each("cut", "cut", "slow", "slow", "stopPhones", "stopLeaders", "discuss", "back");
  } finally {
    await laptop.close();
    close();
    await Deno.remove(site, { recursive: true });
  }
});
