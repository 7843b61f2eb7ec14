// Every set of members that can be down in a small cluster, each as a ring: columns of rings for 0, 1, 2 …
// down, and the line between the sets that leave a quorum and those that do not.

import { countIn, failureSubsets } from "#core/teaching/sizing/mod.ts";
import { isQuorum, toleratedFailures } from "#core/member/raft/quorum.ts";

export interface SubsetRing {
  readonly down: number;
  readonly x: number;
  readonly y: number;
  readonly works: boolean;
  readonly members: readonly { readonly role: "stopped" | "follower" }[];
}

export interface SubsetRings {
  readonly rings: readonly SubsetRing[];
  readonly stairX: number;
  readonly width: number;
  readonly height: number;
}

export const RING_RADIUS = 13;
const PITCH = 45;
const GROUP_GAP = 12;

/** @param rowCount the maximum number of rows for the rings with the same number of failures. */
export function subsetRings(size: number, rowCount: number): SubsetRings {
  const rings: SubsetRing[] = [];
  let x = RING_RADIUS + 6;
  let stairX = 0;
  for (let downCount = 0; downCount <= size; downCount++) {
    const sets = failureSubsets(size).filter((down) => countIn(down) === downCount);
    const rows = Math.min(rowCount, sets.length);
    const columns = Math.ceil(sets.length / rows);
    sets.forEach((down, i) => {
      const place = {
        x: x + (i % columns) * PITCH,
        y: RING_RADIUS + 7 + (Math.floor(i / columns) + (rowCount - rows) / 2) * PITCH,
      };
      rings.push({
        down,
        ...place,
        works: isQuorum(size - downCount, size),
        members: Array.from({ length: size }, (_, i) => ({ role: (down >> i) & 1 ? "stopped" : "follower" })),
      });
    });
    x += columns * PITCH;
    if (downCount === toleratedFailures(size)) stairX = x - PITCH + RING_RADIUS + 14;
    x += GROUP_GAP;
  }
  return { rings, stairX, width: x - PITCH + RING_RADIUS, height: rowCount * PITCH + 4 };
}
