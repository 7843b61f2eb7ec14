// Lays out the message-rate labels on the links. Each takes free space near its link, or is omitted if there
// is none.

import { round } from "#web/kit/geometry/angles.ts";
import { type Area, overlap, type Place, type RingLayout } from "#web/kit/geometry/ring_layout.ts";
import type { Rate } from "../connection/link_rates.ts";

type Anchor = "start" | "middle" | "end";

export interface RateLabel {
  readonly rate: Rate;
  readonly x: number;
  readonly y: number;
  /** The text and its offset from the glyph, or null if it does not fit. */
  readonly label:
    | { readonly text: string; readonly dx: number; readonly dy: number; readonly anchor: Anchor }
    | null;
}

export interface RatedLink {
  /** Positions along the link are measured from this end. */
  readonly from: Place;
  readonly to: Place;
  readonly rates: readonly Rate[];
}

export interface RateLabelOptions {
  readonly layout: RingLayout;
  readonly formatRate: (rate: Rate) => string;
  /** The boxes of the stage's own words. */
  readonly taken?: readonly Area[];
}

const FONT_SIZE = 12.5;
const GLYPH_RADIUS = 8;
/** Candidate positions, as fractions of the link's length, in order of preference. */
const LINK_FRACTIONS = [0.42, 0.64, 0.53, 0.34, 0.72];

/** Returns the labels that fit, at most one per rate. */
export function placeRateLabels(
  links: readonly RatedLink[],
  { layout, formatRate, taken = [] }: RateLabelOptions,
): readonly RateLabel[] {
  const discs = layout.places.map(({ x, y }) => around(x, y, layout.discRadius + 10 * layout.scale));
  const occupied: Area[] = [...discs, ...taken];
  const isFree = (box: Area) => !occupied.some((other) => overlap(box, other));
  return links.flatMap((link) =>
    link.rates.flatMap((rate): readonly RateLabel[] => {
      const figure = candidates(link, rate, formatRate(rate), layout).find((one) =>
        boxesOf(one).every(isFree)
      );
      if (figure === undefined) return [];
      occupied.push(...boxesOf(figure));
      return [figure];
    })
  );
}

/** Lists the possible placements of a label, best first: inside the ring, near the middle of its link. */
function candidates(
  { from, to }: RatedLink,
  rate: Rate,
  text: string,
  layout: RingLayout,
): readonly RateLabel[] {
  const isFlat = Math.abs(to.y - from.y) < Math.abs(to.x - from.x) * 0.5;
  const spots = LINK_FRACTIONS.map((share) => ({
    rate,
    x: round(from.x + (to.x - from.x) * share),
    y: round(from.y + (to.y - from.y) * share),
  }));
  const labelled = [0, 1].flatMap((side) =>
    spots.map((spot) => ({ ...spot, label: { text, ...sidesAt(spot, isFlat, layout)[side]! } }))
  );
  return [...labelled, ...spots.map((spot) => ({ ...spot, label: null }))];
}

/** Returns the bounding boxes of a glyph and its text. */
export function boxesOf({ x, y, label }: RateLabel): readonly Area[] {
  const glyph = around(x, y, GLYPH_RADIUS);
  if (label === null) return [glyph];
  const { text, dx, dy, anchor } = label;
  // Reserve the same width for every number, so that a label does not jump when its digits change.
  const width = widthOf(text.replace(/[\d.,]+/, "0000"), FONT_SIZE);
  return [glyph, textBox({ x: x + dx, y: y + dy, anchor, width, size: FONT_SIZE })];
}

/** Places beside the glyph, the inside of the ring first. */
function sidesAt(
  { x, y }: { readonly x: number; readonly y: number },
  isFlat: boolean,
  { centre }: RingLayout,
) {
  const left = { dx: -13, dy: 4.5, anchor: "end" } as const;
  const right = { dx: 13, dy: 4.5, anchor: "start" } as const;
  const above = { dx: 0, dy: -13, anchor: "middle" } as const;
  const below = { dx: 0, dy: 22, anchor: "middle" } as const;
  if (isFlat) return y >= centre.y ? [above, below] : [below, above];
  return x >= centre.x ? [left, right] : [right, left];
}

function around(x: number, y: number, reach: number): Area {
  return { left: x - reach, right: x + reach, top: y - reach, bottom: y + reach };
}

/** @param at y is the baseline of the text. */
function textBox(at: { x: number; y: number; anchor: Anchor; width: number; size: number }): Area {
  const { x, y, anchor, width, size } = at;
  const left = anchor === "start" ? x : anchor === "end" ? x - width : x - width / 2;
  return { left, right: left + width, top: y - size, bottom: y + size * 0.3 };
}

/** Estimates high, since fonts differ. */
function widthOf(text: string, size: number): number {
  let width = 0;
  for (const character of text) width += character.charCodeAt(0) < 0x2e80 ? 0.6 : 1.02;
  return width * size;
}
