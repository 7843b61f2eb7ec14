// Whether a lesson's picture is drawn small, and how much room its logs get.

import { MediaQuery } from "svelte/reactivity";
import type { LessonStep } from "#core/teaching/lessons/mod.ts";
import type { Page } from "#web/app/page.svelte.ts";

/** A picture that is narrower than this many pixels is compact. */
const WIDE_WIDTH_MIN = 520;
const lowWindow = new MediaQuery("max-height: 619.9px");
export const shortWindow = new MediaQuery("max-height: 699.9px");
const tallWindow = new MediaQuery("min-height: 820px");

export function isCompactAt(width: number, { phone }: Page): boolean {
  return width < WIDE_WIDTH_MIN || phone || lowWindow.current;
}

/** On a short laptop screen, a move's result does not fit under the picture, but does under the story. */
export function isResultBesidePicture({ phone }: Page): boolean {
  return !phone && shortWindow.current;
}

/** The rows that are reserved for logs that grow. Where free moves need the room, the logs fold first. */
export function logRowCount({ moves }: LessonStep): number {
  if (moves === null) return 3;
  if (shortWindow.current && moves.kinds.includes("campaign")) return 2;
  return tallWindow.current ? 4 : 3;
}
