// Goes to the playground, and replaces the visitor's cluster there with a new one.

import { changedPlan } from "#core/cluster/plan.ts";
import type { FirstDisks } from "#workers/browser/cluster.ts";
import type { Session } from "../watch/state/session.ts";
import type { Scope } from "../app/router.svelte.ts";
import { hashOf } from "../addresses/place.ts";

export function playWith(
  { page, player, firstRun, operator, ownCluster }: Session,
  { scope, size, disks }: { readonly scope: Scope; readonly size: number; readonly disks?: FirstDisks },
): void {
  scope.go(hashOf("playground"), (arrived) => {
    firstRun.leave();
    const startOver = () => operator.startOver(changedPlan(player.frame.plan, { size }), disks);
    page.act(arrived.wait(ownCluster.start()).then(startOver));
  });
}
