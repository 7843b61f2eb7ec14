// Builds the options with which a simulated member starts, from its cluster's settings (the plan) and from its
// slot, the member's place in the simulator. Optional settings are left out, so that their defaults apply.

import { frozenBehaviourOf } from "../../member/frozen_behaviours.ts";
import { MEMBER_DEFAULTS, type MemberOptions } from "../../member/options.ts";
import type { ReleaseName } from "../../member/release.ts";
import { ONE_MEMBER_BEHAVIOUR } from "../behaviour.ts";
import { behaviourOf, imitatesEtcd } from "./sim_settings.ts";
import type { SlotFacts, SlotHost } from "./slot_state.ts";

export function slotOptions(
  { host, facts, seed }: { readonly host: SlotHost; readonly facts: SlotFacts; readonly seed: number },
): MemberOptions {
  const { plan, clusterId, algorithm, onStep } = host;
  const { info, bootstrap, startId } = facts;
  const { appendBytesMax, catchUpBytes, startDefragBytesMin, releaseMinor } = plan;
  const { bytesPerSecond } = plan.link;
  // The behaviour is the version of the member's logic. In old saved runs, it also depends on two limits.
  const planBehaviour = behaviourOf(plan);
  const behaviour = planBehaviour < ONE_MEMBER_BEHAVIOUR
    ? frozenBehaviourOf(planBehaviour, { bytesPerSecond, catchUpBytes })
    : planBehaviour;
  const raftRules = host.raftRules(info.id);
  return {
    ...MEMBER_DEFAULTS,
    behaviour,
    id: info.id,
    clusterId,
    name: info.name,
    clientUrls: info.clientUrls,
    bootstrap,
    timing: host.timing().timers,
    rules: plan.rules,
    raft: {
      ...(appendBytesMax !== undefined && { messageBytesMax: appendBytesMax }),
      ...(raftRules !== null && { rules: raftRules }),
      ...(onStep !== null && { onStep }),
    },
    ...(algorithm !== null && { algorithm }),
    seed,
    startId,
    snapshotCount: plan.snapshotCount,
    catchUpEntries: plan.catchUpEntries,
    catchUpBytes: catchUpBytes ?? MEMBER_DEFAULTS.catchUpBytes,
    segmentBytesMax: plan.segmentBytesMax,
    quotaBackendBytes: plan.quotaBytes ?? MEMBER_DEFAULTS.quotaBackendBytes,
    ...(startDefragBytesMin !== undefined && { startDefragBytesMin }),
    ...(releaseMinor !== undefined && { release: `3.${releaseMinor}` as ReleaseName }),
    ...(plan.nonVoters !== undefined && { learnerCountMax: plan.nonVoters.length }),
    // Only a link with a bandwidth tracks how each transfer of a snapshot ends.
    reportsSnapshots: bytesPerSecond !== undefined,
    holdsEarlyReads: imitatesEtcd(plan),
    trace: true,
    tracesFacts: host.tracesFacts,
  };
}
