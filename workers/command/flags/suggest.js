// @ts-check
// Suggests a command or a flag for a mistyped one.

import { editDistance } from "../../../core/base/edit_distance.js";

/**
 * The name that was probably meant: the one with the fewest changed letters, or null when none is near.
 *
 * @param {string} word
 * @param {readonly string[]} names
 */
export function closest(word, names) {
  const rated = names
    .map((name) => ({ name, distance: name.startsWith(word) ? 0 : editDistance(word, name) }))
    .sort((a, b) => a.distance - b.distance);
  const [best] = rated;
  return best !== undefined && best.distance <= Math.max(1, word.length / 3) ? best.name : null;
}
