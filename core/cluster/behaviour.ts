// A behaviour is a version number of what members do. A run's plan (its settings) names one, so that a saved run
// replays without later fixes. These are the constants that clusters need; core/member/behaviour.ts lists the fixes.

import { BEHAVIOUR } from "../member/behaviour.ts";

export { BEHAVIOUR };

/** The lowest number that a plan can name. A plan without a number has behaviour 1. */
export const FIRST_NAMED_BEHAVIOUR = 2;
/** The first behaviour in which a member is the same in a browser tab, the simulator and the server. */
export const ONE_MEMBER_BEHAVIOUR = 3;

export function isBehaviour(value: unknown): value is number {
  if (typeof value !== "number" || !Number.isInteger(value)) return false;
  return value >= FIRST_NAMED_BEHAVIOUR && value <= BEHAVIOUR;
}

/** The release that "as in etcd" means. */
export const REFERENCE_RELEASE = "3.5.30";

/** etcd's limit for a healthy sync. A shorter one is not worth modelling as a pause of the leader. */
export const SLOW_SYNC_MS = 10;
