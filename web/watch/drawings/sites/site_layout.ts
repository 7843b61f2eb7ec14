// The places of members that are grouped into sites: a box for each site, and one link between every two
// boxes. The boxes go clockwise from the upper left, and each member keeps the angle that it has on the ring
// for marks about it.

import { type Point, round } from "#web/kit/geometry/angles.ts";
import {
  type Area,
  ringAngles,
  type RingLayout,
  type StageBox,
  type StageForm,
} from "#web/kit/geometry/ring_layout.ts";
import { middleOf } from "../geometry/room.ts";

export interface SiteBox extends Area {
  readonly name: string;
  /** Places in member order. */
  readonly indexes: readonly number[];
}

/** The link between two sites, from the edge of one box to the edge of the other. */
export interface Trunk {
  readonly a: SiteBox;
  readonly b: SiteBox;
  readonly from: Point;
  readonly to: Point;
}

export interface SitedLayout extends RingLayout {
  readonly boxes: readonly SiteBox[];
  readonly trunks: readonly Trunk[];
  /** Height of the line at the top of a box that holds its name. */
  readonly headHeight: number;
}

type SiteIndexes = Pick<SiteBox, "name" | "indexes">;

/** For each number of sites: which of them are in each row. */
const ROWS: Readonly<Record<number, readonly (readonly number[])[]>> = {
  2: [[0, 1]],
  3: [[0, 1], [2]],
  4: [[0, 1], [3, 2]],
  5: [[0, 1], [4, 2], [3]],
};

/** CSS pixels. Gaps between boxes grow from their minimum where there is room. */
interface Spacing {
  readonly discRadiusMax: number;
  readonly cellWidthMin: number;
  readonly headHeight: number;
  readonly labelHeight: number;
  readonly edge: number;
  readonly gapMin: Point;
}

const WIDE: Spacing = {
  discRadiusMax: 34,
  cellWidthMin: 54,
  headHeight: 34,
  labelHeight: 26,
  edge: 16,
  gapMin: { x: 72, y: 52 },
};
const NARROW: Spacing = { ...WIDE, discRadiusMax: 28, cellWidthMin: 48, edge: 8, gapMin: { x: 44, y: 44 } };
const COMPACT: Spacing = { ...NARROW, headHeight: 22, labelHeight: 23, edge: 5, gapMin: { x: 48, y: 36 } };
const FLAT: Spacing = { ...NARROW, headHeight: 20, labelHeight: 17, edge: 5, gapMin: { x: 52, y: 20 } };
/** The last resorts. Members' names give way to their numbers, and then lose their own line. */
const SLIM: Spacing = { ...FLAT, cellWidthMin: 28, edge: 2, gapMin: { x: 24, y: 6 } };
const LOW: readonly Spacing[] = [10, 0].map((labelHeight) => ({ ...SLIM, labelHeight }));
const TINY: Spacing = { ...SLIM, headHeight: 14, labelHeight: 0, gapMin: { x: 16, y: 6 } };
const SPACINGS: Readonly<Record<StageForm, Spacing>> = {
  tablet: WIDE,
  large: { ...NARROW, discRadiusMax: 38, gapMin: { x: 64, y: 52 } },
  hero: WIDE,
  phone: NARROW,
  strip: FLAT,
  embed: FLAT,
};
const GAP_MAX: Point = { x: 170, y: 112 };
/** Below this, the boxes give up their spacing before the discs shrink further. */
const DISC_RADIUS_SMALL = 20;
const DISC_RADIUS_MIN = 9;
const BOX_PAD = 5;
const LINE_HEIGHT = 19;

/** @param sites two to five, none of them empty. */
export function siteLayout(sites: readonly SiteIndexes[], stage: StageBox): SitedLayout {
  const { left = 0, right = 0 } = stage.taken ?? {};
  const free = { x: stage.width - left - right, y: stage.height };
  const grid = roomiestGrid(sites, SPACINGS[stage.form], free);
  const { discRadius, cell, rows, room, spacing } = grid;
  const scale = discRadius / 34;
  const spread = (axis: "x" | "y", gapCount: number) =>
    Math.min(GAP_MAX[axis], spacing.gapMin[axis] + Math.max(0, room[axis] - grid.size[axis]) / gapCount);
  const gap = { x: spread("x", 1), y: rows.length > 1 ? spread("y", rows.length - 1) : 0 };
  const centre = { x: round(left + spacing.edge + room.x / 2), y: round(stage.height / 2) };

  const boxes: SiteBox[] = [];
  const points: Point[] = [];
  let top = centre.y - (sum(rows.map(heightOf)) + gap.y * (rows.length - 1)) / 2;
  for (const [rowIndex, row] of rows.entries()) {
    const width = sum(row.map(({ size }) => size.x));
    // The middle row of five sites is as wide as it can be, so that the links to the last site pass between
    // its boxes.
    const rowGap = rows.length === 3 && rowIndex === 1 ? Math.min(room.x - width, 3 * GAP_MAX.x) : gap.x;
    let x = centre.x - (width + rowGap * (row.length - 1)) / 2;
    for (const { at, size, columnCount } of row) {
      const y = top + (heightOf(row) - size.y) / 2;
      const site = sites[at]!;
      boxes[at] = {
        ...site,
        left: round(x),
        top: round(y),
        right: round(x + size.x),
        bottom: round(y + size.y),
      };
      for (const [slot, index] of site.indexes.entries()) {
        const column = slot % columnCount - (columnCount - 1) / 2;
        points[index] = {
          x: round(x + size.x / 2 + column * cell.x),
          y: round(
            y + spacing.headHeight + Math.floor(slot / columnCount) * cell.y + discRadius + 13 * scale,
          ),
        };
      }
      x += size.x + rowGap;
    }
    top += heightOf(row) + gap.y;
  }
  const angles = ringAngles(points.length);
  return {
    centre,
    ringRadius: 0,
    discRadius,
    scale,
    places: points.map((point, index) => ({
      ...point,
      angle: angles[index]!,
      labelSide: "below",
      inSite: true,
    })),
    boxes,
    trunks: boxes.flatMap((a, at) =>
      boxes.slice(at + 1).map((b) => ({ a, b, from: edgeToward(a, b), to: edgeToward(b, a) }))
    ),
    headHeight: spacing.headHeight,
  };
}

