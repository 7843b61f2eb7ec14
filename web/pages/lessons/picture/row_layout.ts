// A lesson draws its members in one row, so that logs, buttons and labels can stand right under them.
// Boxes group the members by site, or by side of a partition. Messages travel on arcs above the row.

import type { MemberId } from "#core/base/ids.ts";
import type { Point } from "#web/kit/geometry/angles.ts";
import type { MemberGroup } from "./groups.ts";

/** The room for the headings of logs and stores, at the left of the row. */
export const HEADING_WIDTH = { compact: 33, wide: 52 };

export interface Span {
  readonly left: number;
  readonly right: number;
}

export interface RowLayout {
  readonly isCompact: boolean;
  /** For each group: its box, and the x of each member in it. */
  readonly boxes: readonly (Span & { readonly xs: readonly number[] })[];
  readonly slotWidth: number;
  /** The left edge of the first member's slot. */
  readonly firstSlotLeft: number;
  readonly radius: number;
  /** The y of the members' centres. */
  readonly y: number;
  readonly lineHeight: number;
  readonly height: number;
}

const WIDE = { gap: 44, slotMax: 200, radiusMax: 42, head: 76, lineHeight: 22, foot: 30 };
/** Leaves room for logs below. */
const LOW = { gap: 32, slotMax: 220, radiusMax: 36, head: 64, lineHeight: 20, foot: 21 };
const COMPACT = { gap: 16, slotMax: 120, radiusMax: 21, head: 36, lineHeight: 15, foot: 13 };

/** @param counts the number of members in each group. An empty group gets the room of one. */
export function rowLayout(
  counts: readonly number[],
  { left, right, isCompact, lineCount, isLow = false }: Span & {
    readonly isLow?: boolean;
    readonly isCompact: boolean;
    readonly lineCount: number;
  },
): RowLayout {
  const wide = isLow ? LOW : WIDE;
  const { gap, slotMax, radiusMax, head, lineHeight, foot } = isCompact ? COMPACT : wide;
  const slotCount = counts.reduce((sum, count) => sum + Math.max(count, 1), 0);
  const share = (right - left - gap * (counts.length - 1)) / slotCount;
  const slotWidth = Math.min(slotMax, share);
  let next = left;
  const boxes = counts.map((count) => {
    const box = { left: next, right: next + Math.max(count, 1) * share };
    next = box.right + gap;
    return {
      ...box,
      xs: Array.from({ length: count }, (_, at) => middleOf(box) + (at - (count - 1) / 2) * slotWidth),
    };
  });
  const radius = Math.min(radiusMax, slotWidth * 0.33);
  const height = head + 2 * radiusMax + lineCount * lineHeight + foot;
  const firstSlotLeft = (boxes[0]?.xs[0] ?? 0) - slotWidth / 2;
  return { isCompact, boxes, slotWidth, firstSlotLeft, radius, y: head + radiusMax, lineHeight, height };
}

/** The x of each member. */
export function placesOf(
  groups: readonly MemberGroup[],
  { boxes }: RowLayout,
): ReadonlyMap<MemberId, number> {
  return new Map(
    groups.flatMap(({ members }, group) => members.map(({ id }, at) => [id, boxes[group]!.xs[at]!])),
  );
}

export function middleOf({ left, right }: Span): number {
  return (left + right) / 2;
}

/** The arc between two members. A longer one rises higher, so that it clears the shorter ones. */
export function arcBetween({ y, radius, boxes }: RowLayout, from: number, to: number) {
  const base = y - radius * 1.35;
  const rise = (base - 5) * Math.abs(to - from) / (boxes.at(-1)!.right - boxes[0]!.left);
  return {
    path: `M${from} ${base}Q${(from + to) / 2} ${base - 2 * rise} ${to} ${base}`,
    at: (share: number): Point => ({
      x: from + (to - from) * share,
      y: base - 4 * rise * share * (1 - share),
    }),
  };
}

/** Divides the width among at most two labels, ordered from the left, so that each is under its target. */
export function labelColumns(targets: readonly Span[], width: number): readonly Span[] {
  const [first, second] = targets.map(middleOf);
  if (second === undefined) return [{ left: 0, right: width }];
  const border = Math.min(Math.max((first! + second) / 2, width * 0.35), width * 0.65);
  return [{ left: 0, right: border }, { left: border, right: width }];
}

const BOX_GAP = 8;

/** Centres each box on its `x`, as far as its neighbours and the edges allow. The boxes are ordered from the left. */
export function sideBySide(
  boxes: readonly { readonly x: number; readonly width: number }[],
  widthMax: number,
): readonly Span[] {
  const room = widthMax - BOX_GAP * (boxes.length - 1);
  const wanted = boxes.reduce((sum, { width }) => sum + width, 0);
  const widths = boxes.map(({ width }) =>
    wanted <= room ? width : Math.min(width, Math.max(room / boxes.length, room - wanted + width))
  );
  let leftMin = 0;
  return boxes.map(({ x }, at) => {
    const needed = widths.slice(at).reduce((sum, width) => sum + BOX_GAP + width);
    const left = Math.max(leftMin, Math.min(x - widths[at]! / 2, widthMax - needed));
    const right = left + widths[at]!;
    leftMin = right + BOX_GAP;
    return { left, right };
  });
}
