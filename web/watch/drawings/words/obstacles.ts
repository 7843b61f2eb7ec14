// What the stage's words must not cover.

import type { Area, Place, RingLayout } from "#web/kit/geometry/ring_layout.ts";
import type { WallCurve } from "#web/kit/geometry/wall.ts";
import {
  badgeOf,
  chipSize,
  copyPlace,
  hasRoomForTerm,
  isSmallDisc,
  ringsRadius,
  valuePlace,
} from "../geometry/disc_parts.ts";
import { boxAround, type Obstacle, type Segment } from "../geometry/room.ts";
import type { Ground, SiteGround } from "./word.ts";

/** Half the width of a wall, with a gap. */
const WALL_REACH = 8;
/** A wall's curve is taken as straight between this many of its points. */
const WALL_STEP = 5;
/** The disk gauge, in the corner of a stage that has no account beside it. */
const GAUGE: Area = { left: 0, top: 0, right: 112, bottom: 46 };

export function obstaclesOf(ground: Ground): readonly Obstacle[] {
  const { layout, walls = [], shortWalls = [], sites, form } = ground;
  return [
    ...layout.places.flatMap((place, member) => discObstacles(place, member, layout)),
    ...walls.flatMap(wallObstacles),
    ...shortWalls.map((wall) => lineOf(wall, WALL_REACH * layout.scale)),
    ...sites ? siteObstacles(sites) : [],
    ...form === "hero" ? introAreas(ground).map((area): Obstacle => ({ kind: "box", area })) : [],
  ];
}

/** Areas reserved for transient items. Other words avoid them if possible, so that they need not move. */
export function reservedAreas({ layout, form, sites }: Ground): readonly Area[] {
  const isSmall = isSmallDisc(layout);
  const valueSize = { width: isSmall ? 40 : 64, height: isSmall ? 15 : 18 };
  const values = layout.places.map((place) => boxAround(valuePlace(place, layout), valueSize));
  const copies = layout.places.map((place) => boxAround(copyPlace(place, layout), chipSize("x=1", isSmall)));
  return [
    ...form === "strip" ? [] : values,
    ...copies,
    ...!sites && (form === "strip" || form === "embed") ? [GAUGE] : [],
  ];
}

/** A member's value and copy lie on its disc, but not on its badge or its term. */
function discObstacles(place: Place, member: number, layout: RingLayout): Obstacle[] {
  const { scale } = layout;
  const badge = badgeOf(place, layout);
  const halfWidth = Math.max(14, 18 * scale);
  const above = hasRoomForTerm(layout) ? 3.5 * scale + 12.5 : 9 * scale;
  const term = {
    left: place.x - halfWidth,
    right: place.x + halfWidth,
    top: place.y - above,
    bottom: place.y,
  };
  return [
    { kind: "circle", centre: place, radius: ringsRadius(layout), member },
    { kind: "circle", centre: badge, radius: 10 * badge.scale },
    { kind: "box", area: term },
  ];
}

function wallObstacles({ points }: WallCurve): Obstacle[] {
  const corners = points.filter((_, at) => at % WALL_STEP === 0);
  return corners.slice(1).map((to, at) => lineOf({ from: corners[at]!, to }, WALL_REACH));
}

function siteObstacles({ boxes, trunks, headHeight }: SiteGround): Obstacle[] {
  const borders = boxes.flatMap(({ area: { left, right, top, bottom } }) => {
    const corners = [
      { x: left, y: top },
      { x: right, y: top },
      { x: right, y: bottom },
      { x: left, y: bottom },
    ];
    return corners.map((from, at) => lineOf({ from, to: corners[(at + 1) % 4]! }, 1));
  });
  const links = trunks.flatMap((trunk) => [
    lineOf(withinEnds(trunk), trunk.reach),
    ...trunk.wall ? [lineOf(trunk.wall, WALL_REACH)] : [],
  ]);
  const menus = boxes.map(({ area: { right, top } }): Obstacle => ({
    kind: "box",
    area: boxAround({ x: right - 17, y: top + headHeight / 2 + 2 }, { width: 16, height: 6 }),
  }));
  return [...borders, ...links, ...menus];
}

/** A thick line reaches beyond its ends, and a link must not reach into its sites. */
function withinEnds({ from, to, reach }: SiteGround["trunks"][number]): Segment {
  const share = Math.min(1.5 * reach / Math.hypot(to.x - from.x, to.y - from.y), 0.49);
  const at = (part: number) => ({ x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part });
  return { from: at(share), to: at(1 - share) };
}

/** The intro's heading, and the possible positions of its button. */
function introAreas({ width, height, layout: { places, discRadius } }: Ground): Area[] {
  const heading = { left: 0, right: Math.min(0.36 * width, 520), top: 0.25 * height, bottom: 0.7 * height };
  const buttons = places.map(({ x, y, labelSide }) =>
    labelSide === "below"
      ? { left: x - 130, right: x + 130, top: y + 2.5 * discRadius, bottom: height }
      : { left: x + 2.6 * discRadius, right: width, top: y - 1.4 * discRadius, bottom: y + 20 }
  );
  return [heading, ...buttons];
}

function lineOf({ from, to }: Segment, reach: number): Obstacle {
  return { kind: "line", from, to, reach };
}