/** The grid with the most lines under each name (for a role, a vote or a fault) that avoids small discs. */
function roomiestGrid(sites: readonly SiteIndexes[], usual: Spacing, free: Point) {
  const withLines = (spacing: Spacing, count: number) => ({
    ...spacing,
    labelHeight: spacing.labelHeight + count * LINE_HEIGHT,
  });
  const tight = usual === FLAT ? FLAT : COMPACT;
  for (const spacing of [withLines(usual, 2), withLines(tight, 2), withLines(tight, 1), withLines(FLAT, 1)]) {
    const grid = largestGrid(sites, spacing, free);
    if (grid.discRadius >= DISC_RADIUS_SMALL) return grid;
  }
  for (const spacing of [FLAT, SLIM, ...LOW]) {
    const grid = largestGrid(sites, spacing, free);
    if (grid.size.x <= grid.room.x && grid.size.y <= grid.room.y) return grid;
  }
  return largestGrid(sites, TINY, free);
}

/** The grid with the largest discs that fits the room; at equal size, the one with more members in a row. */
function largestGrid(sites: readonly SiteIndexes[], spacing: Spacing, free: Point) {
  const room = { x: free.x - 2 * spacing.edge, y: free.y - 2 * spacing.edge };
  for (let discRadius = spacing.discRadiusMax;; discRadius--) {
    const grids = [3, 2, 5].map((columnsMax) => gridOf(sites, { spacing, discRadius, columnsMax }));
    const overflow = ({ size }: { size: Point }) => Math.max(size.x - room.x, size.y - room.y, 0);
    const best = grids.reduce((one, other) => overflow(other) < overflow(one) ? other : one);
    if (overflow(best) === 0 || discRadius === DISC_RADIUS_MIN) return { ...best, room, spacing };
  }
}

function gridOf(
  sites: readonly SiteIndexes[],
  { spacing, discRadius, columnsMax }: { spacing: Spacing; discRadius: number; columnsMax: number },
) {
  const ringed = 2 * discRadius * (1 + 13 / 34);
  // A wide stage has room for the role beside the name.
  const widened = spacing.edge === WIDE.edge ? 1.32 : 1.06;
  const cell = { x: Math.max(spacing.cellWidthMin, ringed * widened), y: ringed + spacing.labelHeight };
  const rows = ROWS[sites.length]!.map((row) =>
    row.map((at) => {
      const { length } = sites[at]!.indexes;
      const rowCount = Math.ceil(length / columnsMax);
      const columnCount = Math.ceil(length / rowCount);
      const x = Math.max(columnCount, 1.4) * cell.x + 2 * BOX_PAD;
      return { at, columnCount, size: { x, y: spacing.headHeight + rowCount * cell.y + BOX_PAD } };
    })
  );
  const size = {
    x: Math.max(
      ...rows.map((row) => sum(row.map(({ size }) => size.x)) + spacing.gapMin.x * (row.length - 1)),
    ),
    y: sum(rows.map(heightOf)) + spacing.gapMin.y * (rows.length - 1),
  };
  return { discRadius, cell, rows, size };
}

/** Where the line between the middles of two boxes leaves the first. */
function edgeToward(box: Area, other: Area): Point {
  const [from, to] = [middleOf(box), middleOf(other)];
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const share = Math.min((box.right - from.x) / Math.abs(dx), (box.bottom - from.y) / Math.abs(dy));
  return { x: round(from.x + dx * share), y: round(from.y + dy * share) };
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
const heightOf = (row: readonly { readonly size: Point }[]): number =>
  Math.max(...row.map(({ size }) => size.y));
