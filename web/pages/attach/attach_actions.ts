// The states of an attached cluster that a lesson may wait for. Each is reported repeatedly while it holds,
// because a step of the lesson may begin after the cluster has reached the state.

import { reportPageAction } from "#web/app/page_actions.ts";
import type { AttachedNode } from "./connection/attached_nodes.ts";

/** The input, read a few times a second. */
export interface AttachSummary {
  readonly nodes: readonly Pick<AttachedNode, "id" | "state" | "isLearner">[];
  /** At least one member has reported its version. */
  readonly hasVersion: boolean;
  /** The cluster has a leader. */
  readonly hasLeader: boolean;
  /** The newest revision that any member has reported; 0 before the first. */
  readonly revision: number;
}

export class AttachActions {
  /** Members that answered and then fell silent, with the revision at which each fell silent. */
  readonly #silentSince = new Map<string, number>();
  readonly #answered = new Set<string>();
  /** A member was silent during a write, and answers again. */
  #stoppedAndBack = false;
  /** The largest number of started members seen so far. */
  #mostMembers = 0;
  /** The list shrank from four or more started members to three. */
  #removed = false;

  look({ nodes, hasVersion, hasLeader, revision }: AttachSummary): void {
    const listed = nodes.filter(({ id }) => id !== null);
    const answering = listed.filter(({ state }) => state === "answers");
    for (const { id, state } of listed) {
      const before = this.#silentSince.get(id!);
      if (state === "answers") {
        if (before !== undefined && revision > before) this.#stoppedAndBack = true;
        this.#silentSince.delete(id!);
        this.#answered.add(id!);
      } else if (state === "silent" && this.#answered.has(id!) && before === undefined) {
        this.#silentSince.set(id!, revision);
      }
    }
    const started = listed.filter(({ state }) => state !== "unstarted");
    if (this.#mostMembers >= 4 && started.length === 3) this.#removed = true;
    this.#mostMembers = Math.max(this.#mostMembers, started.length);

    if (hasVersion && answering.length > 0) reportPageAction(["attach", "answers"]);
    if (started.length >= 3 && hasLeader) reportPageAction(["attach", "three"]);
    if (this.#stoppedAndBack) reportPageAction(["attach", "back"]);
    if (started.length >= 4 && hasLeader) reportPageAction(["attach", "four"]);
    if (this.#removed) reportPageAction(["attach", "removed"]);
  }
}
