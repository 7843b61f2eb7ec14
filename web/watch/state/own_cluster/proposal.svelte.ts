// A new cluster that waits for confirmation, because it would replace the one on the stage.

import { currentMembers } from "#core/cluster/frame/reading.ts";
import { changedPlan, type ClusterPlan } from "#core/cluster/plan.ts";
import type { FirstRun } from "../first_run.svelte.ts";
import type { Player } from "../player/player.svelte.ts";

export class Proposal {
  /** `why` says why the running cluster could not make the change itself. */
  pending: { readonly plan: ClusterPlan; readonly why: (() => string) | undefined } | null = $state.raw(null);

  readonly #player: Pick<Player, "frame">;
  readonly #firstRun: Pick<FirstRun, "touched">;

  constructor(player: Pick<Player, "frame">, firstRun: Pick<FirstRun, "touched">) {
    this.#player = player;
    this.#firstRun = firstRun;
  }

  /** Unconfirmed changes accumulate. */
  propose(change: Partial<ClusterPlan>, why?: () => string): void {
    this.#firstRun.touched();
    const { frame } = this.#player;
    const size = currentMembers(frame).length;
    // Members may have been added since the cluster began.
    const own = size === frame.plan.size ? frame.plan : changedPlan(frame.plan, { size });
    const plan = changedPlan(this.pending?.plan ?? own, change);
    const isOther = plan.size !== own.size || plan.rules !== own.rules || plan.profile !== own.profile;
    this.pending = isOther ? { plan, why } : null;
  }

  withdraw(): void {
    this.pending = null;
  }
}
