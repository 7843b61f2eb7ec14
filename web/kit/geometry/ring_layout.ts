// The places of the members: on one circle, in member order, the first at 12 o'clock and the others
// clockwise. Every mark about a peer (a vote dot, a contact segment, the gap a wall passes through) is at
// that peer's own angle.

import { type Point, pointAt, round, TWELVE_O_CLOCK } from "./angles.ts";

export type LabelSide = "above" | "below" | "left" | "right";

export interface Place extends Point {
  /** Degrees; see angles.ts. */
  readonly angle: number;
  /** Where the layout reserves space for its name. */
  readonly labelSide: LabelSide;
  /** In the box of a site, where the label is close under the disc. */
  readonly inSite?: true;
}

export interface RingLayout {
  readonly centre: Point;
  /** Radius of the circle of members; 0 for a single member. */
  readonly ringRadius: number;
  /** The ring's width as a multiple of its height. Default: a circle. */
  readonly stretch?: number;
  readonly discRadius: number;
  /** Factor for strokes and paddings: disc radius / 34. */
  readonly scale: number;
  readonly places: readonly Place[];
}

/**
 * `large`: the whole height, beside the log. `tablet`: above the log. `hero`: the stage of a first visit.
 * `phone`: a square. `strip`: half of it. `embed`: on another page.
 */
export type StageForm = "tablet" | "large" | "hero" | "phone" | "strip" | "embed";

export interface StageBox {
  readonly width: number;
  readonly height: number;
  readonly form: StageForm;
  /** Pixels at either side that stay free. */
  readonly taken?: ReservedSides;
}

export interface ReservedSides {
  readonly left: number;
  readonly right: number;
}

/** The distance from a member's centre to the edge of the shaded quorum area (the water), at scale 1. */
export const WATER_PAD = 58;
const DISC_RADIUS_MIN = 18;

/** From a member's centre to its label, at scale 1: clear of the water's edge. */
export const LABEL_REACH: Readonly<Record<StageForm, number>> = {
  tablet: 70,
  large: 62,
  hero: 80,
  phone: 60,
  strip: 68,
  embed: 68,
};
/** A name with its role beside a disc, on one line and on two; a strip has the name alone. CSS pixels. */
const LABEL_WIDTH = 116;
const LABEL_WIDTH_MIN = 96;
const NAME_WIDTH = 52;
/** A name above a usual role. */
const STACKED_LABEL_WIDTH = 58;
const STACKED_LABEL_HEIGHT = 46;
const LABEL_HEIGHT = 24;

/** The room that labels leave at the sides of a stage. */
export const STAGE_EDGES: ReservedSides = { left: 6, right: 6 };

interface FormRules {
  readonly ringRadiusMax: number;
  readonly ringPerHeight: number;
  readonly ringPerWidth: number;
  readonly discRadiusMax: number;
  /** Place of the circle's centre, as a share of the width. */
  readonly centreShare: number;
  /** Room a label needs beyond a disc's centre, at the top and the bottom of the stage, at scale 1. */
  readonly topRoom: number;
  readonly bottomRoom: number;
}

const FORMS: Readonly<Record<StageForm, FormRules>> = {
  tablet: {
    ringRadiusMax: 160,
    ringPerHeight: 0.345,
    ringPerWidth: 0.22,
    discRadiusMax: 34,
    centreShare: 0.5,
    topRoom: 92,
    bottomRoom: 84,
  },
  large: {
    ringRadiusMax: 260,
    ringPerHeight: 0.44,
    ringPerWidth: 0.36,
    discRadiusMax: 42,
    centreShare: 0.5,
    topRoom: WATER_PAD,
    bottomRoom: WATER_PAD,
  },
  hero: {
    ringRadiusMax: 206,
    ringPerHeight: 0.275,
    ringPerWidth: 0.15,
    discRadiusMax: 58,
    centreShare: 0.611,
    topRoom: 70,
    // Room for the names below the discs, and for the button below the leader's name.
    bottomRoom: 118,
  },
  phone: {
    ringRadiusMax: 130,
    ringPerHeight: 0.33,
    ringPerWidth: 0.335,
    discRadiusMax: 29,
    centreShare: 0.5,
    topRoom: 66,
    bottomRoom: 80,
  },
  strip: {
    ringRadiusMax: 74,
    ringPerHeight: 0.34,
    ringPerWidth: 0.2,
    discRadiusMax: 18,
    centreShare: 0.5,
    topRoom: 64,
    bottomRoom: 50,
  },
  embed: {
    ringRadiusMax: 150,
    ringPerHeight: 0.36,
    ringPerWidth: 0.3,
    discRadiusMax: 30,
    centreShare: 0.5,
    topRoom: 84,
    bottomRoom: 84,
  },
};

