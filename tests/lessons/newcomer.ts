/// <reference lib="dom" />
// Finishes a lesson by its hints alone, word by word: bold names are pressed, keys are typed, a wait is waited for. The
// time that passes while there is nothing to do is counted.

import type { Page } from "playwright-core";
import type { Lesson, LessonStep } from "#core/teaching/lessons/mod.ts";
import { PROGRESS } from "#workers/browser/record_store.ts";
import { reloadWhenStored } from "../support/reload.ts";
import { type Hands, phase } from "./hands.ts";

/** What the reader has before them. */
export type Sight = "first" | "verdict" | "end";

export interface StepPlayed {
  readonly step: string;
  /** Milliseconds in which the hint had nothing to do but wait. */
  readonly waitedMs: number;
}

/** Finishes a lesson by its hints alone. `look` is called at the first screen of each step, its verdict, and the end. */
export async function followLesson(
  page: Page,
  lesson: Lesson,
  hands: Hands,
  look: (sight: Sight, step: string) => Promise<void> = async () => {},
): Promise<readonly StepPlayed[]> {
  const played: StepPlayed[] = [];
  for (const step of lesson.steps) {
    await page.waitForSelector(`[data-lesson="${lesson.slug}"][data-step="${step.id}"]`);
    await look("first", step.id);
    await hands.answer(page, step);
    played.push({ step: step.id, waitedMs: await followHint(page, hands, step) });
    await look("verdict", step.id);
    await hands.press(page, "[data-act=next]");
  }
  await phase(page, "done");
  await look("end", lesson.steps.at(-1)!.id);
  return played;
}

/** Opens the hint of this step and does what it says, until the step is done. @returns the milliseconds of waiting. */
export async function followHint(page: Page, hands: Hands, step: LessonStep): Promise<number> {
  await phase(page, "running");
  if (await page.locator(".hint").count() === 0) await hands.press(page, "[data-act=hint]");
  if (step.way.length === 0) return await followText(page, hands);
  let waitedMs = 0;
  for (let place = "";;) {
    const sinceMs = performance.now();
    const move = await nextMove(page, place);
    waitedMs += performance.now() - sinceMs;
    if (move === null) return waitedMs;
    if (move.kind === "startAgain") {
      throw new Error(`${step.id}: the hints were followed, and ask for a new start`);
    }
    if (move.kind === "member") await hands.act(page, move.names, move.keys);
    else if (move.kind === "start") {
      const [machine, start] = move.names;
      await hands.press(page, `[data-card="${machine}"] button`, start);
    } else await hands.press(page, "[data-run]");
    place = move.place;
  }
}

interface SeenMove {
  readonly place: string;
  readonly kind: string;
  readonly names: readonly string[];
  readonly keys: readonly string[];
}

/** The next move that asks for something; null when the verdict is there. */
async function nextMove(page: Page, before: string): Promise<SeenMove | null> {
  const next = await page.waitForFunction((before) => {
    if (document.querySelector("[data-phase=revealed]")) return { place: "" };
    if (document.querySelector("[data-kind=startAgain]")) return { place: "none", kind: "startAgain" };
    const move = document.querySelector<HTMLElement>("[data-move]");
    if (move === null || move.dataset.move === before || move.dataset.kind === "wait") return null;
    const texts = (of: string) => [...move.querySelectorAll(of)].map((one) => one.textContent!.trim());
    const names = texts("[data-press]");
    // Until there is a leader, the hint says that one is awaited.
    if (move.dataset.kind === "member" && names.length === 0) return null;
    return { place: move.dataset.move!, kind: move.dataset.kind!, names, keys: texts(".kbd") };
  }, before);
  const move = await next.jsonValue() as SeenMove;
  return move.place === "" ? null : move;
}

/** A hint of words alone: what it prints bold is pressed in this order. Without bold names, it asks to reload the page. */
async function followText(page: Page, hands: Hands): Promise<number> {
  const names = await page.locator(".hint strong").allInnerTexts();
  if (names.length === 0) {
    await reloadWhenStored(page, PROGRESS);
    const sinceMs = performance.now();
    await phase(page, "revealed");
    return performance.now() - sinceMs;
  }
  let waitedMs = 0;
  let part = "";
  for (const name of names) {
    const heading = page.getByRole("region", { name, exact: true });
    if (await heading.count() > 0) {
      part = `section[aria-label="${name}"] `;
      continue;
    }
    await hands.press(page, `${part}button`, name);
    const sinceMs = performance.now();
    await page.waitForSelector("[data-lesson][data-playing=false]");
    waitedMs += performance.now() - sinceMs;
  }
  await phase(page, "revealed");
  return waitedMs;
}
