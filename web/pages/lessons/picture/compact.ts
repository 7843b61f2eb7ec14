// Whether a lesson's picture is drawn small.

import { MediaQuery } from "svelte/reactivity";
import type { Page } from "#web/app/page.svelte.ts";

/** A picture that is narrower than this many pixels is compact. */
const WIDE_WIDTH_MIN = 520;
const lowWindow = new MediaQuery("max-height: 619.9px");

export function isCompactAt(width: number, { phone }: Page): boolean {
  return width < WIDE_WIDTH_MIN || phone || lowWindow.current;
}