/** With more members than this, a phone shows their names beside a smaller ring. */
const CROWD = 5;
/** On a shorter stage, a phone is crowded from four members on. */
const PHONE_HEIGHT_MIN = 350;
/** On a shorter stage, an embed has the small discs of a crowd. */
const EMBED_HEIGHT_MIN = 240;
const CROWDED: Partial<Record<StageForm, FormRules>> = {
  phone: { ...FORMS.phone, ringPerWidth: 0.27, discRadiusMax: 22, topRoom: 86, bottomRoom: 92 },
  // The discs shrink but the names do not, so they need relatively more room.
  embed: { ...FORMS.embed, discRadiusMax: 22, topRoom: 104, bottomRoom: 108 },
};

/** The space in a stage of this form and size. A stage that is not laid out yet counts as a small one. */
export function stageBox(
  form: StageForm,
  size: { readonly width: number; readonly height: number },
): StageBox {
  const box = { width: Math.max(size.width, 200), height: Math.max(size.height, 150), form };
  return form === "hero" || form === "phone" ? box : { ...box, taken: STAGE_EDGES };
}

export function ringAngles(memberCount: number): number[] {
  return Array.from({ length: memberCount }, (_, index) => TWELVE_O_CLOCK + (360 / memberCount) * index);
}

/**
 * Members without a vote are outside the ring of the voters. Both radii are shares of the radius that a
 * single ring would have.
 */
const INNER_SHARE = 0.8;
const OUTER_SHARE = 1.12;
/** On a wide stage, a crowded ring becomes an ellipse of at most this half-width and this shape. */
const WIDE_RADIUS_MAX = 220;
const STRETCH_MAX = 2.8;
/** Beside the log, it is higher than wide instead. */
const STRETCH_MIN = 0.75;
const STRETCH_STEP = 0.05;
/** The distance at which the timer rings of two members are just clear, as a multiple of a disc's radius. */
const PITCH_PER_RADIUS = 2.75;

/**
 * Places for 1 to 9 members in `box`. The members in `outside` (places in member order) are outside the ring
 * at their own angle. The radii follow the design's rules, and shrink further when the labels above and below
 * would leave the stage.
 */
