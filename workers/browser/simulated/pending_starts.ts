// The members that the page has asked to add, and will start once the cluster agrees. They are read from the
// run's events, so a branch that begins in between starts them too.

import type { MemberId } from "#core/base/ids.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";

export class PendingStarts {
  /** The leader that was asked, by the newcomer's name. */
  readonly leaders = new Map<string, MemberId>();

  take({ event, cause }: ClusterEvent): void {
    const action = event.kind === "operator" ? event : cause;
    if (action === undefined || !["add", "add learner", "join"].includes(action.verb)) return;
    const name = action.names[0]!;
    // After `etcdctl member add`, the visitor starts the member.
    if (action.sent && action.press?.startsMember) this.leaders.set(name, action.sent.member);
    else this.leaders.delete(name);
  }
}
