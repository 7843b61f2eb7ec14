// Advice for a CORRUPT alarm, and for replacing a corrupt member. It recommends removing a member only if a
// majority agrees on a hash and that member's hash differs.

import { LONG_TIMEOUT } from "#core/etcd/procedures/steps.ts";
import type { ListedMember } from "../connection/responses.ts";
import type { AppliedHistory } from "./availability.ts";
import type { Rounds } from "./catching_up.ts";
import { comparable, compare, type Comparison, type Hashes } from "./data_hashes.ts";
import { stepCommand } from "./procedures.ts";
import { type AnsweringMember, isAnswering, labelsOf, type Situation } from "./situation.ts";
import { type Advice, etcdctl, moveLeader, type Step, stepsToReach } from "./steps.ts";

/** What earlier polls have established. */
export interface Findings {
  readonly hashes: Hashes | null;
  /** Members whose data differed from the majority's. They are remembered when they stop or are removed. */
  readonly damaged: readonly ListedMember[];
  /** Absent if the members were polled only once. */
  readonly applied?: AppliedHistory;
  readonly rounds?: Rounds;
}

export const NO_FINDINGS: Findings = { hashes: null, damaged: [] };

/**
 * Updates the list of corrupt members. A responding member is checked again, since it may have been restored.
 */
export function findDamagedMembers(
  situation: Situation,
  { hashes, damaged }: Findings,
): readonly ListedMember[] {
  const comparison = compare(situation, hashes);
  const differing = comparison.kind === "majority" ? comparison.differing : [];
  const isOver = ({ id, peerUrls }: ListedMember) =>
    situation.members.some((now) =>
      now.id === id
        ? now.status !== null && (comparison.kind !== "open" || !situation.alarms.has("CORRUPT"))
        : now.name !== "" && now.peerUrls.some((url) => peerUrls.includes(url))
    );
  return [...differing, ...damaged.filter((one) => !isOver(one))];
}

export function corruptionAdvice(situation: Situation, findings: Findings): Advice {
  const comparison = compare(situation, findings.hashes);
  if (comparison.kind === "majority") return majorityAdvice(situation, comparison, findings);
  const answering = situation.members.filter(isAnswering).filter(({ isLearner }) => !isLearner);
  const missing = situation.absent.filter(({ status, state }) => status === null && state !== "unstarted");
  const steps: readonly Step[] = [
    ...answering.map((member) => saveSnapshot(situation, member)),
    ...stepsToReach(situation, missing),
    ...(answering.length === 0 ? [] : [hashStep("compareHashes", situation, answering)]),
    {
      kind: comparison.kind === "open" || missing.length > 0 ? "decideByHashes" : "seekBackup",
      command: null,
    },
  ];
  return { kind: comparison.kind === "open" ? "corruptUnknown" : "corruptNoMajority", steps };
}

function majorityAdvice(
  situation: Situation,
  { sound, differing, uncompared }: Extract<Comparison, { kind: "majority" }>,
  { damaged }: Findings,
): Advice {
  const wasDamaged = uncompared.filter(({ id, status }) =>
    status === null && damaged.some((one) => one.id === id)
  );
  const toRemove = [...differing, ...wasDamaged];
  const unknown = uncompared.filter((one) => !toRemove.includes(one));
  const leader = differing.filter(isAnswering).find(({ id }) => id === situation.leader);
  const disarm = stepCommand(situation, "disarm", { at: sound });
  const steps: readonly Step[] = [
    hashStep("confirmHashes", situation, comparable(situation)),
    ...(toRemove.length === 0 ? [] : [saveSnapshot(situation, sound[0]!)]),
    // A damaged leader would send its data to any member that needs a snapshot.
    ...(leader === undefined ? [] : [moveLeader(situation, leader, sound[0]!)]),
    ...toRemove.map((member): Step => (
      { kind: "remove", name: member.label, command: stepCommand(situation, "remove", { at: sound, member }) }
    )),
    ...(unknown.length === 0 ? [{ kind: "disarm", command: disarm } as const] : [
      ...stepsToReach(situation, unknown.filter(({ status }) => status === null)),
      { kind: "disarmWithout", command: disarm } as const,
    ]),
  ];
  return toRemove.length === 0
    ? { kind: "corruptEqual", sound: labelsOf(sound), uncompared: labelsOf(unknown), steps }
    : {
      kind: "corruptMembers",
      names: labelsOf(toRemove),
      sound: labelsOf(sound),
      uncompared: labelsOf(unknown),
      steps,
    };
}

/**
 * Passes --rev only if all members are at the same revision. Otherwise, hashing at a common revision could
 * hide the difference.
 */
function hashStep(
  kind: "compareHashes" | "confirmHashes",
  situation: Situation,
  members: readonly AnsweringMember[],
): Step {
  const revisions = new Set(members.map(({ status }) => status.header.revision));
  const at = revisions.size === 1 ? ` --rev=${[...revisions][0]}` : "";
  return { kind, command: etcdctl(situation, members, `${LONG_TIMEOUT} endpoint hashkv${at} -w table`) };
}

function saveSnapshot(situation: Situation, member: AnsweringMember): Step {
  // The file name uses the ID because a member's name can be any text, and the revision so that it overwrites
  // no older backup.
  const file = `snapshot-${member.id}-${member.status.header.revision}.db`;
  return {
    kind: "saveSnapshot",
    name: member.label,
    command: etcdctl(situation, [member], `snapshot save ${file}`),
  };
}

/** Advises replacing a corrupt member that was removed and has no replacement yet. */
export function replacementAdvice(situation: Situation, { damaged }: Findings): readonly Advice[] {
  const { members, absent } = situation;
  const isListed = ({ peerUrls }: ListedMember) =>
    members.some((one) => one.peerUrls.some((url) => peerUrls.includes(url)));
  // One at a time: etcd adds no member while another one is missing.
  return damaged.filter((one) => !isListed(one)).slice(0, 1).map((member) => {
    const { name } = member;
    const steps: readonly Step[] = absent.length > 0 ? stepsToReach(situation, absent) : [
      { kind: "keepData", name, command: null },
      { kind: "add", name, command: stepCommand(situation, "add", { member }) },
    ];
    return { kind: "replace", name, steps };
  });
}
