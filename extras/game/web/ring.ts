// The geometry of a game's ring, around the origin: infra1 at the top, the others clockwise.

import { type Flight, type Scene, type Seat, SEATS } from "../core/scene.ts";
import type { Point } from "#web/kit/geometry/angles.ts";
import { ringPlace } from "#web/kit/geometry/small_ring.ts";

export const RING_RADIUS = 100;

/** Returns a seat's position. A fractional seat lies between two members. */
export function seatPosition(seat: number, radius = RING_RADIUS): Point {
  return ringPlace({ x: 0, y: 0, radius }, seat - 1, SEATS.length);
}

/**
 * Returns a message's position between two members.
 * @param share the fraction travelled, from 0 to 1.
 */
export function flightPoint({ from, to }: Flight, share: number, discRadius: number): Point {
  const [a, b] = [seatPosition(from), seatPosition(to)];
  const edge = (discRadius * 1.5) / Math.hypot(b.x - a.x, b.y - a.y);
  const at = edge + Math.min(Math.max(share, 0), 1) * (1 - 2 * edge);
  return { x: a.x + (b.x - a.x) * at, y: a.y + (b.y - a.y) * at };
}

/** Each group of running members that exchange messages, by index, and whether it is a majority. */
export function groupsOf({ members, groups }: Scene): readonly { members: number[]; isQuorum: boolean }[] {
  return groups.map((group) => group.map((seat) => seat - 1).filter((at) => members[at]!.role !== "stopped"))
    .filter((running) => running.length > 1)
    .map((running) => ({ members: running, isQuorum: 2 * running.length > SEATS.length }));
}

/** Returns an SVG line between each pair of running neighbours that are partitioned from each other. */
export function wallsOf({ members, groups }: Scene): readonly string[] {
  const running = members.filter(({ role }) => role !== "stopped").map(({ seat }) => seat);
  return running.flatMap((seat: Seat, at) => {
    const next = running[(at + 1) % running.length]!;
    if (next === seat || groups.some((group) => group.includes(seat) && group.includes(next))) return [];
    const [inner, outer] = [
      seatPosition(seat + 0.5, 0.4 * RING_RADIUS),
      seatPosition(seat + 0.5, 1.25 * RING_RADIUS),
    ];
    return [`M${inner.x} ${inner.y}L${outer.x} ${outer.y}`];
  });
}
