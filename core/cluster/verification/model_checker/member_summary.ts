// The part of a member that the invariants and actions need, computed once for each member state.

import type { LogIndex, Term } from "#core/base/ids.ts";
import { entryText, type ModelMember } from "./member_step.ts";

export interface MemberSummary {
  readonly term: Term;
  readonly leads: boolean;
  readonly follows: boolean;
  readonly writes: boolean;
  /** The term on disk, which is left after a crash. */
  readonly savedTerm: Term;
  readonly commit: LogIndex;
  /** The last entry that the snapshot covers. */
  readonly base: LogIndex;
  /**
   * The log by index, as `entryText`. Up to `base` the entries come from the state machine; null when they
   * are not applied yet.
   */
  readonly log: readonly (string | null)[];
  readonly machine: readonly string[];
}

export function summarize({ node, disk, writing, machine }: ModelMember): MemberSummary {
  const { core } = node;
  const base = core.log.base.index;
  const before = Array.from({ length: base + 1 }, (_, index) => machine[index - 1] ?? null);
  return {
    term: core.term,
    leads: core.role === "leader",
    follows: core.role === "follower",
    writes: writing !== null,
    savedTerm: disk.hardState.term,
    commit: core.log.commit,
    base,
    log: [...before, ...core.log.entries.map(entryText)],
    machine,
  };
}
