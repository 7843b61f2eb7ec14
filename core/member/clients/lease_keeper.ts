// Tracks lease expiry on the leader, in ticks (the primary's part of etcd's lease/lessor.go).
// The log records which leases exist. Apart from checkpoints, remaining TTLs are kept only here and are lost
// on failover. A new leader therefore resets every lease to its full TTL, plus one election timeout for
// clients that could not reach a leader. A lease may outlive its TTL, but never expires early.

import { describeState, mapOf, plain, type SavedOf } from "../../base/state.ts";
import type { Term } from "../../base/ids.ts";
import type { Lease } from "../kv/lease_store.ts";
import type { LeaseId } from "../kv/requests.ts";
import type { Timing } from "../options.ts";
import type { LeaseCheckpoint } from "../wire/request_codec.ts";
import { LeaseCheckpoints, leaseQueue, type PlannedLease } from "./lease_checkpoints.ts";
import { LeaseTimes } from "./lease_times.ts";
import type { LeaseEnd } from "./store_observer.ts";

/** Leases proposed for revocation in a second, at most. (leaseRevokeRate) */
const REVOKED_PER_SECOND_MAX = 1_000;

/** Limits the leases that one tick requeues or initializes after a promotion, to take a few milliseconds. */
const TICK_LEASES_MAX = 16_384;
/** The item of a lease is not in the queue. */
const NOT_QUEUED = -1;

const STATE = describeState({
  /** Expired leases with a proposed revocation, and the tick at which it is proposed again. */
  revoking: mapOf<LeaseId, number>(),
  leads: plain(false),
  /** The term in which it was promoted. */
  term: plain<Term>(0),
});

export interface LeaseKeeperState extends SavedOf<typeof STATE> {
  readonly deadlines: readonly (readonly [LeaseId, number])[];
  /** In heap order. Renewed leases have earlier deadlines here. */
  readonly queue: readonly PlannedLease[];
  /** What is left to do of a promotion. Left out while there is none. */
  readonly promoting?: { readonly atTick: number; readonly leases: readonly Lease[] };
  /** Left out while there are none. */
  readonly checkpoints?: readonly PlannedLease[];
}

const NONE: readonly LeaseId[] = [];

export class LeaseKeeper {
  readonly #timing: Timing;
  #times: LeaseTimes;
  /** One item per lease. A renewal leaves the item in place; it is requeued when it reaches the front. */
  #queue = leaseQueue();
  #state = STATE.first();
  /** The leases that a promotion has not reached yet. The last one is next. */
  #promoting: Lease[] = [];

  readonly #checkpoints: LeaseCheckpoints;

  /** @param checkpointMs the interval between lease checkpoints; 0 disables them. */
  constructor(timing: Timing, checkpointMs = 0, planned: readonly PlannedLease[] = []) {
    this.#timing = timing;
    this.#times = new LeaseTimes(timing);
    this.#checkpoints = new LeaseCheckpoints(timing, checkpointMs, planned);
  }

  static restore(timing: Timing, state: LeaseKeeperState, checkpointMs = 0): LeaseKeeper {
    const keeper = new LeaseKeeper(timing, checkpointMs, state.checkpoints);
    const queued = new Map<LeaseId, number>();
    for (const item of state.queue) {
      keeper.#queue.push(item);
      queued.set(item.id, Math.min(item.atTick, queued.get(item.id) ?? Infinity));
    }
    for (const [id, atTick] of state.deadlines) {
      keeper.#times.set(id, { atTick, queuedAtTick: queued.get(id) ?? NOT_QUEUED });
    }
    keeper.#state = STATE.load(state);
    keeper.#times.promotedAtTick = state.promoting?.atTick ?? null;
    keeper.#promoting = state.promoting?.leases.slice() ?? [];
    return keeper;
  }

