/// <reference lib="dom" />
// "Your turn" in a real Chromium: each brief is solved after one wrong try.

import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { yourTurnEn } from "#web/pages/lessons/your_turn/en.ts";
import { yourTurnZh } from "#web/pages/lessons/your_turn/zh.ts";
import { PROGRESS } from "#workers/browser/record_store.ts";
import { browserTest } from "../../support/browser.ts";
import { reloadWhenStored } from "../../support/reload.ts";
import { violationsOf } from "../../support/watch_steps.ts";
import { SCREENS } from "../playthrough/reader.ts";
import { TRIES } from "./your_turn_tries.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

const READERS = [
  {
    how: "by touch on a phone",
    language: "zh",
    text: yourTurnZh,
    screen: SCREENS.phone,
    press: (control: Locator) => control.tap(),
  },
  { how: "by keyboard", language: "en", text: yourTurnEn, screen: SCREENS.laptop, press: pressByKeys },
] as const;

for (const { how, language, text, screen, press } of READERS) {
  browserTest(
    `the briefs are solved ${how}: ${language}`,
    { ...screen, reducedMotion: "reduce" },
    async ({ page, url }) => {
      const button = (name: string | RegExp) => page.getByRole("button", { name });
      const tryWith = async (sites: string) => {
        for (const site of sites) await press(button(new RegExp(`^Add .* ${site}$| ${site} 添加`)));
        await press(button(text.breakIt));
      };
      await page.goto(`${url}?lang=${language}#/lessons`);
      await press(page.getByRole("link", { name: text.invitation }));

      for (const [at, { wrong, verdict, right, ...why }] of TRIES.entries()) {
        await page.locator(`[data-brief="brief ${at + 1}"]`).waitFor();
        await tryWith(wrong);
        await page.getByRole("heading", { name: text.titles[verdict] }).waitFor();
        await page.getByText(why[language]).waitFor();
        for (const shown of [page.locator("#why"), page.locator("[data-outcome]")]) {
          const { y, height } = (await shown.boundingBox())!;
          assert.ok(y >= 0 && y + height <= screen.viewport.height, `${shown} is out of view`);
        }
        await (right === null ? press(button(text.cannot)) : tryWith(right));
        await page.getByRole("link", { name: text.brief(at + 1, true) }).waitFor();
        // The other briefs have the same controls.
        if (!IS_LONG_FORM && press === pressByKeys) return;
        if (at < 2) await press(page.getByRole("link", { name: text.next }));
      }

      await reloadWhenStored(page, PROGRESS);
      await page.getByText("etcdctl move-leader").waitFor();
      assert.deepEqual(await violationsOf(page, "#app"), []);
      await press(page.getByRole("link", { name: text.sizing }));
      await page.locator("[data-fold=survive]").click();
      await page.locator("[data-loss=none]").getByText(/^33/).waitFor();
      await page.goto(`${url}?lang=${language}#/learn`);
      await page.getByText(text.solved(3, 3)).waitFor();
    },
  );
}

async function pressByKeys(control: Locator): Promise<void> {
  const { keyboard } = control.page();
  for (let count = 0; count < 40; count++) {
    const key = await control.evaluate((target) => {
      if (target === document.activeElement) return "Enter";
      return target.compareDocumentPosition(document.activeElement!) & Node.DOCUMENT_POSITION_FOLLOWING
        ? "Shift+Tab"
        : "Tab";
    });
    await keyboard.press(key);
    if (key === "Enter") return;
  }
  assert.fail(`Tab never reaches ${control}`);
}
