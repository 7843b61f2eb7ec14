// @ts-check
// The distance between two words. This is plain JavaScript, because the launcher runs it before anything is built.

/**
 * Letters to insert, remove or replace to get from one word to the other. (Optimal string alignment)
 *
 * @param {string} from
 * @param {string} to
 * @param swapCost of two neighbours in the wrong order. With 2, this is Levenshtein's distance.
 * @returns {number}
 */
export function editDistance(from, to, swapCost = 1) {
  const rows = [Array.from({ length: to.length + 1 }, (_, i) => i)];
  /** @type {(row: number, column: number) => number} */
  const at = (row, column) => rows[row]?.[column] ?? Infinity;
  for (let i = 1; i <= from.length; i++) {
    rows.push([i]);
    for (let j = 1; j <= to.length; j++) {
      const replaced = at(i - 1, j - 1) + (from[i - 1] === to[j - 1] ? 0 : 1);
      const isSwap = from[i - 1] === to[j - 2] && from[i - 2] === to[j - 1];
      const swapped = isSwap ? at(i - 2, j - 2) + swapCost : Infinity;
      rows[i]?.push(Math.min(at(i - 1, j) + 1, at(i, j - 1) + 1, replaced, swapped));
    }
  }
  return at(from.length, to.length);
}
