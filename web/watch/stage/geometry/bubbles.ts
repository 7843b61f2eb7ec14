// Places a speech bubble near a member, where it covers the least.

import { type Point, pointAt } from "#web/kit/geometry/angles.ts";
import type { Area } from "#web/kit/geometry/ring_layout.ts";

interface Size {
  readonly width: number;
  readonly height: number;
}

const EDGE = 4;
/** A covered square pixel is as bad as this many pixels of distance. */
const COVER_COST = 0.25;

export function bubbleArea(
  member: Point,
  { size, stage, taken, members }: {
    size: Size;
    stage: Size;
    taken: readonly Area[];
    members: readonly Point[];
  },
): Area {
  const within = (at: number, own: number, whole: number) =>
    Math.max(EDGE, Math.min(at - own / 2, whole - own - EDGE));
  const [centreX, centreY] = (["x", "y"] as const).map((axis) =>
    members.reduce((sum, one) => sum + one[axis], 0) / members.length
  );
  const options = [60, 85, 110, 140, 175].flatMap((distance) =>
    Array.from({ length: 24 }, (_, step) => {
      const { x, y } = pointAt(member, distance, step * 15);
      const [left, top] = [within(x, size.width, stage.width), within(y, size.height, stage.height)];
      const area = { left, top, right: left + size.width, bottom: top + size.height };
      const to = (point: Point) =>
        Math.hypot(left + size.width / 2 - point.x, top + size.height / 2 - point.y);
      // Far from the other members means clearly this member's.
      const clearance = Math.min(300, ...members.filter((one) => one !== member).map(to));
      const covered = taken.reduce((sum, other) => sum + sharedArea(area, other), 0);
      // Inside the ring, it would seem to be on the other side of a partition.
      const inwards = Math.max(
        0,
        Math.hypot(member.x - centreX!, member.y - centreY!) - to({ x: centreX!, y: centreY! }),
      );
      return { area, cost: covered * COVER_COST + inwards * 3 + to(member) - clearance * 0.6 };
    })
  );
  return options.reduce((best, one) => one.cost < best.cost ? one : best).area;
}

function sharedArea(a: Area, b: Area): number {
  return Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) *
    Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));
}
