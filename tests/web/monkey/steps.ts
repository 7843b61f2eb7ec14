/// <reference lib="dom" />
// Chooses the monkey's next action.

import type { Page } from "playwright-core";
import type { Prng } from "#core/base/prng.ts";
import { type Control, controlsFor, type Use } from "./in_page.ts";

export type Step = readonly [description: string, perform: () => Promise<unknown>];

const KEYS = [
  ..."12345xxzideccgrrhbat,,,.nf[]]0svmkl?uuqp+-",
  ..."Space Enter Enter Escape Escape Tab ArrowLeft ArrowRight ArrowDown Shift+Digit2 Control+k".split(" "),
];
const TEXTS = [
  ..."| |0|-1|1|7|2.5|99999999999|1e308|50%|2+2+1|3+3+3|0+0|多数派|quorum|crash|put a 1|get a --prefix".split(
    "|",
  ),
  ..."del a|watch a|txn|lease grant 10|member list|member remove 1|goreman run stop infra1".split("|"),
  "x".repeat(300),
];
export const SCREENS = [[1366, 768], [1366, 768], [1920, 1080], [820, 1100], [390, 844], [320, 640], [
  844,
  390,
]]
  .map(([width, height]) => ({ width: width!, height: height! }));

export async function nextStep(page: Page, prng: Prng): Promise<Step> {
  const { mouse, keyboard } = page, { width, height } = page.viewportSize()!;
  const anywhere = () => ({ x: prng.below(width), y: prng.below(height) });
  const drag = async (from: Pick<Control, "x" | "y">, to = anywhere()) => {
    await mouse.move(from.x, from.y);
    await mouse.down();
    await mouse.move(to.x, to.y, { steps: 3 });
    await mouse.up();
  };
  const dice = prng.below(100);
  const use: Use | null = dice < 46 ? "click" : dice < 54 ? "type" : dice < 60 ? "drag" : null;
  const control = use && pickWeighted(await page.evaluate(controlsFor, use), prng);
  if (control) {
    const { name, x, y } = control, text = prng.pick(TEXTS);
    if (use === "drag") return [`drag "${name}"`, () => drag(control)];
    if (use === "click") return [`click "${name}"`, () => click(page, control, prng)];
    return [`type "${text.slice(0, 30)}" into "${name}"`, async () => {
      await mouse.click(x, y, { clickCount: 3 });
      await (text === "" ? keyboard.press("Delete") : keyboard.insertText(text));
      await keyboard.press(prng.chance(700) ? "Enter" : "Tab");
    }];
  }
  if (dice < 90) {
    const keys = Array.from({ length: prng.pick([1, 1, 2, 5]) }, () => prng.pick(KEYS));
    return [`press ${keys.join(" ")}`, async () => {
      for (const key of keys) await keyboard.press(key);
    }];
  }
  if (dice < 92) return ["stroke", () => drag(anywhere())];
  if (dice < 95) return ["scroll", () => mouse.wheel(0, prng.pick([-700, 300, 500]))];
  const screen = prng.pick(SCREENS);
  if (dice < 97) return [`resize to ${screen.width}×${screen.height}`, () => page.setViewportSize(screen)];
  return prng.pick<Step>([["back", () => page.goBack()], ["forward", () => page.goForward()], [
    "reload",
    () => page.reload(),
  ]]);
}

async function click(page: Page, { x, y }: Control, prng: Prng): Promise<void> {
  await page.mouse.click(x, y, {
    button: prng.chance(50) ? "right" : "left",
    clickCount: prng.chance(100) ? 2 : 1,
  });
  if (!await page.evaluate(() => document.activeElement?.matches("select"))) return;
  for (const key of [prng.pick(["ArrowDown", "ArrowUp", "End"]), "Enter"]) await page.keyboard.press(key);
}

function pickWeighted(controls: readonly Control[], prng: Prng): Control | undefined {
  let left = prng.below(Math.max(1, controls.reduce((sum, { weight }) => sum + weight, 0)));
  return controls.find(({ weight }) => (left -= weight) < 0);
}
