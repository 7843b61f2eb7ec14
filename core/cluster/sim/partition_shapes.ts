// Partitions of several shapes, as cuts of directed links. Textbooks show two halves. The other shapes have
// caused outages in real systems: a ring, in which no member reaches a majority directly; a bridge, which
// reaches both sides; and an isolated leader.

import type { MemberId } from "../../base/ids.ts";
import type { Prng } from "../../base/prng.ts";
import type { OperatorAction } from "../actions/actions.ts";

export type PartitionShape = "halves" | "isolate" | "isolateLeader" | "ring" | "bridge";

export const PARTITION_SHAPES: readonly PartitionShape[] = [
  "halves",
  "isolate",
  "isolateLeader",
  "ring",
  "bridge",
];

/** @param leader the member that "isolateLeader" cuts off; null: any member. */
export function drawPartition(
  shape: PartitionShape,
  ids: readonly MemberId[],
  leader: MemberId | null,
  prng: Prng,
): readonly OperatorAction[] {
  switch (shape) {
    case "halves": {
      const left = ids.filter(() => prng.chance(500));
      return [{ kind: "partition", groups: [left, ids.filter((id) => !left.includes(id))] }];
    }
    case "isolate":
      return [alone(prng.pick(ids), ids)];
    case "isolateLeader":
      return [alone(leader !== null && ids.includes(leader) ? leader : prng.pick(ids), ids)];
    case "ring": {
      // Each member exchanges messages only with its two neighbours.
      const order = shuffled(ids, prng);
      const apart = (i: number, j: number) =>
        i !== j && (i + 1) % order.length !== j && (j + 1) % order.length !== i;
      return cutsWhere(order, apart);
    }
    case "bridge": {
      const order = shuffled(ids, prng);
      const middle = order.length >> 1;
      return cutsWhere(order, (i, j) => (i < middle && j > middle) || (j < middle && i > middle));
    }
  }
}

function alone(member: MemberId, ids: readonly MemberId[]): OperatorAction {
  return { kind: "partition", groups: [[member], ids.filter((id) => id !== member)] };
}

function cutsWhere(
  order: readonly MemberId[],
  isCut: (from: number, to: number) => boolean,
): readonly OperatorAction[] {
  return order.flatMap((from, i) =>
    order.flatMap((to, j): OperatorAction[] => isCut(i, j) ? [{ kind: "cut", from, to }] : [])
  );
}

function shuffled(ids: readonly MemberId[], prng: Prng): readonly MemberId[] {
  const rest = [...ids];
  return ids.map(() => rest.splice(prng.below(rest.length), 1)[0]!);
}
