// A script's watch: the events that it has received so far, as text.

import { fromUtf8 } from "../../base/bytes.ts";
import type { MemberId, Revision } from "../../base/ids.ts";
import type { ClientResponse } from "../../member/io.ts";

export interface KeyEvent {
  readonly kind: "put" | "delete";
  readonly key: string;
  /** Empty for a deletion. */
  readonly value: string;
  readonly revision: Revision;
}

export class KeyWatch {
  /** Oldest first. The list grows while time passes. */
  readonly events: KeyEvent[] = [];
  /** Why no more events will come; null while the watch is open. */
  ended: string | null = null;
  isCreated = false;
  readonly member: MemberId;

  constructor(member: MemberId) {
    this.member = member;
  }

  take(response: ClientResponse): void {
    if (response.kind === "error") return void (this.ended = response.message);
    if (response.result.kind !== "watch") return;
    const { created, cancelled, cancelReason, compactRevision, events } = response.result;
    this.isCreated ||= created;
    for (const { kind, kv } of events) {
      this.events.push({ kind, key: fromUtf8(kv.key), value: fromUtf8(kv.value), revision: kv.modRevision });
    }
    if (cancelled) {
      this.ended = cancelReason || `the history before revision ${compactRevision} was compacted`;
    }
  }
}
