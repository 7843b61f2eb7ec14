// The membership changes that a judge holds, until it refuses or proposes them. A change keeps its first deadline
// through all its waits.

import type { MemberOptions } from "../options.ts";
import type { Consensus } from "../replication/consensus.ts";
import type { EntryIds } from "./entry_ids.ts";
import type { IncomingRequest, PendingRequest, PendingRequests } from "./pending_requests.ts";
import type { Proposer } from "./proposer.ts";
import type { ReadQueue } from "./read_queue.ts";
import type { Responder } from "./responder.ts";

export interface JudgeParts {
  readonly consensus: Consensus;
  readonly pending: PendingRequests;
  readonly reads: ReadQueue;
  readonly responder: Responder;
  readonly entryIds: EntryIds;
  readonly proposer: Proposer;
  /** Sends a pending request to the leader. */
  readonly forward: (incoming: IncomingRequest) => void;
}

export class MembershipQueue {
  readonly #timeoutTicks: number;
  readonly #parts: JudgeParts;
  /** The changes that may still wait for a verdict. */
  readonly #waiting: Set<number>;

  constructor({ timing }: MemberOptions, parts: JudgeParts) {
    this.#timeoutTicks = timing.requestTimeoutTicks;
    this.#parts = parts;
    this.#waiting = new Set(parts.pending.capture().filter((one) => one.asked).map((one) => one.requestId));
  }

  get isEmpty(): boolean {
    return this.#waiting.size === 0;
  }

  /** The changes that wait, without those that were answered, cancelled or proposed. */
  *changes(): Generator<PendingRequest> {
    for (const requestId of this.#waiting) {
      const change = this.#parts.pending.get(requestId);
      if (change?.asked) yield change;
      else this.#waiting.delete(requestId);
    }
  }

  hold(incoming: IncomingRequest, entryId: string | null = null): void {
    const { pending, consensus: { machine, ticks } } = this.#parts;
    const { revision = machine.kv.revision, deadlineTick = ticks + this.#timeoutTicks } =
      pending.get(incoming.requestId) ?? {};
    pending.add({ ...incoming, revision, deadlineTick, entryId });
    if (incoming.asked) this.#waiting.add(incoming.requestId);
  }

  submit(incoming: IncomingRequest): void {
    const { entryIds, proposer, responder } = this.#parts;
    const entryId = entryIds.next();
    const error = proposer.submit(incoming, entryId);
    if (error) responder.respond(incoming.requestId, error);
    else this.hold(incoming, entryId);
  }

  forward(incoming: IncomingRequest): void {
    this.hold(incoming);
    this.#parts.forward(incoming);
  }
}