export function ringLayout(
  memberCount: number,
  box: StageBox,
  outside: ReadonlySet<number> = new Set(),
): RingLayout {
  const isCrowded = memberCount > (box.form === "phone" && box.height < PHONE_HEIGHT_MIN ? 3 : CROWD);
  const form = rulesFor(box, isCrowded);
  const angles = ringAngles(memberCount);
  const onUnitRing = angles.map((angle, index) =>
    pointAt({ x: 0, y: 0 }, outside.has(index) ? OUTER_SHARE : 1, angle)
  );
  const lowest = Math.max(...onUnitRing.map(({ y }) => y));
  const widest = Math.max(0.1, ...onUnitRing.map(({ x }) => Math.abs(x)));
  const wanted = Math.min(
    form.ringRadiusMax,
    form.ringPerHeight * box.height,
    form.ringPerWidth * box.width,
    (box.width - form.discRadiusMax * PITCH_PER_RADIUS) / 2 / widest,
  );
  const discOf = (ringRadius: number) => discRadiusOf(ringRadius, memberCount, form);
  // The water around a member at the very bottom needs more room than a strip has below the others.
  const bottomRoom = lowest > 0.99 ? Math.max(form.bottomRoom, WATER_PAD + 2) : form.bottomRoom;
  const room = (disc: number) => (form.topRoom + bottomRoom) * (disc / 34);
  const fitting = memberCount === 1 ? 0 : (box.height - room(discOf(wanted))) / (1 + lowest);
  const sides = angles.map((angle, index) =>
    labelSideOf({ angle, index, memberCount, isCrowded, form: box.form })
  );
  const { taken } = box;
  /** Distance of the members with a label beside them from the middle, as a share of the ring's radius. */
  const across = Math.max(
    0.1,
    ...angles.map((angle, index) =>
      isBeside(sides[index]!) ? Math.abs(Math.cos((angle * Math.PI) / 180)) : 0
    ),
  );
  const reach = LABEL_REACH[box.form];
  const hasNamesOnly = box.form === "strip" || box.form === "embed" || (box.form === "phone" && isCrowded);
  const labelMin = hasNamesOnly ? NAME_WIDTH : box.form === "large" ? STACKED_LABEL_WIDTH : LABEL_WIDTH_MIN;
  const free = taken ? box.width - taken.left - taken.right : hasNamesOnly ? box.width : Infinity;
  const between = (free / 2 - labelMin - reach * (discOf(wanted) / 34)) / across;
  const stretchMin = isCrowded && box.form === "large" ? STRETCH_MIN : 1;
  const oneRing = memberCount === 1 ? 0 : Math.max(Math.min(wanted, fitting, between / stretchMin), 40);
  const ringRadius = oneRing * (outside.size > 0 ? INNER_SHARE : 1);
  const isWide = isCrowded && box.form === "tablet";
  const placesAround = (centre: Point, stretch: number) =>
    angles.map((angle, index) => {
      // Above the first member there is room only for its label.
      const outer = oneRing * (index === 0 ? 1 : OUTER_SHARE);
      return ringPoint({ centre, ringRadius, stretch }, outside.has(index) ? outer : ringRadius, angle);
    });
  const { stretch, discRadius } = keptApart((stretch) => placesAround({ x: 0, y: 0 }, stretch), {
    discRadius: discOf(ringRadius),
    stretch: isWide
      ? Math.max(1, Math.min(Math.min(between, WIDE_RADIUS_MAX) / oneRing, STRETCH_MAX))
      : Math.max(stretchMin, Math.min(between / oneRing, 1)),
    stretchMax: Math.min(between / oneRing, STRETCH_MAX),
  });
  const scale = discRadius / 34;

  const drawnHeight = oneRing * (1 + lowest) + room(discRadius);
  const spare = Math.max(box.height - drawnHeight, 0);
  const middle = box.width * form.centreShare;
  const half = oneRing * stretch * across + reach * scale;
  const label = Math.min(LABEL_WIDTH, free / 2 - half);
  const depths = placesAround({ x: 0, y: 0 }, stretch).map(({ y }) => y);
  const belowCentre = Math.max(...depths) + discRadius * PITCH_PER_RADIUS / 2;
  const centre = {
    x: round(
      taken === undefined
        ? middle
        : Math.min(Math.max(middle, taken.left + half + label), box.width - taken.right - half - label),
    ),
    // On the lowest stages, the first member's name gives way to the lowest member.
    y: round(Math.min(spare / 2 + form.topRoom * scale + oneRing, box.height - belowCentre)),
  };
  const places = placesAround(centre, stretch).map(({ x, y }, index) => (
    { x: round(x), y: round(y), angle: angles[index]!, labelSide: sides[index]! }
  ));
  return { centre, ringRadius, stretch, discRadius, scale, places };
}

/** Where neighbours would touch, the ring grows wider. If that is not enough, the discs shrink. */
function keptApart(
  placesAt: (stretch: number) => readonly Point[],
  wanted: Readonly<Record<"discRadius" | "stretch" | "stretchMax", number>>,
): { readonly discRadius: number; readonly stretch: number } {
  const fittingAt = (stretch: number) => leastDistance(placesAt(stretch)) / PITCH_PER_RADIUS;
  let { stretch } = wanted;
  while (fittingAt(stretch) < wanted.discRadius && stretch + STRETCH_STEP <= wanted.stretchMax) {
    stretch += STRETCH_STEP;
  }
  return { stretch, discRadius: Math.min(wanted.discRadius, fittingAt(stretch)) };
}

