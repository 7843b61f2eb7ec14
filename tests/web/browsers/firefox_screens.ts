/// <reference lib="dom" />
// Firefox sizes flex items and clamped text in its own way, so the first screens are checked there too. Its
// JavaScript engine must also give the figures that an address promises.

import assert from "node:assert/strict";
import type { Tab } from "../../support/engines.ts";
import { SCREEN_CHECKS } from "../monkey/screen_faults.ts";
import { SCREENS } from "../monkey/steps.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

/** Each address, with a part that is drawn late. */
const FIRST_SCREENS = {
  "run?n=3&s=7c1f&at=1500": "[data-tool=read]",
  "learn/meet-the-crew/crash": "[data-option]",
  "lab": "[data-tolerance]",
};
const VISITS = [["zh", SCREENS.landscape], ["en", SCREENS.phone], ["en", SCREENS.laptop]] as const;

export async function checkFirefoxScreens(test: Deno.TestContext, tab: Tab, url: string): Promise<void> {
  await test.step("nothing on the first screens is covered or cut", async () => {
    const faults: string[] = [];
    for (const [turn, [language, screen]] of VISITS.entries()) {
      await tab.resize(screen);
      for (const [at, [address, part]] of Object.entries(FIRST_SCREENS).entries()) {
        if (!IS_LONG_FORM && at !== turn) continue;
        await tab.open(`${url}?lang=${language}#/${address}`);
        await tab.evaluate(drawn, part);
        const found = (await Promise.all(SCREEN_CHECKS.map((check) => tab.evaluate(check)))).flat();
        faults.push(...found.map((fault) => `${address}, ${screen.width} px, ${language}: ${fault}`));
      }
    }

    assert.deepEqual(faults, []);
  });

  await test.step("a hundred crashes have the figures of tests/timing/crash_run_slow_test.ts", async () => {
    await tab.open(`${url}?lang=en#/watch/crashes?n=5&timeouts=150-180&seed=101&v=6`);
    await tab.evaluate(drawn, "[data-result=complete]");

    const text = await tab.evaluate(() => document.querySelector("main")!.innerText);

    const figures = text.matchAll(/(\d+) needed\s+another term\s+median (\d+)\sms\s+slowest tenth (\d+)/g);
    assert.deepEqual([...figures].map((match) => match.slice(1).map(Number)), [[31, 182, 358]]);
  });
}

/** Runs in the page. */
async function drawn(part: string): Promise<void> {
  while (document.querySelector(part) === null) await new Promise(requestAnimationFrame);
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
}
