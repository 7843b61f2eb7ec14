// Collects the repair advice for an attached cluster, most urgent first. The steps are recomputed after each
// poll, so completed ones disappear. extras/incidents/tests/advice_slow_test.ts runs them against broken clusters.

import { FSYNC_P99_MS_MAX } from "#core/teaching/sizing/model/disk.ts";
import { availabilityAdvice } from "./availability.ts";
import { corruptionAdvice, type Findings, replacementAdvice } from "./corruption.ts";
import { stepCommand } from "./procedures.ts";
import type { Situation } from "./situation.ts";
import { spaceAdvice } from "./space.ts";
import { startCommand } from "./start_command.ts";
import { type Advice, moveLeader, type Step } from "./steps.ts";

/** Any slow disk gets a note. A leader whose mean sync is ten times over the limit needs action now. */
const SLOW_SYNC_MS = 10 * FSYNC_P99_MS_MAX;
/** A member that lags the leader by this many entries is not a target for a leadership transfer. */
const BEHIND_MAX = 5_000;

export function collectAdvice(situation: Situation, findings: Findings): readonly Advice[] {
  // Everything else can spread the damage or destroy the evidence: a new member copies the leader's data. A
  // member that was added is still started where the quorum needs it.
  if (situation.alarms.has("CORRUPT")) {
    return [
      corruptionAdvice(situation, findings),
      ...(situation.leader === null ? unstartedAdvice(situation, findings) : []),
    ];
  }
  const urgent = [
    ...spaceAdvice(situation, findings.rounds),
    ...unstartedAdvice(situation, findings),
    ...replacementAdvice(situation, findings),
  ];
  // Skip availability advice whose steps the urgent advice already covers.
  const taken = new Set(urgent.flatMap(({ steps }) => steps.map(({ kind }) => kind)));
  const availability = availabilityAdvice(situation, findings)
    .filter(({ steps }) => steps.some(({ kind }) => !taken.has(kind)));
  return [...urgent, ...availability, ...slowDiskAdvice(situation)];
}

function unstartedAdvice(situation: Situation, { damaged }: Findings): readonly Advice[] {
  const { members, working } = situation;
  return members.filter(({ state }) => state === "unstarted").map((member) => {
    const name = member.label;
    const remove = stepCommand(situation, "remove", { member });
    const steps: readonly Step[] = [
      { kind: "start", name, command: startCommand(situation, member, damaged) },
      ...(working.length === 0 ? [] : [{ kind: "removeUnstarted", name, command: remove } as const]),
    ];
    return { kind: "unstarted", name, steps };
  });
}

/** Another leader helps only when the members with fast disks are a quorum by themselves. */
function slowDiskAdvice(situation: Situation): readonly Advice[] {
  const leader = situation.working.find(({ id }) => id === situation.leader);
  const ms = leader?.figures?.syncMs ?? 0;
  if (leader === undefined || ms < SLOW_SYNC_MS) return [];
  const fast = situation.working
    .filter(({ figures, status }) =>
      (figures?.syncMs ?? Infinity) < Math.min(SLOW_SYNC_MS, ms / 2) &&
      leader.status.index - (status.applied ?? status.index) < BEHIND_MAX
    )
    .toSorted((a, b) => a.figures!.syncMs! - b.figures!.syncMs!);
  const steps: readonly Step[] = [
    ...(fast.length < situation.quorum ? [] : [moveLeader(situation, leader, fast[0]!)]),
    { kind: "checkDisks", command: null },
  ];
  return [{ kind: "slowDisk", name: leader.label, ms: Math.round(ms), steps }];
}