function leastDistance(points: readonly Point[]): number {
  const distances = points.flatMap((a, at) =>
    points.slice(at + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y))
  );
  return Math.min(...distances);
}

/** The largest disc that leaves room between neighbours on the ring. */
function discRadiusOf(ringRadius: number, memberCount: number, { discRadiusMax }: FormRules): number {
  if (memberCount === 1) return discRadiusMax;
  const fitting = 0.62 * ringRadius * Math.sin(Math.PI / memberCount);
  return Math.min(discRadiusMax, Math.max(fitting, DISC_RADIUS_MIN));
}

/** The point at this distance and angle on a round ring, moved to where a stretched ring has it. */
export function ringPoint(
  { centre, ringRadius, stretch = 1 }: Pick<RingLayout, "centre" | "ringRadius" | "stretch">,
  radius: number,
  angle: number,
): Point {
  if (stretch === 1) return pointAt(centre, radius, angle);
  // This keeps the members about equally far apart along the ellipse.
  const even = angle * Math.PI / 180;
  const turned = even + Math.sin(2 * even) * (stretch ** 2 - 1) / (stretch ** 2 + 1) / 4;
  const across = radius + (stretch - 1) * Math.min(radius, ringRadius);
  return { x: centre.x + across * Math.cos(turned), y: centre.y + radius * Math.sin(turned) };
}

/** On a short stage the discs shrink, so that messages and partitions have room between them. */
function rulesFor({ form, width, height }: StageBox, isCrowded: boolean): FormRules {
  const rules = (isCrowded ? CROWDED[form] : undefined) ?? FORMS[form];
  // Names do not shrink with the discs, so they need relatively more room.
  const roomy = { ...rules, topRoom: rules.topRoom + 14, bottomRoom: rules.bottomRoom + 14 };
  if (form === "embed" && !isCrowded && height < EMBED_HEIGHT_MIN) {
    return { ...CROWDED.embed!, bottomRoom: rules.bottomRoom };
  }
  if (form === "large") {
    const fitting = Math.min(height / 14, width / (isCrowded ? 20 : 13.5));
    const discRadiusMax = Math.max(DISC_RADIUS_MIN, Math.min(rules.discRadiusMax, fitting));
    const room = WATER_PAD + (isCrowded ? LABEL_HEIGHT + 6 : STACKED_LABEL_HEIGHT) * 34 / discRadiusMax;
    return { ...rules, discRadiusMax, topRoom: room, bottomRoom: room };
  }
  if (form !== "tablet" && (form !== "phone" || height >= rules.discRadiusMax * 10 && !isCrowded)) {
    return rules;
  }
  const discRadiusMax = Math.max(DISC_RADIUS_MIN, Math.min(rules.discRadiusMax, height / 10));
  const isSmall = form === "tablet" && (isCrowded || discRadiusMax < 26);
  return { ...(isSmall ? roomy : rules), discRadiusMax, ringPerHeight: 0.4 };
}

const isBeside = (side: LabelSide): boolean => side === "left" || side === "right";

export interface Area {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export function overlap(a: Area, b: Area): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

/**
 * Names are outside the ring. On a wide stage there is room for them beside the discs until the ring is
 * crowded. In a crowded ring, members near the top and the bottom have their names above and below.
 */
function labelSideOf(
  place: { angle: number; index: number; memberCount: number; isCrowded: boolean; form: StageForm },
): LabelSide {
  const across = Math.cos((place.angle * Math.PI) / 180);
  if (place.form === "hero") return place.index === 0 ? "left" : "below";
  if (place.form === "phone" && !place.isCrowded) return place.index === 0 ? "right" : "below";
  // Beside the log, the ring needs the whole width.
  const isInUpperHalf = Math.sin((place.angle * Math.PI) / 180) < -0.01;
  if (place.form === "large" && !place.isCrowded) return isInUpperHalf ? "above" : "below";
  if (place.index === 0) return place.form === "strip" ? "right" : "above";
  // A strip has no room for a name below the lowest member.
  const isLowest = Math.abs(across) < 0.45 && place.memberCount > 3;
  if (isLowest && !(place.form === "strip" && place.memberCount <= 6)) return "below";
  return across < 0 ? "left" : "right";
}
