// The IDs of the leases through which `--join` coordinates. (workers/deno/join/leases.ts)

import type { LeaseId } from "../kv/requests.ts";
import { memberIdFor } from "../wire/etcd_ids.ts";
import { idToUint64, uint64ToId } from "../wire/integers.ts";

/** Held by the one join that may choose a name and add its learner. */
export function joinLock(): LeaseId {
  return joinMark([]);
}

/** Exists while the join of the learner with these peer URLs is unfinished. */
export function joinMark(peerUrls: readonly string[]): LeaseId {
  return uint64ToId(idToUint64(memberIdFor(peerUrls, "flotilla-join")) >> 1n);
}
