// What to do about a database that is full, or nearly so. A member answers nothing while it defragments, so
// that step needs the same care as a stop: one member at a time, and the leader last.

import { laggingVoters, type Rounds } from "./catching_up.ts";
import { stepCommand } from "./procedures.ts";
import { type AnsweringMember, isAnswering, labelsOf, type Situation } from "./situation.ts";
import { type Advice, moveLeader, type Step, stepsToReach } from "./steps.ts";

/** A database is nearly full once it uses this fraction of its quota. */
const NEARLY_FULL = 0.8;
/** With less than this share in use, a defragmentation is enough, and the history can stay. */
const WORTH_COMPACTING = 0.5;

export function spaceAdvice(situation: Situation, rounds: Rounds | undefined): readonly Advice[] {
  const answering = situation.members.filter(isAnswering);
  if (situation.alarms.has("NOSPACE")) {
    // A member that reports no quota may be the full one.
    return [
      noSpaceAdvice(situation, answering.filter((member) => (quotaFraction(member) ?? 1) >= NEARLY_FULL)),
    ];
  }
  const full = answering.filter((member) => (quotaFraction(member) ?? 0) >= NEARLY_FULL);
  if (full.length === 0) return [];
  const percent = Math.floor(100 * Math.max(...full.map((member) => quotaFraction(member)!)));
  const { working, absent, quorum } = situation;
  const mustWait = absent.length > 0 && working.length <= quorum;
  const names = laggingVoters(situation, rounds).map(({ member }) => member.label);
  const steps = [
    ...(working.length === 0 ? [] : compaction(situation, full)),
    ...(names.length === 0 ? [] : [{ kind: "awaitCatchUp", names, command: null } as const]),
    ...(mustWait ? stepsToReach(situation, absent) : defragmentation(situation, full)),
  ];
  return [{ kind: "nearlyFull", names: labelsOf(full), percent, steps }];
}

function noSpaceAdvice(situation: Situation, full: readonly AnsweringMember[]): Advice {
  const { working, absent, quorum } = situation;
  if (working.length === 0) return { kind: "noSpace", steps: stepsToReach(situation, absent) };
  const missing = absent.filter(({ status, state }) => status === null && state !== "unstarted");
  const isTight = absent.length > 0 && working.length <= quorum && full.length > 0;
  const names = labelsOf(missing);
  const steps: readonly Step[] = [
    ...stepsToReach(situation, isTight ? absent : missing.filter(({ state }) => state !== "silent")),
    ...(isTight ? [{ kind: "goOnWithout", names: labelsOf(absent), command: null } as const] : []),
    ...compaction(situation, full),
    ...defragmentation(situation, full),
    { kind: "disarm", command: stepCommand(situation, "disarm") },
    ...(names.length === 0 ? [] : [{ kind: "defragmentLater", names, command: null } as const]),
  ];
  return { kind: full.length === 0 ? "alarmLeft" : "noSpace", steps };
}

function quotaFraction({ status, figures }: AnsweringMember, bytes = status.dbBytes): number | null {
  return figures?.quotaBytes && figures.quotaBytes > 0 ? bytes / figures.quotaBytes : null;
}

function compaction(situation: Situation, full: readonly AnsweringMember[]): readonly Step[] {
  const isWorth = full.some((member) =>
    (quotaFraction(member, member.status.dbBytesInUse ?? Infinity) ?? 1) >= WORTH_COMPACTING
  );
  return isWorth ? [{ kind: "compact", command: stepCommand(situation, "compact") }] : [];
}

function defragmentation(situation: Situation, full: readonly AnsweringMember[]): readonly Step[] {
  const { working, quorum, leader, alarms } = situation;
  const stepOf = (member: AnsweringMember): Step =>
    member.isLearner
      ? {
        kind: "defragmentLearner",
        name: member.label,
        command: stepCommand(situation, "defragmentLearner", { at: [member] }),
      }
      : {
        kind: "defragment",
        name: member.label,
        pausesCluster: working.filter(({ id }) => id !== member.id).length < quorum,
        command: stepCommand(situation, "defragment", { at: [member] }),
      };
  const last = full.find(({ id }) => id === leader);
  const successor = working.find(({ id }) => id !== leader);
  // A leadership transfer gains nothing while writes are rejected anyway.
  const transfersLeadership = last !== undefined && successor !== undefined && working.length > quorum &&
    !alarms.has("NOSPACE");
  return [
    ...full.filter((member) => member !== last).map(stepOf),
    ...(transfersLeadership ? [moveLeader(situation, last, successor)] : []),
    ...(last === undefined ? [] : [stepOf(last)]),
  ];
}