  capture(): LeaseKeeperState {
    const { promotedAtTick } = this.#times;
    const checkpoints = this.#checkpoints.capture();
    return {
      ...(checkpoints.length > 0 && { checkpoints }),
      deadlines: [...this.#times.entries()].map(([id, { atTick }]) => [id, atTick] as const),
      queue: [...this.#queue.items()],
      ...STATE.save(this.#state),
      ...(promotedAtTick !== null && {
        promoting: { atTick: promotedAtTick, leases: this.#promoting.slice() },
      }),
    };
  }

  /** True from `promote` to `demote`. The times are valid only then. */
  get leads(): boolean {
    return this.#state.leads;
  }

  leadsIn(term: Term): boolean {
    return this.#state.leads && this.#state.term === term;
  }

  /** When each lease ends. */
  get times(): LeaseTimes {
    return this.#times;
  }

  /**
   * Call this when the member leads and has applied all entries of earlier terms. Only the first call in a
   * term counts: a refused membership change leaves an empty entry like the first of a term, and new
   * deadlines at that point would renew leases that the log is about to revoke.
   */
  promote(leases: readonly Lease[], tick: number, term: Term): void {
    if (this.leadsIn(term)) return;
    this.demote();
    this.#state.leads = true;
    this.#state.term = term;
    this.#times.promotedAtTick = tick;
    this.#promoting = leases.toReversed();
    this.#promoteMore(() => true);
  }

  /**
   * Sets the next batch of deadlines. With many leases this takes several ticks, but ends long before any can
   * expire.
   */
  #promoteMore(exists: (id: LeaseId) => boolean): void {
    const tick = this.#times.promotedAtTick;
    if (tick === null) return;
    for (const lease of this.#promoting.splice(-TICK_LEASES_MAX).reverse()) {
      if (this.#times.get(lease.id) !== undefined || !exists(lease.id)) continue;
      this.#setDeadline(lease.id, this.#times.endAfterPromotion(lease, tick));
      this.#checkpoints.plan(lease, tick);
    }
    if (this.#promoting.length === 0) this.#times.promotedAtTick = null;
  }

  /** Call this when the member does not lead any more. */
  demote(): void {
    if (!this.#state.leads) return;
    this.#state.leads = false;
    this.#times = new LeaseTimes(this.#timing);
    this.#promoting = [];
    this.#state.revoking.clear();
    this.#queue = leaseQueue();
    this.#checkpoints.clear();
  }

  onGranted(lease: Lease, tick: number): void {
    if (!this.#state.leads) return;
    this.#setDeadline(lease.id, tick + this.#times.ticksOf(lease));
    this.#checkpoints.plan(lease, tick);
  }

  /** Why a lease is being revoked. Only the leader that has logged the revocation knows. */
  endOf(id: LeaseId, term: Term): LeaseEnd {
    if (!this.leadsIn(term)) return "unknown";
    return this.#state.revoking.has(id) ? "expired" : "revoked";
  }

  /** The revocation is applied. The lease's item stays in the queue and is skipped when it comes up. */
  onRevoked(id: LeaseId): void {
    this.#times.delete(id);
    this.#state.revoking.delete(id);
  }

  /** Gives a lease its full time again. False when it has expired: a revocation is never taken back. */
  renew(lease: Lease, tick: number): boolean {
    if (this.#times.endOf(lease) <= tick) return false;
    this.#setDeadline(lease.id, tick + this.#times.ticksOf(lease));
    this.#checkpoints.plan(lease, tick);
    return true;
  }

  /** Returns the checkpoints to propose now. */
  takeCheckpoints(tick: number, leaseOf: (id: LeaseId) => Lease | null): readonly LeaseCheckpoint[] {
    return this.#checkpoints.takeDue(tick, this.#times, leaseOf);
  }

  /** Whether the lease's checkpoint must be reset through the log before a renewal is acknowledged. */
  mustResetInLog(lease: Lease | null): boolean {
    return this.#checkpoints.isInLog(lease);
  }

  /**
   * Leases to propose for revocation now: newly expired ones, and ones for which an earlier proposal seems
   * lost.
   * @param exists whether the store has a lease.
   */
  takeDue(tick: number, exists: (id: LeaseId) => boolean = () => true): readonly LeaseId[] {
    this.#promoteMore(exists);
    if (this.#queue.size === 0 && this.#state.revoking.size === 0) return NONE;
    const due: LeaseId[] = [];
    const countMax = Math.max(1, Math.floor((REVOKED_PER_SECOND_MAX * this.#timing.tickMs) / 1000));
    for (const [id, againAtTick] of this.#state.revoking) {
      if (againAtTick <= tick && due.length < countMax) due.push(id);
    }
    for (let left = TICK_LEASES_MAX; left > 0 && due.length < countMax; left--) {
      if ((this.#queue.peek()?.atTick ?? Infinity) > tick) break;
      const item = this.#queue.pop()!;
      const deadline = this.#times.get(item.id);
      if (deadline?.queuedAtTick !== item.atTick) continue;
      this.#times.set(item.id, { ...deadline, queuedAtTick: NOT_QUEUED });
      if (deadline.atTick > item.atTick) this.#setDeadline(item.id, deadline.atTick);
      else if (!this.#state.revoking.has(item.id)) due.push(item.id);
    }
    for (const id of due) {
      this.#state.revoking.delete(id);
      this.#state.revoking.set(id, tick + this.#timing.electionTicks);
    }
    return due;
  }

  #setDeadline(id: LeaseId, atTick: number): void {
    const queuedAtTick = this.#times.get(id)?.queuedAtTick ?? NOT_QUEUED;
    const isQueued = queuedAtTick !== NOT_QUEUED && queuedAtTick <= atTick;
    this.#times.set(id, { atTick, queuedAtTick: isQueued ? queuedAtTick : atTick });
    if (!isQueued) this.#queue.push({ id, atTick });
  }
}
