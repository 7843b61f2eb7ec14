/// <reference lib="dom" />
// Double-clicks each button of the lessons, the briefs and the exam. There is no layout here, so the second click
// is tried on every control that the first has left on the page.

import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { LESSON_END, lessonHash } from "#web/addresses/lessons.ts";
import { readCourse } from "#lessons/course.ts";
import { pageWalk } from "../../support/in_process.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { newControlFilter } from "./control_kinds.ts";

/** The buttons that are made for repeated presses, such as one more member, or one move back. */
const REPEATED = /^(undo|show|Move (up|down)|Add a|Remove a)/;
/** Each of these leads on, or back to the beginning, so they come after the others. */
const LAST = ["guess", "goal", "hurry", "hint", "show", "again", "next", "skip"];

/** @returns the name of the control, if it took the second click and that changed the page. */
async function doubleClick(page: Page, button: Locator): Promise<readonly string[]> {
  await button.evaluate((element) => void Reflect.set(globalThis, "pressed", element));
  await button.click();
  await page.waitForTimeout(130);
  const { others, repeated } = await page.evaluate(async () => {
    const pressed: HTMLElement = Reflect.get(globalThis, "pressed"), others: string[] = [];
    const nameOf = (one: HTMLElement) =>
      one.dataset.act ?? one.getAttribute("aria-label") ?? one.textContent!.trim();
    const click = (one: Element) =>
      one.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true, detail: 2 }));
    const take = (event: Event) => {
      others.push(nameOf(event.target as HTMLElement));
      event.preventDefault();
      event.stopPropagation();
    };
    document.addEventListener("click", take, true);
    for (const control of document.querySelectorAll("button, a, summary, input")) {
      if (control !== pressed) click(control);
    }
    document.removeEventListener("click", take, true);
    const before = document.body.innerHTML, name = nameOf(pressed);
    if (pressed.isConnected) click(pressed);
    // Svelte draws in a microtask.
    for (let count = 0; count < 10; count++) await null;
    return { others, repeated: document.body.innerHTML === before ? [] : [name] };
  });
  assert.deepEqual([...others], [], `a second click reached another control at ${page.url()}`);
  return [...repeated];
}

/** Presses each button of a screen and of those that it leads to, until `isHere` fails. */
async function pressEach(page: Page, isHere: () => boolean): Promise<number> {
  const buttons = page.locator("main :is(button, summary):not([disabled], [aria-disabled=true]):visible");
  const pressed = new Set<string>(), twice: string[] = [];
  while (isHere()) {
    const names = await buttons.evaluateAll((all) =>
      (all as HTMLElement[]).map(({ dataset: { act, guess, goal, move }, ariaLabel, textContent }) =>
        act ?? (guess && `guess ${guess}`) ?? (goal && `goal ${goal}`) ?? move ?? ariaLabel ??
          textContent!.trim()
      )
    );
    const rank = (name: string) => LAST.indexOf(name.split(" ")[0]!);
    const [name] = names.filter((one) => !pressed.has(one)).sort((a, b) => rank(a) - rank(b));
    if (name === undefined) break;
    if (name !== "hurry") pressed.add(name);
    if (name === "hurry") await page.locator("[data-act=hurry]").dispatchEvent("click");
    else {
      const taken = await doubleClick(page, buttons.nth(names.indexOf(name)));
      for (const one of taken) if (!REPEATED.test(one)) twice.push(`${one} at ${page.url()}`);
    }
  }
  assert.deepEqual(twice, []);
  return pressed.size;
}

pageWalk("a double click on a button of a lesson does one thing", 1, async ({ page, url }) => {
  let count = 0, conclusionCount = 0;
  const hasNewControl = newControlFilter();
  for (const lesson of readCourse().lessons) {
    for (const step of lesson.steps) {
      const { id } = step;
      // This step's button reloads the page, so second_click_e2e_test.ts clicks it in a browser.
      if (id === "tab") continue;
      if (!IS_LONG_FORM && !hasNewControl(step, lesson)) continue;
      const address = url + lessonHash(lesson, id);
      await page.goto(address);
      await page.waitForSelector(`[data-lesson="${lesson.slug}"][data-step="${id}"]`);
      count += await pressEach(page, () => page.url() === address);
    }
    const isAtEnd = () => page.url() === url + lessonHash(lesson, LESSON_END);
    if (isAtEnd()) conclusionCount += 1;
    count += await pressEach(page, isAtEnd);
  }

  assert(count > (IS_LONG_FORM ? 300 : 40), `only ${count} buttons`);
  assert(conclusionCount > (IS_LONG_FORM ? 10 : 0), `only ${conclusionCount} conclusions`);
});

pageWalk("a double click on a button of a brief does one thing", 1, async ({ page, url }) => {
  await page.goto(`${url}#/learn/tolerance/your-turn?brief=1`);
  await page.locator("[data-brief]").waitFor();

  assert(await pressEach(page, () => page.url().includes("your-turn")) > 4);
});

pageWalk(
  "a double click answers one question of the exam, or takes one answer back",
  1,
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/exam?seed=1`);
    for (let number = 1; number <= 19; number++) {
      await page.getByText(`Question ${number} of 19`).waitFor();
      assert.deepEqual(await doubleClick(page, page.locator("[data-answer]").first()), []);
      if (number !== 2) continue;
      assert.deepEqual(await doubleClick(page, page.getByRole("button", { name: "Back" })), []);
      await page.locator("[data-answer]").last().click();
    }

    assert.deepEqual(await doubleClick(page, page.locator("[data-act=again]")), []);
    await page.getByText("Question 1 of 19").waitFor();
  },
);
