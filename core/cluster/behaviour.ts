// What a plan's `behaviour` means to a cluster. core/member/behaviour.ts has the table of all numbers.

import { BEHAVIOUR } from "../member/behaviour.ts";

export { BEHAVIOUR };

/** The first behaviour that a plan names. Plans from before have none. */
export const FIRST_NAMED_BEHAVIOUR = 2;
/** The first behaviour whose members are the same on every host. */
export const ONE_MEMBER_BEHAVIOUR = 3;

export function isBehaviour(value: unknown): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= FIRST_NAMED_BEHAVIOUR &&
    value <= BEHAVIOUR;
}

/** The release that "as in etcd" means. */
export const REFERENCE_RELEASE = "3.5.30";

/** etcd's limit for a healthy sync. A shorter one is not worth modelling as a pause of the leader. */
export const SLOW_SYNC_MS = 10;
