// The version of the simulator's behaviour. A run is replayed from its plan, so the plan names the behaviour
// that it was made with, and a change to what members do needs a new number.
//
//   absent   Before plans had this field. Members are more careful than etcd.
//   2        As in etcd 3.5.30: starts on an empty disk (empty_disk.ts), membership checks
//            (peer_connections.ts), a leader with a slow disk, reads before the first leader, and a missed
//            removal.

export const BEHAVIOUR = 2;
export type Behaviour = typeof BEHAVIOUR;

/** The release that "as in etcd" means. */
export const REFERENCE_RELEASE = "3.5.30";

/** etcd's limit for a healthy sync. A shorter one is not worth modelling as a pause of the leader. */
export const SLOW_SYNC_MS = 10;
