// A removed member exits, so it falls silent before a member list shows its removal. The log has the removal first.
// A silence is therefore told only after the list has been read again.

import type { AttachedNode } from "../connection/attached_nodes.ts";
import type { HexId } from "../connection/responses.ts";

export interface ListEvidence {
  readonly nodes: readonly AttachedNode[];
  /** When the page made its last request for the member list that was answered. */
  readonly listedAtMs?: number;
  /** The members whose removal is in a traced log. */
  readonly leaving?: readonly HexId[];
}

/** A removed leader's followers may apply its removal only after their next election. */
const HOLD_MS_MAX = 5_000;

export class SilenceHold {
  /** By member, since when it has been silent. */
  #sinceMs = new Map<HexId, number>();
  isHolding = false;

  take({ nodes, listedAtMs = Infinity, leaving = [] }: ListEvidence, nowMs: number): void {
    const silent = nodes.flatMap(({ id, state }) => id !== null && state === "silent" ? [id] : []);
    this.#sinceMs = new Map(silent.map((id) => [id, this.#sinceMs.get(id) ?? nowMs]));
    this.isHolding = [...this.#sinceMs].some(([id, sinceMs]) =>
      nowMs - sinceMs < HOLD_MS_MAX && (listedAtMs < sinceMs || leaving.includes(id))
    );
  }
}
