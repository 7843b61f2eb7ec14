// Traps are short runs that expose common mistakes immediately. They come from the bug gallery and from `deno
// task write-raft-traps`, and are stored as a plan and its actions, without code.

import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import type { TimedAction } from "#core/cluster/actions/actions.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { galleryFile, galleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { readRunText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { DecisionKey } from "#core/cluster/student_code.ts";
import records from "./traps.json" with { type: "json" };

export interface Trap {
  readonly plan: ClusterPlan;
  readonly actions: readonly TimedAction[];
  /** The original violation occurred by this time. */
  readonly endMs: number;
}

/** In the format of `runFileToText`, with the end of the run. */
export interface TrapRecord {
  readonly run: unknown;
  readonly endMs: number;
}

const GALLERY_BUGS: Readonly<Record<DecisionKey, readonly BrokenRuleKey[]>> = {
  vote: ["oneVotePerTerm"],
  newerLog: ["lastTermBeforeLength", "candidateNotBehind"],
  quorum: ["moreThanHalf"],
  ballot: ["oneVotePerMember"],
  stepDown: ["higherTermEndsLeadership"],
  forgetVote: ["stepDownKeepsVote"],
  append: ["appendNamesPrevious", "cutOnlyWhereTermsDiffer"],
  leaderCommit: ["countOnlyOwnTerm"],
  followerCommit: ["commitWhatWasCompared"],
  disk: ["voteOnDiskFirst", "onDiskBeforeAcknowledged"],
  read: ["readAsksQuorum"],
  electionTimer: [],
  lateAnswer: [],
  retry: [],
};

export function trapsFor(decision: DecisionKey): readonly Trap[] {
  const stored = (records as Readonly<Record<string, readonly TrapRecord[]>>)[decision] ?? [];
  return [...GALLERY_BUGS[decision].map(galleryTrap), ...stored.map(readTrap)];
}

function galleryTrap(key: BrokenRuleKey): Trap {
  const record = galleryRecord(key)!;
  const { plan: { broken: _, ...plan }, actions } = galleryFile(record);
  return { plan, actions, endMs: record.endMs };
}

/** @throws Error when the record holds no run. */
export function readTrap({ run, endMs }: TrapRecord): Trap {
  const reading = readRunText(JSON.stringify(run));
  if (reading.kind !== "run") throw new Error("a stored trap is not a valid run");
  return { plan: reading.file.plan, actions: reading.file.actions, endMs };
}
