// Remembers which links are cut only because of a partition, so that the next partition can mend those, and leave
// the cuts that a script has made by themselves.

import type { MemberId } from "../../base/ids.ts";
import type { SimAction } from "../actions/actions.ts";
import type { LinkCut } from "../network/links.ts";
import type { Simulator } from "../sim/simulator.ts";

export class PartitionCuts {
  #cuts: readonly LinkCut[] = [];

  /**
   * Call this before each action.
   * @returns the links to mend first.
   */
  before(action: SimAction, sim: Simulator): readonly LinkCut[] {
    const isLink = ({ from, to }: LinkCut, a: MemberId, b: MemberId) => from === a && to === b;
    switch (action.kind) {
      case "heal":
        this.#cuts = [];
        return [];
      case "cut":
      case "mend":
        this.#cuts = this.#cuts.filter((cut) => !isLink(cut, action.from, action.to));
        return [];
      case "cutBoth":
      case "mendBoth":
        this.#cuts = this.#cuts.filter((cut) =>
          !isLink(cut, action.a, action.b) && !isLink(cut, action.b, action.a)
        );
        return [];
      case "partition":
        return this.#repartition(action.groups, sim);
      default:
        return [];
    }
  }

  /** @returns the cuts that put a new member on the side of another. */
  joinSideOf(neighbour: MemberId, newcomer: MemberId): readonly LinkCut[] {
    const beyond = this.#cuts.filter(({ from }) => from === neighbour).map(({ to }) => to);
    const cuts = beyond.flatMap((other) => [{ from: newcomer, to: other }, { from: other, to: newcomer }]);
    this.#cuts = [...this.#cuts, ...cuts];
    return cuts;
  }

  #repartition(groups: readonly (readonly MemberId[])[], { ids, network }: Simulator): readonly LinkCut[] {
    const isInside = ({ from, to }: LinkCut) =>
      groups.some((group) => group.includes(from) && group.includes(to));
    const links = ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => ({ from, to })));
    const added = links.filter((link) => !isInside(link) && !network.isCut(link.from, link.to));
    const mended = this.#cuts.filter(isInside);
    this.#cuts = [...this.#cuts.filter((cut) => !isInside(cut)), ...added];
    return mended;
  }
}
