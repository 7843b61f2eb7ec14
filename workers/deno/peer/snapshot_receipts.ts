// Tells the transfer of a leader's snapshot whether the member has stored it. As in etcd, the response waits for
// the disk: the leader sends the entries that follow only after a success, and another snapshot after a failure.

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

  onStep(inputs: readonly Input[], outputs: readonly Output[]): void {
    if (this.#transfers.size === 0) return;
    const hasFailed = outputs.some((output) => output.kind === "snapshotFailed" && output.from !== null);
    for (const transfer of this.#transfers) {
      transfer.isHandled ||= inputs.some((input) =>
        input.kind === "receive" && input.message === transfer.message
      );
      if (!transfer.isHandled || (this.#member.isStoringSnapshot && !hasFailed)) continue;
      this.#transfers.delete(transfer);
      transfer.resolve(!hasFailed);
    }
  }
}
