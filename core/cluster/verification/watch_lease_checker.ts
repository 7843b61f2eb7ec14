// Compares the responses to watches and leases with the changes in the members' stores. The first member that
// applies a revision defines its changes; other checkers verify that the members agree.

import { copied, describeState, type LiveOf, mapOf, plain, type SavedOf, setOf } from "../../base/state.ts";
import { equalBytes, toHex } from "../../base/bytes.ts";
import type { LogIndex, MemberId, Revision } from "../../base/ids.ts";
import { predates } from "../../member/behaviour.ts";
import type { KvStore } from "../../member/kv/kv_store.ts";
import type { KvEvent, LeaseId } from "../../member/kv/requests.ts";
import type { WatchResult } from "../../member/io.ts";
import { behaviourOf } from "../sim/sim_settings.ts";
import type { SimObserver, Simulator } from "../sim/simulator.ts";
import type { SessionListener, Watching } from "../sim/watch_lease_clients.ts";
import { Violation } from "../violation.ts";

interface TrackedLease {
  readonly id: LeaseId;
  /** The earliest possible end of the promised time, by the fastest clock; null without a promise. */
  promisedUntilMs: number | null;
  /** The client has asked to revoke the lease, so it may end at any time. */
  isRevoked: boolean;
  /** The applied index of the member on which the lease was first seen; null until then. */
  seenAtIndex: LogIndex | null;
}

const STATE = describeState({
  /** The changes of each revision. */
  truth: mapOf<Revision, readonly KvEvent[]>(),
  /** The newest revision with known changes. */
  knownRevision: plain<Revision>(1),
  /** Compaction removed history before this checker read it: changes up to this revision are unknown. */
  unknownUpTo: plain<Revision>(0),
  /**
   * All compact revisions. A watch may begin at one of them, but etcd 3.4 removes deletions at that very
   * revision, so they may or may not be reported.
   */
  compactedAt: setOf<Revision>(),
  leases: copied((): TrackedLease[] => []),
  toldCount: plain(0),
});
export type WatchLeaseCheckerState = SavedOf<typeof STATE>;

export class WatchLeaseChecker implements SimObserver, SessionListener {
  #sim: Simulator | null = null;
  readonly #state: LiveOf<typeof STATE>;
  /** The latest addition to `compactedAt`, cached because the check runs after every event. */
  #lastCompactedAt: Revision | null = null;
  readonly #hasWatches: boolean;

  /** @param hasWatches false when no client watches, so that no change has to be known. */
  constructor(from?: WatchLeaseCheckerState, hasWatches = true) {
    this.#hasWatches = hasWatches;
    this.#state = STATE.load(from);
  }

