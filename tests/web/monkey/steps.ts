/// <reference lib="dom" />
// Chooses the monkey's next action, by mouse, touch or keys.

import type { Page } from "playwright-core";
import type { Prng } from "#core/base/prng.ts";
import { visitAnotherWindow } from "../../support/another_window.ts";
import { type Control, controlsFor, type Use } from "./in_page.ts";
import type { PausedPage } from "./paused_page.ts";

export interface Step {
  readonly description: string;
  perform(): Promise<unknown>;
  /** Whether the visitor now steers by the keys, and expects a focus ring. Without it, that is as before. */
  readonly wantsRing?: boolean;
}

const KEYS = [
  ..."12345xxzideccgrrhbat,,,.nf[]]0svmkl?uuqp+-",
  ..."Space Enter Enter Escape Escape Tab ArrowLeft ArrowRight ArrowDown Shift+Digit2 Control+k".split(" "),
];
const STEERING_KEYS = /^(Tab|Enter|Space|Arrow)/;
/** What a user of the pointer presses in passing. */
const IDLE_KEYS = ["Escape", "Escape", "Shift", "Alt", "Meta", "Control+c"];
const TEXTS = [
  ..."| |0|-1|1|7|2.5|99999999999|1e308|50%|2+2+1|3+3+3|0+0|多数派|quorum|crash|put a 1|get a --prefix".split(
    "|",
  ),
  ..."del a|watch a|txn|lease grant 10|member list|member remove 1|goreman run stop infra1".split("|"),
  "x".repeat(300),
];
export const SCREENS = {
  laptop: { width: 1366, height: 768 },
  smallLaptop: { width: 1280, height: 720 },
  desktop: { width: 1920, height: 1080 },
  tablet: { width: 820, height: 1100 },
  phone: { width: 390, height: 844 },
  smallPhone: { width: 320, height: 640 },
  landscape: { width: 844, height: 390 },
  smallLandscape: { width: 740, height: 360 },
} as const;

export interface Habits {
  readonly hasTouch: boolean;
  /** Never resizes the window, reloads or goes back. */
  readonly isSettled: boolean;
}

export async function nextStep(paused: PausedPage, prng: Prng, habits: Habits): Promise<Step> {
  const { page } = paused;
  const dice = prng.below(habits.isSettled ? 95 : 100);
  const use: Use | null = dice < 46 ? "click" : dice < 51 ? "type" : dice < 56 ? "drag" : null;
  const control = use && pickWeighted(await page.evaluate(controlsFor, use), prng);
  if (control) {
    if (use === "type") return typeInto(page, control, prng);
    if (use === "drag") return drag(page, control, prng);
    return habits.hasTouch && prng.chance(700) ? tap(page, control) : click(page, control, prng);
  }
  if (dice < 74) return pressKeys(page, prng);
  if (dice < 88) return idle(paused, prng);
  if (dice < 90) return drag(page, { name: "the page", ...anywhere(page, prng) }, prng);
  if (dice < 95) {
    return { description: "scroll", perform: () => page.mouse.wheel(0, prng.pick([-700, 300, 500, 3000])) };
  }
  const screen = prng.pick(Object.values(SCREENS));
  const description = `resize to ${screen.width}×${screen.height}`;
  if (dice < 97) return { description, perform: () => page.setViewportSize(screen) };
  return prng.pick<Step>([
    { description: "back", perform: () => page.goBack() },
    { description: "forward", perform: () => page.goForward() },
    { description: "reload", perform: () => page.reload() },
  ]);
}

function click(page: Page, { name, x, y }: Control, prng: Prng): Step {
  const how = { button: prng.chance(50) ? "right" : "left", clickCount: prng.chance(100) ? 2 : 1 } as const;
  const perform = async () => {
    await page.mouse.click(x, y, how);
    await chooseFromList(page, prng.pick(["ArrowDown", "ArrowUp", "End"]));
  };
  return { description: `click "${name}" at ${Math.round(x)}, ${Math.round(y)}`, perform, wantsRing: false };
}

function tap(page: Page, { name, x, y }: Control): Step {
  const perform = async () => {
    await page.touchscreen.tap(x, y);
    await chooseFromList(page, "ArrowDown");
  };
  return { description: `tap "${name}" at ${Math.round(x)}, ${Math.round(y)}`, perform, wantsRing: false };
}

/** The browser's own list is beyond the reach of a simulated pointer. */
async function chooseFromList(page: Page, key: string): Promise<void> {
  if (!await page.evaluate(() => document.activeElement?.matches("select:open"))) return;
  await page.keyboard.press(key);
  await page.keyboard.press("Enter");
}

function typeInto({ mouse, keyboard }: Page, { name, x, y }: Control, prng: Prng): Step {
  const [text, lastKey] = [prng.pick(TEXTS), prng.chance(700) ? "Enter" : "Tab"];
  const perform = async () => {
    await mouse.click(x, y, { clickCount: 3 });
    await (text === "" ? keyboard.press("Delete") : keyboard.insertText(text));
    await keyboard.press(lastKey);
  };
  return { description: `type "${text.slice(0, 30)}" into "${name}"`, perform, wantsRing: lastKey === "Tab" };
}

function drag(page: Page, from: Pick<Control, "name" | "x" | "y">, prng: Prng): Step {
  const to = anywhere(page, prng);
  const perform = async () => {
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 3 });
    await page.mouse.up();
  };
  return { description: `drag "${from.name}"`, perform, wantsRing: false };
}

function pressKeys({ keyboard }: Page, prng: Prng): Step {
  const keys = Array.from({ length: prng.pick([1, 1, 2, 5]) }, () => prng.pick(KEYS));
  const perform = async () => {
    for (const key of keys) await keyboard.press(key);
  };
  const steers = keys.some((key) => STEERING_KEYS.test(key));
  return { description: `press ${keys.join(" ")}`, perform, ...steers && { wantsRing: true } };
}

function idle({ page, tick, untilOpen }: PausedPage, prng: Prng): Step {
  const key = prng.pick(IDLE_KEYS);
  const perform = async () => {
    await page.keyboard.press(key);
    if (key !== "Escape") await visitAnotherWindow(page, () => untilOpen().then(tick));
  };
  const description = key === "Escape" ? "press Escape" : `press ${key}, and visit another window`;
  return { description, perform };
}

function anywhere(page: Page, prng: Prng): Pick<Control, "x" | "y"> {
  const { width, height } = page.viewportSize()!;
  return { x: prng.below(width), y: prng.below(height) };
}

function pickWeighted(controls: readonly Control[], prng: Prng): Control | undefined {
  let left = prng.below(Math.max(1, controls.reduce((sum, { weight }) => sum + weight, 0)));
  return controls.find(({ weight }) => (left -= weight) < 0);
}
