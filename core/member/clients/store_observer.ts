// Lets a host follow what a member applies. An observer changes nothing, and is not part of the member's state.

import type { Lease } from "../kv/lease_store.ts";
import type { AppliedCommand } from "../replication/consensus_listener.ts";

export type LeaseEnd = "expired" | "revoked" | "unknown";

export interface StoreObserver {
  /** The leader proposes to revoke this lease, because its time has run out. */
  onExpiring(lease: Lease): void;
  /** @param leaseEnd how the entry has ended a lease; null if it has ended none. */
  onApplied(command: AppliedCommand, leaseEnd: LeaseEnd | null): void;
}
