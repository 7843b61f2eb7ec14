// Finds "did you mean" suggestions for mistyped words.

import { editDistance } from "./edit_distance.js";

/** The nearest known word; null when more than a third of its letters differ. */
export function nearestWord(word: string, known: readonly string[]): string | null {
  let best: { word: string; distance: number } | null = null;
  for (const candidate of known) {
    const distance = editDistance(word, candidate);
    if (!best || distance < best.distance) best = { word: candidate, distance };
  }
  return best && best.distance <= Math.max(1, Math.floor(best.word.length / 3)) ? best.word : null;
}
