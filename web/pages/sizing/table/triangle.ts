// The failure triangle. It has one row for each size, in the row one block for each number of members down,
// and in the block one square for each such set of members. The staircase separates the sets that must leave
// a working cluster from those that cannot.

import { pathRound, scaleLinear } from "d3";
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

/** From a number of members down to the left edge of its block. */
export const blockX = scaleLinear([0, 1], [MARGIN, MARGIN + BLOCK_WIDTH]);

/** The squares of one row as SVG paths: the sets that leave a quorum, and those that do not. */
export function triangleRow(size: number): { readonly works: string; readonly stops: string } {
  const works = pathRound(1);
  const stops = pathRound(1);
  const side = squareSide(size);
  const edge = round(side - (side > 6 ? 1.6 : side > 4 ? 1.1 : 0.7));
  for (let downCount = 0; downCount <= size; downCount++) {
    const count = binomial(size, downCount);
    const columns = columnsOf(count, side);
    const top = (ROW_HEIGHT - Math.ceil(count / columns) * side) / 2;
    const squares = downCount <= toleratedFailures(size) ? works : stops;
    for (let at = 0; at < count; at++) {
      squares.rect(
        blockX(downCount) + (at % columns) * side,
        top + Math.floor(at / columns) * side,
        edge,
        edge,
      );
    }
  }
  return { works: works.toString(), stops: stops.toString() };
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
