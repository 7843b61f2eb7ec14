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

  /** Call this before the driver gets the message. Resolves with false if the snapshot did not fit. */
  receiptOf(message: Message): Promise<boolean> {
    // The driver drops such a message, so no step would end its transfer.
    if (message.to !== this.#member.id) return Promise.resolve(true);
    return new Promise((resolve) => this.#transfers.add({ message, resolve, isHandled: false }));
  }

  /** Call this after each step of the member. It ends the transfers that are stored, or have failed. */
  onStep(inputs: readonly Input[], outputs: readonly Output[]): void {
    if (this.#transfers.size === 0) return;
    // A snapshot of the member's own has no sender.
    const hasFailed = outputs.some((output) => output.kind === "snapshotFailed" && output.from !== null);
    for (const transfer of this.#transfers) {
      transfer.isHandled ||= inputs.some((input) =>
        input.kind === "receive" && input.message === transfer.message
      );
      const isOver = hasFailed || !this.#member.isStoringSnapshot;
      if (!transfer.isHandled || !isOver) continue;
      this.#transfers.delete(transfer);
      transfer.resolve(!hasFailed);
    }
  }
}