  capture(): WatchLeaseCheckerState {
    return STATE.save(this.#state);
  }

  /** Number of checked responses, with events or with progress. */
  get toldCount(): number {
    return this.#state.toldCount;
  }

  attach(sim: Simulator): void {
    this.#sim = sim;
  }

  afterStep(sim: Simulator, id: MemberId, { member } = sim.member(id)): void {
    if (!member || (!this.#hasWatches && this.#state.leases.length === 0)) return;
    const { kv, applied } = member.machine;
    if (this.#hasWatches) this.#learn(kv);
    for (const tracked of this.#state.leases) {
      if (kv.lease(tracked.id)) tracked.seenAtIndex ??= applied;
      else if (tracked.seenAtIndex !== null && applied >= tracked.seenAtIndex) {
        this.#checkKept(tracked, `ended on ${sim.member(id).info.name}`);
        this.#state.leases = this.#state.leases.filter((each) => each !== tracked);
      }
    }
  }

  onResult(watching: Readonly<Watching>, { events, revision }: WatchResult): void {
    this.#learn(this.#sim!.member(watching.member!).member!.machine.kv);
    const isHeaderTrue = !predates({ behaviour: behaviourOf(this.#sim!.plan) }, "packsWatchResponses");
    const upTo = isHeaderTrue ? revision : events.at(-1)?.kv.modRevision ?? revision;
    this.#state.toldCount += 1;
    if (events.length > 0 && events[0]!.kv.modRevision < watching.next) {
      fail(
        "watchTellsAll",
        watching,
        `told of ${events[0]!.kv.modRevision} again, after ${watching.next - 1}`,
      );
    }
    const from = Math.max(watching.next, this.#state.unknownUpTo + 1);
    const reported = events
      .filter(({ kind, kv }) => kv.modRevision >= from && !this.#mayBeGone(kind, kv.modRevision))
      .map(formatChange);
    const expected = this.#expected(watching, from, upTo);
    if (reported.join() !== expected.join()) {
      fail(
        "watchTellsAll",
        watching,
        `told [${reported}] for revisions ${from} to ${upTo}, not [${expected}]`,
      );
    }
    for (const { kv, prevKv } of events) {
      if (prevKv && (prevKv.modRevision >= kv.modRevision || toHex(prevKv.key) !== toHex(kv.key))) {
        fail("watchTellsAll", watching, `told that ${prevKv.modRevision} came before ${kv.modRevision}`);
      }
    }
  }

  onLeaseBegun(id: LeaseId): void {
    this.#state.leases.push({ id, promisedUntilMs: null, isRevoked: false, seenAtIndex: null });
  }

  onLeasePromised(id: LeaseId, { ttl, askedAtMs }: { ttl: number; askedAtMs: number }): void {
    const { timing, clockDriftPerMille } = this.#sim!.plan;
    const fastestTickMs = timing.tickMs - Math.floor((timing.tickMs * clockDriftPerMille) / 1000);
    const untilMs = askedAtMs + (ttl * 1000 * fastestTickMs) / timing.tickMs;
    const tracked = this.#state.leases.find((one) => one.id === id);
    if (tracked) tracked.promisedUntilMs = Math.max(untilMs, tracked.promisedUntilMs ?? 0);
    else if (this.#sim!.nowMs < untilMs) {
      const message = `lease ${id} ended ${untilMs - this.#sim!.nowMs} ms before what is promised now`;
      throw new Violation("leaseKept", [], message);
    }
  }

  onLeaseRevoked(id: LeaseId): void {
    const tracked = this.#state.leases.find((one) => one.id === id);
    if (tracked) tracked.isRevoked = true;
  }

  onLeaseDenied(id: LeaseId): void {
    const tracked = this.#state.leases.find((one) => one.id === id);
    if (tracked) this.#checkKept(tracked, "was reported as expired");
  }

  /** Call this when the cluster has been at rest for longer than any lease lives. */
  checkAtRest(sim: Simulator, watchings: readonly Readonly<Watching>[]): void {
    const leader = sim.member(sim.leader()!).member!.machine;
    for (const watching of watchings) {
      if (watching.next === 0) fail("watchTellsAll", watching, "no stream was ever made");
      const missed = this.#expected(
        watching,
        Math.max(watching.next, this.#state.unknownUpTo + 1),
        leader.kv.revision,
      );
      if (missed.length > 0) fail("watchTellsAll", watching, `never told of [${missed}]`);
    }
    for (const id of sim.ids) {
      const { kv } = sim.member(id).member?.machine ?? leader;
      const left = kv.leases().map((lease) => lease.id);
      if (left.length > 0) throw new Violation("leaseEnds", [id], `leases ${left} live on in calm waters`);
    }
  }

  #checkKept({ id, promisedUntilMs, isRevoked }: TrackedLease, what: string): void {
    const { nowMs } = this.#sim!;
    if (isRevoked || promisedUntilMs === null || nowMs >= promisedUntilMs) return;
    throw new Violation("leaseKept", [], `lease ${id} ${what} ${promisedUntilMs - nowMs} ms too early`);
  }

  #learn(kv: KvStore): void {
    if (kv.compactRevision !== this.#lastCompactedAt) {
      this.#lastCompactedAt = kv.compactRevision;
      this.#state.compactedAt.add(kv.compactRevision);
    }
    if (kv.revision <= this.#state.knownRevision) return;
    if (kv.compactRevision > this.#state.knownRevision) {
      this.#state.unknownUpTo = kv.compactRevision;
      this.#state.knownRevision = kv.compactRevision;
    }
    for (const { revision, events } of kv.changesSince(this.#state.knownRevision + 1)) {
      this.#state.truth.set(revision, events);
    }
    this.#state.knownRevision = kv.revision;
  }

  #mayBeGone(kind: KvEvent["kind"], revision: Revision): boolean {
    return kind === "delete" && this.#state.compactedAt.has(revision);
  }

  #expected({ key }: Readonly<Watching>, from: Revision, to: Revision): readonly string[] {
    const found: string[] = [];
    for (let revision = from; revision <= to; revision++) {
      for (const change of this.#state.truth.get(revision) ?? []) {
        if (this.#mayBeGone(change.kind, revision)) continue;
        if (key.length === 0 || equalBytes(change.kv.key, key)) found.push(formatChange(change));
      }
    }
    return found;
  }
}

/** A change as text that can be compared: "7 put 6b30=31". */
function formatChange({ kind, kv }: KvEvent): string {
  return `${kv.modRevision} ${kind} ${toHex(kv.key)}=${toHex(kv.value)}`;
}

function fail(invariant: "watchTellsAll", { member }: Readonly<Watching>, message: string): never {
  throw new Violation(invariant, member === null ? [] : [member], message);
}
