// Whether the visitor has zoomed the page in. Its size does not tell: a projector at 150% has as many CSS pixels
// as a laptop at 100%.

import { on } from "svelte/events";
import { createSubscriber } from "svelte/reactivity";

/** A browser's own sidebar takes a smaller share of the window. */
const ZOOM_MIN = 1.3;

const firstPixelRatio = globalThis.devicePixelRatio;
const subscribe = createSubscriber((update) => on(globalThis, "resize", update));

/**
 * Chromium and Safari give the window's outer width without the zoom. Firefox scales that too, so it shows only a
 * zoom since the page was opened.
 */
export function isZoomedIn(): boolean {
  subscribe();
  const isFramed = globalThis.top !== globalThis.self;
  const widthRatio = isFramed ? 1 : globalThis.outerWidth / document.documentElement.clientWidth;
  return widthRatio >= ZOOM_MIN || globalThis.devicePixelRatio / firstPixelRatio >= ZOOM_MIN;
}
