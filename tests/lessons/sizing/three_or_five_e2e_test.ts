// The ten-minute route on sizing on a phone, from the front page to the Sizing page.

import assert from "node:assert/strict";
import { readCourse } from "#lessons/course.ts";
import { browserTest } from "../../support/browser.ts";
import { assertShown } from "../../support/shown.ts";
import { completeLesson, SCREENS, waitOutDoubleTap } from "../playthrough/reader.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

const lesson = readCourse(["04-tolerance"]).lessons[0]!;

const ROUTE = {
  en: {
    front: "Three or five members?",
    five: "Plan a cluster of five",
    placement: "Five members: two, two and one per zone",
    setUp: "Set it up",
    site: /\bsites?\b/i,
  },
  zh: {
    front: "三个还是五个成员？",
    five: "规划五成员集群",
    placement: "五个成员：各可用区分别放两个、两个、一个",
    setUp: "去搭建",
    site: /站点/,
  },
};

// every_lesson_e2e_test.ts plays the lesson in English.
for (const [language, words] of Object.entries(ROUTE).slice(IS_LONG_FORM ? 0 : 1)) {
  browserTest(
    `on a phone, the figures agree from the front page to Sizing: ${language}`,
    { ...SCREENS.phone, reducedMotion: "reduce" },
    async ({ page, url }) => {
      const site = `${url}?lang=${language}`;
      const texts = (selector: string) => page.locator(selector).allInnerTexts();
      const taught: Record<string, string[]> = {};
      await page.goto(site);
      await page.getByRole("link", { name: words.front }).first().tap();
      await page.locator("[data-lesson='04-tolerance']").waitFor();

      const faults = await completeLesson(page, lesson, {
        site,
        onScreen: async ({ step, phase, action }) => {
          assert.doesNotMatch((await texts("main"))[0]!, words.site);
          if (phase === "revealed") taught[step] = await texts("[data-sizes] .current td");
          if (action?.goal === "heavy") taught["copies"] = await texts("[data-copies]");
          if (action?.goal) assert.ok(await page.locator("[data-premise]").isVisible());
        },
      });

      assert.deepEqual(faults, []);
      const [three, four, five] = taught["four"]!, latency = taught["messages"]![2]!;
      await page.locator("[data-details='5']").getByText(latency, { exact: true }).waitFor();
      const closing = await texts("[data-members] [data-downtime]");
      assert.deepEqual(closing.slice(2, 5), [three, four, five]);
      assert.ok(await page.locator("[data-members='4'] [data-downtime]").isVisible());
      const counts = (cells: string[]) => cells.map((cell) => /\d+/.exec(cell)?.[0]);
      assert.deepEqual(counts(await texts("[data-copies]")).slice(2, 5), counts(taught["copies"]!));
      const [ceiling] = /\d+,000/.exec((await texts("[data-details]"))[0]!)!;

      await page.getByRole("link", { name: words.five }).tap();
      await page.locator("[data-sheet]").waitFor();

      for (
        const shown of [
          page.getByText(words.placement).first(),
          page.getByRole("link", { name: words.setUp }),
        ]
      ) {
        const { y, height } = (await shown.boundingBox())!;
        assert.ok(y >= 0 && y + height <= SCREENS.phone.viewport.height, `${shown}`);
      }
      for (const fold of ["survive", "fast"]) {
        // Scrolling can bring it to the place of the last tap.
        await waitOutDoubleTap(page);
        await page.locator(`[data-fold=${fold}]`).tap();
      }
      assert.doesNotMatch((await texts("main"))[0]!, words.site);
      assert.equal((await texts("[data-loss=none] td"))[0]!.trim(), latency);
      const sizes = await texts("[data-answer=fast] tbody td");
      assert.deepEqual([sizes[2], sizes[3], sizes[5]], [three, latency, five]);
      assert.ok((await texts("[data-answer=fast]"))[0]!.includes(ceiling));
      await page.locator(".bar > button").tap();
      await assertShown(async () => (await texts("[data-downtime]")).join(), closing.join());
    },
  );
}
