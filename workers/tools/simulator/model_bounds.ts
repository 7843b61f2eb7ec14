// The bounds that `flotilla worlds` searches, and for each broken rule that the model checker can detect,
// bounds that are wide enough.

import { BARE_BOUNDS, type ModelBounds } from "#core/cluster/verification/model_checker/mod.ts";
import type { InvariantName } from "#core/cluster/violation.ts";
import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";

export const within = (bounds: Partial<ModelBounds>): ModelBounds => ({ ...BARE_BOUNDS, ...bounds });

/** Each takes minutes, or ends at the limit of time or memory. */
export const WIDE_MODELS: Readonly<Record<string, ModelBounds>> = {
  "two terms, a snapshot": within({ termMax: 2, compactionsMax: 1 }),
  "two terms, a proposal": within({ termMax: 2, proposalsMax: 1 }),
  "two terms, a message twice": within({ termMax: 2, duplicatesMax: 1 }),
  "two terms, a crash": within({ termMax: 2, crashesMax: 1 }),
  "two terms, a crash on a slow disk": within({ termMax: 2, crashesMax: 1, slowWrites: true }),
  "three terms": within({ termMax: 3 }),
  "two terms, four members": within({ size: 4, termMax: 2 }),
};

export interface BrokenModel {
  readonly bounds: ModelBounds;
  readonly invariant: InvariantName;
}

const broken = (key: BrokenRuleKey, invariant: InvariantName, bounds: Partial<ModelBounds>) =>
  [key, { bounds: within({ ...bounds, broken: key }), invariant }] as const;

/**
 * The invariant that breaks without each rule. The sizes matter: half of two members is one, and counting one
 * vote twice makes a difference only with a quorum of three.
 */
export const BROKEN_MODELS: ReadonlyMap<BrokenRuleKey, BrokenModel> = new Map([
  broken("oneVotePerTerm", "oneLeaderPerTerm", { termMax: 1 }),
  broken("voteOnDiskFirst", "oneLeaderPerTerm", { termMax: 1, crashesMax: 1, slowWrites: true }),
  broken("candidateNotBehind", "leaderCompleteness", {}),
  broken("lastTermBeforeLength", "leaderCompleteness", { termMax: 3 }),
  broken("oneVotePerMember", "oneLeaderPerTerm", { size: 4, termMax: 1, duplicatesMax: 2 }),
  broken("moreThanHalf", "oneLeaderPerTerm", { size: 2, termMax: 1 }),
  broken("higherTermEndsLeadership", "oneLeaderPerTerm", {}),
  broken("appendNamesPrevious", "logMatching", { termMax: 3 }),
  broken("commitWhatWasCompared", "committedNeverChanges", { beatsMax: 1 }),
  broken("onDiskBeforeAcknowledged", "leaderCompleteness", { crashesMax: 1, slowWrites: true }),
]);

/**
 * The invariants that span members. Checking durability directly would only restate the removed disk rule;
 * these show its consequences.
 */
export const OBSERVABLE: ReadonlySet<InvariantName> = new Set<InvariantName>([
  "oneLeaderPerTerm",
  "logMatching",
  "leaderCompleteness",
  "committedNeverChanges",
  "statesAgree",
]);
