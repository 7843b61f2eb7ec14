// The options of a live member. Recordings are replayed with them, so a change needs a new behaviour.

import { StateHash } from "#core/base/bytes.ts";
import { ETCD_RULES, MEMBER_DEFAULTS, type MemberOptions, TEXTBOOK_RULES } from "#core/member/options.ts";
import { clientUrlsOf, clusterIdOf, initialMembers } from "../identity.ts";
import type { ListedMember } from "../member_list.ts";
import { type ClusterPlan, TIMING } from "../plan.ts";

/** Small enough for a snapshot and a truncated log within an hour of use. */
const SNAPSHOT_COUNT = 1_000;
const CATCH_UP_ENTRIES = 500;
const SEGMENT_BYTES_MAX = 1024 * 1024;

export interface LiveStart {
  readonly member: ListedMember;
  readonly plan: ClusterPlan;
  /** Milliseconds since 1970, different for each start of this member. */
  readonly startId: number;
  /** How often this tab has started this member before. */
  readonly startCount: number;
}

export function liveOptions(
  { member, plan, startId, startCount }: LiveStart,
  quotaBackendBytes: number,
): MemberOptions {
  // The cluster id follows from the initial members.
  const clusterId = clusterIdOf(initialMembers(plan.size));
  const { place, bootstrap, info: { id, name } } = member;
  const { startDefragBytesMin } = plan.limits ?? {};
  return {
    ...MEMBER_DEFAULTS,
    behaviour: plan.behaviour ?? 1,
    id,
    clusterId,
    name,
    clientUrls: clientUrlsOf(place),
    bootstrap,
    timing: TIMING[plan.profile],
    rules: plan.rules === "etcd" ? ETCD_RULES : TEXTBOOK_RULES,
    seed: seedFrom("member", plan.seed, place, startCount),
    startId,
    snapshotCount: SNAPSHOT_COUNT,
    catchUpEntries: CATCH_UP_ENTRIES,
    segmentBytesMax: SEGMENT_BYTES_MAX,
    ...(plan.nonVoters !== undefined && { learnerCountMax: plan.nonVoters.length }),
    quotaBackendBytes,
    ...(startDefragBytesMin !== undefined && { startDefragBytesMin }),
    holdsEarlyReads: true,
    trace: true,
    tracesFacts: true,
  };
}

/** Combines many values into one seed, a safe integer. */
export function seedFrom(...values: readonly (string | number)[]): number {
  const hash = new StateHash();
  for (const value of values) hash.addText(String(value));
  return parseInt(hash.digest().slice(0, 13), 16);
}
