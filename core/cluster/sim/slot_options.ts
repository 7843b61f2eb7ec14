// The options of a simulated member, from its cluster's plan.

import { frozenBehaviourOf } from "../../member/frozen_behaviours.ts";
import { MEMBER_DEFAULTS, type MemberOptions } from "../../member/options.ts";
import { ONE_MEMBER_BEHAVIOUR } from "../behaviour.ts";
import { behaviourOf, imitatesEtcd } from "./sim_settings.ts";
import type { SlotFacts, SlotHost } from "./slot_state.ts";

export function slotOptions(
  host: SlotHost,
  { info, bootstrap, startId }: SlotFacts,
  seed: number,
): MemberOptions {
  const { plan, clusterId, algorithm, onStep } = host;
  const { appendBytesMax, catchUpBytes, startDefragBytesMin, link: { bytesPerSecond } } = plan;
  const behaviour = behaviourOf(plan);
  const raftRules = host.raftRules(info.id);
  return {
    ...MEMBER_DEFAULTS,
    behaviour: behaviour < ONE_MEMBER_BEHAVIOUR
      ? frozenBehaviourOf(behaviour, { bytesPerSecond, catchUpBytes })
      : behaviour,
    id: info.id,
    clusterId,
    name: info.name,
    clientUrls: info.clientUrls,
    bootstrap,
    timing: plan.timing,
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
    ...(plan.nonVoters !== undefined && { learnerCountMax: plan.nonVoters.length }),
    reportsSnapshots: bytesPerSecond !== undefined,
    holdsEarlyReads: imitatesEtcd(plan),
    trace: true,
    tracesFacts: host.tracesFacts,
  };
}
