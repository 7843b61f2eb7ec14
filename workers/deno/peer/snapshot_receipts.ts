// Lets the HTTP request that brings a leader's snapshot wait until the member has stored it, as in etcd:
// the leader sends the entries that follow only after a success, and another snapshot after a failure.

import type { Input, Output } from "#core/member/io.ts";
import type { Member } from "#core/member/member.ts";
import type { Message } from "#core/member/raft/message.ts";

interface Transfer {
  readonly message: Message;
  readonly resolve: (isStored: boolean) => void;
  /** Whether the member has seen the message. */
  isHandled: boolean;
}

export class SnapshotReceipts {
  readonly #member: Pick<Member, "id" | "isStoringSnapshot">;
  readonly #transfers = new Set<Transfer>();

  constructor(member: Pick<Member, "id" | "isStoringSnapshot">) {
    this.#member = member;
  }

  /**
   * Call this before the member's event loop (its driver) gets the message. Resolves once the member has dealt with
   * the snapshot, with false if it did not fit on the disk.
   */
  receiptOf(message: Message): Promise<boolean> {
    // The driver drops a message for another member, so no step would ever end its transfer.
    if (message.to !== this.#member.id) return Promise.resolve(true);
    return new Promise((resolve) => this.#transfers.add({ message, resolve, isHandled: false }));
  }

  /** Call this after each step of the member. It ends the transfers that are stored, or have failed. */
  onStep(inputs: readonly Input[], outputs: readonly Output[]): void {
    if (this.#transfers.size === 0) return;
    // `from` is null where the member failed to write a snapshot of its own, which concerns no transfer.
    const hasFailed = outputs.some((output) => output.kind === "snapshotFailed" && output.from !== null);
    for (const transfer of this.#transfers) {
      transfer.isHandled ||= inputs.some((input) => delivers(input, transfer.message));
      const isOver = hasFailed || !this.#member.isStoringSnapshot;
      if (!transfer.isHandled || !isOver) continue;
      this.#transfers.delete(transfer);
      transfer.resolve(!hasFailed);
    }
  }
}

function delivers(input: Input, message: Message): boolean {
  return input.kind === "receive" && input.message === message;
}
