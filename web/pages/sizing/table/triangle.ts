// The failure triangle. It has one row for each size, in the row one block for each number of members down,
// and in the block one square for each such set of members. The staircase separates the sets that must leave
// a working cluster from those that cannot.

import { binomial } from "#core/teaching/sizing/formulas.ts";
import { toleratedFailures } from "#core/member/raft/quorum.ts";
import { round } from "#web/kit/geometry/angles.ts";

export const ROW_HEIGHT = 48;
const BLOCK_WIDTH = 32;
/** Left of the first block, and between a block and the stair before it. */
const MARGIN = 4;
/** Largest side of a block of squares; the rest of its cell stays empty. */
const BLOCK_MAX = 26;
const SIDE_MAX = 8;

export const TRIANGLE_WIDTH = MARGIN * 2 + BLOCK_WIDTH * 10;

/** Where the block of `downCount` begins. */
export function blockX(downCount: number): number {
  return MARGIN + downCount * BLOCK_WIDTH;
}

/** The squares of one row as SVG paths: the sets that leave a quorum, and those that do not. */
export function triangleRow(size: number): { readonly works: string; readonly stops: string } {
  const row = { works: "", stops: "" };
  const side = squareSide(size);
  const edge = round(side - (side > 6 ? 1.6 : side > 4 ? 1.1 : 0.7));
  for (let downCount = 0; downCount <= size; downCount++) {
    const count = binomial(size, downCount);
    const columns = columnsOf(count, side);
    const top = (ROW_HEIGHT - Math.ceil(count / columns) * side) / 2;
    for (let at = 0; at < count; at++) {
      const x = round(blockX(downCount) + (at % columns) * side);
      const y = round(top + Math.floor(at / columns) * side);
      row[downCount <= toleratedFailures(size) ? "works" : "stops"] += `M${x} ${y}h${edge}v${edge}h${-edge}Z`;
    }
  }
  return row;
}

/** The largest block of the size, 126 squares for nine, must fit into its cell. */
function squareSide(size: number): number {
  const largest = binomial(size, Math.floor(size / 2));
  for (let side = SIDE_MAX;; side -= 0.2) {
    const columns = columnsOf(largest, side);
    if (Math.ceil(largest / columns) * side <= ROW_HEIGHT - 4) return round(side);
  }
}

function columnsOf(count: number, side: number): number {
  const square = Math.ceil(Math.sqrt(count) * 0.98);
  return Math.max(1, Math.min(square, Math.floor(BLOCK_MAX / side)));
}

/**
 * The stair of one row, two pixels wide and entirely within the row: a step from the end of the stair above,
 * then down.
 */
export function stairPath(size: number): string {
  const x = stairX(size);
  const from = size === 1 ? x : stairX(size - 1);
  return `M${from} 0V1H${x}V${ROW_HEIGHT}`;
}

function stairX(size: number): number {
  return blockX(toleratedFailures(size) + 1) - 4;
}
