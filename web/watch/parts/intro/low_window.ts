// A phone in landscape is as wide as a laptop's layout needs, but far lower.

import { innerHeight } from "svelte/reactivity/window";

const HEIGHT_MIN = 420;

/** The intro then needs all of the height for its words, and for the button under the ring. */
export function isLowWindow(): boolean {
  return (innerHeight.current ?? Infinity) < HEIGHT_MIN;
}
