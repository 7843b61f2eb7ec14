// The options of a member whose host has no settings of its own, such as docs/examples/host.ts.

import type { MemberInfo } from "../member/io.ts";
import { ETCD_RULES, ETCD_TIMING, MEMBER_DEFAULTS, type MemberOptions } from "../member/options.ts";
import { clusterIdOf } from "./identity.ts";

/**
 * etcd's timers, rules and limits, for one of a cluster's first `members`.
 *
 * @param startId must differ for each start of any member, because it also seeds the election timeouts.
 */
export function defaultOptions(
  { id, name, clientUrls }: MemberInfo,
  members: readonly MemberInfo[],
  startId: number,
): MemberOptions {
  return {
    ...MEMBER_DEFAULTS,
    id,
    name,
    clientUrls,
    clusterId: clusterIdOf(members),
    bootstrap: { kind: "new", members },
    timing: ETCD_TIMING,
    rules: ETCD_RULES,
    seed: startId,
    startId,
    trace: false,
  };
}
