// Clients with long sessions. Watchers follow keys from stream to stream. Lessees keep a lease alive for a
// while and then revoke it or let it expire. A `SessionListener` checks the responses
// (verification/watch_lease_checker.ts).

import { copied, describeState, type LiveOf, plain, type SavedOf } from "../../base/state.ts";
import { EMPTY_BYTES, utf8 } from "../../base/bytes.ts";
import { isEtcdError } from "../../base/etcd_error.ts";
import type { MemberId, Revision } from "../../base/ids.ts";
import { Prng, type PrngState } from "../../base/prng.ts";
import { FROM_KEY_END, type LeaseId, putRequest } from "../../member/kv/requests.ts";
import type { ClientRequest, ClientResponse, WatchMessage, WatchResult } from "../../member/io.ts";
import type { SimObserver } from "./simulator.ts";
import type { ExternalActions, TurnTaker } from "./external_actions.ts";

export interface SessionPlan {
  readonly watcherCount: number;
  readonly lesseeCount: number;
  /** Longest time that a watcher takes to read a response. */
  readonly readingMsMax: number;
  /** Whether old revisions are compacted now and then. */
  readonly compacts: boolean;
  /** Whether a member is defragmented now and then. */
  readonly defragments?: boolean;
}

/** The TTLs of leases, in seconds. */
export const LEASE_TTL_CHOICES: readonly number[] = [1, 2];
const COMPACT_EVERY_MS = 700;
const DEFRAGMENT_EVERY_MS = 500;
/** Highest number of revisions that a compaction keeps. */
const REVISIONS_LEFT_MAX = 30;
/** Share of responses after which a watcher changes its stream. */
const STREAM_ACTION_PER_MILLE = 30;

export interface Watching {
  /** The watched key; empty: all keys. */
  readonly key: Uint8Array;
  member: MemberId | null;
  /** The request that opened its stream; null between streams. */
  requestId: number | null;
  /** Whether the stream has a watch. Without one, its progress reports mean nothing. */
  isMade: boolean;
  /**
   * First revision that the watcher has not received; 0 until the first stream has reported the current
   * revision.
   */
  next: Revision;
}

/** What a watcher can do with its stream after a response. */
type StreamVerb = "read" | "create" | "progress" | "leave";

interface Lessee {
  lease: { readonly id: LeaseId; readonly ttl: number } | null;
  keepsLeft: number;
  asked: { readonly requestId: number; readonly what: "grant" | "keep"; readonly atMs: number } | null;
}

/** Receives the responses to sessions before the sessions act on them. */
export interface SessionListener {
  /** A response to a watch, with events or a progress report. */
  onResult(watching: Readonly<Watching>, result: WatchResult): void;
  /** A grant of this lease is about to be requested. */
  onLeaseBegun(id: LeaseId): void;
  /** The response to a grant or keep-alive that was sent at `askedAtMs`, with the TTL in seconds. */
  onLeasePromised(id: LeaseId, promise: { readonly ttl: number; readonly askedAtMs: number }): void;
  /** The lessee is about to revoke the lease. */
  onLeaseRevoked(id: LeaseId): void;
  /** The cluster reports that the lease no longer exists. */
  onLeaseDenied(id: LeaseId): void;
}

const STATE = describeState({
  watchings: copied((): Watching[] => []),
  lessees: copied((): Lessee[] => []),
  newestRevision: plain<Revision>(0),
  leaseCount: plain(0),
  active: plain(true),
});
export type WatchAndLeaseClientsState = { readonly prng: PrngState } & SavedOf<typeof STATE>;

export class WatchAndLeaseClients implements SimObserver, TurnTaker {
  readonly #plan: SessionPlan;
  readonly #prng: Prng;
  readonly #listener: SessionListener;
  #turns: ExternalActions | null = null;
  readonly #state: LiveOf<typeof STATE>;

  constructor(
    plan: SessionPlan,
    { seed, listener }: { seed: number; listener: SessionListener },
    from?: WatchAndLeaseClientsState,
  ) {
    this.#plan = plan;
    this.#listener = listener;
    this.#prng = new Prng(from ? from.prng : seed);
    this.#state = STATE.load(from);
    if (from) return;
    for (let i = 0; i < plan.watcherCount; i++) {
      const key = this.#prng.chance(500) ? EMPTY_BYTES : utf8("k0");
      this.#state.watchings.push({ key, member: null, requestId: null, isMade: false, next: 0 });
    }
    for (let i = 0; i < plan.lesseeCount; i++) {
      this.#state.lessees.push({ lease: null, keepsLeft: 0, asked: null });
    }
  }

  capture(): WatchAndLeaseClientsState {
    return { prng: this.#prng.state(), ...STATE.save(this.#state) };
  }

  get watchings(): readonly Readonly<Watching>[] {
    return this.#state.watchings;
  }

  attach(turns: ExternalActions, resumed = false): void {
    this.#turns = turns;
    turns.join("sessions", this);
    if (resumed) return;
    this.#state.watchings.forEach((_, i) => this.#schedule(`watch ${i}`, 300));
    this.#state.lessees.forEach((_, i) => this.#schedule(`lease ${i}`, 1_000));
    if (this.#plan.compacts) this.#schedule("compact", COMPACT_EVERY_MS);
    if (this.#plan.defragments) this.#schedule("defragment", DEFRAGMENT_EVERY_MS);
  }

  /** Ends all grants, keep-alives and compactions. Watchers continue. */
  stop(): void {
    this.#state.active = false;
  }

  onTurn(what: string): void {
    const [verb, which, requestId] = what.split(" ");
    if (verb === "watch") return this.#openStream(this.#state.watchings[Number(which)]!);
    if (requestId !== undefined) {
      const watching = this.#state.watchings[Number(which)]!;
      // The stream can have ended in the meantime.
      if (watching.requestId === Number(requestId)) this.#actOnStream(watching, verb as StreamVerb);
      return;
    }
    if (!this.#state.active) return;
    if (verb === "lease") this.#stepLessee(this.#state.lessees[Number(which)]!);
    else if (verb === "key") {
      this.#ask(this.#prng.pick(this.#ids), putRequest({ key: utf8(`lease-${which}`), lease: which! }));
    } else if (verb === "defragment") {
      this.#ask(this.#prng.pick(this.#ids), { kind: "defragment" });
      this.#schedule("defragment", DEFRAGMENT_EVERY_MS);
    } else this.#compact();
  }

  onResponse(requestId: number, response: ClientResponse, last: boolean): void {
    const watching = this.#state.watchings.find((one) => one.requestId === requestId);
    if (watching) return this.#onWatch(watching, response, last);
    const lessee = this.#state.lessees.find((one) => one.asked?.requestId === requestId);
    if (lessee) this.#onLease(lessee, response);
  }

  // --- Watchers

  #openStream(watching: Watching): void {
    if (watching.requestId !== null) return;
    watching.member = this.#prng.pick(this.#watchable());
    watching.requestId = this.#ask(watching.member, { kind: "watch", requireLeader: false });
    this.#create(watching);
  }

  /**
   * While faults are active, a watcher picks any member. Afterwards it picks a running one, because it must
   * receive every event in the end.
   */
  #watchable(): readonly MemberId[] {
    const { sim } = this.#turns!;
    if (this.#state.active) return sim.ids;
    const running = sim.ids.filter((id) => sim.member(id).state === "running");
    return running.length > 0 ? running : sim.ids;
  }

  #create(watching: Watching): void {
    const { key, member, requestId, next } = watching;
    watching.isMade = false;
    const isAll = key.length === 0;
    const create = {
      key,
      rangeEnd: isAll ? FROM_KEY_END : EMPTY_BYTES,
      startRevision: next,
      watchId: 0,
      prevKv: isAll,
      noPut: false,
      noDelete: false,
      progressNotify: true,
      fragment: false,
    };
    this.#send(member!, requestId!, { kind: "create", create });
  }

  /** Performs the stream action that the watcher scheduled after a response. */
  #actOnStream(watching: Watching, verb: StreamVerb): void {
    const { member, requestId } = watching as { member: MemberId; requestId: number };
    switch (verb) {
      case "read":
        this.#turns!.act({ kind: "taken", member, requestId, count: 1 });
        return;
      case "create":
        return this.#create(watching);
      case "progress":
        return this.#send(member, requestId, { kind: "progress" });
      case "leave":
        this.#turns!.act({ kind: "cancel", member, requestId });
        return this.#leaveStream(watching);
    }
  }

  #send(member: MemberId, requestId: number, message: WatchMessage): void {
    this.#turns!.act({ kind: "say", member, requestId, message });
  }

  #scheduleStreamAction(watching: Watching, verb: StreamVerb, delayMsMax = 0): void {
    this.#schedule(`${verb} ${this.#state.watchings.indexOf(watching)} ${watching.requestId}`, delayMsMax);
  }

  #onWatch(watching: Watching, response: ClientResponse, last: boolean): void {
    if (isEtcdError(response) || last) return this.#leaveStream(watching);
    const { result } = response;
    if (result.kind !== "watch") return;
    this.#scheduleStreamAction(watching, "read", this.#plan.readingMsMax);
    this.#state.newestRevision = Math.max(this.#state.newestRevision, result.revision);
    if (result.created) {
      watching.isMade = true;
      if (watching.next === 0) watching.next = result.revision + 1;
      return;
    }
    if (result.cancelled) {
      watching.next = Math.max(watching.next, result.compactRevision);
      watching.isMade = false;
      return this.#scheduleStreamAction(watching, "create");
    }
    if (!watching.isMade) return;
    this.#listener.onResult(watching, result);
    const newest = result.events.at(-1)?.kv.modRevision ?? result.revision;
    watching.next = Math.max(watching.next, newest + 1);
    if (!this.#prng.chance(STREAM_ACTION_PER_MILLE)) return;
    this.#scheduleStreamAction(watching, this.#prng.pick(["progress", "leave"]));
  }

  #leaveStream(watching: Watching): void {
    watching.requestId = null;
    this.#schedule(`watch ${this.#state.watchings.indexOf(watching)}`, 200);
  }

  // --- Lessees

  #stepLessee(lessee: Lessee): void {
    if (lessee.asked) return;
    const { lease } = lessee;
    if (!lease) return this.#begin(lessee);
    if (lessee.keepsLeft > 0) {
      lessee.keepsLeft -= 1;
      return this.#askFor(lessee, "keep", { kind: "leaseKeepAlive", id: lease.id });
    }
    if (this.#prng.chance(300)) {
      this.#listener.onLeaseRevoked(lease.id);
      this.#ask(this.#prng.pick(this.#ids), { kind: "leaseRevoke", id: lease.id });
    }
    this.#abandonLease(lessee);
  }

  #begin(lessee: Lessee): void {
    this.#state.leaseCount += 1;
    const id = this.#state.leaseCount.toString(16).padStart(16, "0");
    const ttl = this.#prng.pick(LEASE_TTL_CHOICES);
    lessee.lease = { id, ttl };
    lessee.keepsLeft = this.#prng.below(6);
    this.#listener.onLeaseBegun(id);
    this.#askFor(lessee, "grant", { kind: "leaseGrant", id, ttl });
  }

  #abandonLease(lessee: Lessee): void {
    lessee.lease = null;
    this.#scheduleLessee(lessee, 1_500);
  }

  #askFor(lessee: Lessee, what: "grant" | "keep", request: ClientRequest): void {
    const requestId = this.#ask(this.#prng.pick(this.#ids), request);
    lessee.asked = { requestId, what, atMs: this.#turns!.sim.nowMs };
  }

  #onLease(lessee: Lessee, response: ClientResponse): void {
    const { what, atMs } = lessee.asked!;
    const { id, ttl } = lessee.lease!;
    lessee.asked = null;
    if (isEtcdError(response)) {
      // A failed grant can still have taken effect. That lease has no lessee and must expire like any other.
      return what === "grant" ? this.#abandonLease(lessee) : this.#scheduleLessee(lessee, ttl * 500);
    }
    const { result } = response;
    if (result.kind === "leaseKeepAlive" && result.ttl === 0) {
      this.#listener.onLeaseDenied(id);
      return this.#abandonLease(lessee);
    }
    this.#listener.onLeasePromised(id, { ttl, askedAtMs: atMs });
    if (what === "grant") {
      this.#schedule(`key ${id}`, 0);
    }
    this.#scheduleLessee(lessee, ttl * 700);
  }

  #scheduleLessee(lessee: Lessee, delayMsMax: number): void {
    this.#schedule(`lease ${this.#state.lessees.indexOf(lessee)}`, delayMsMax);
  }

  // --- Shared

  #compact(): void {
    const revision = this.#state.newestRevision - this.#prng.below(REVISIONS_LEFT_MAX);
    if (revision > 1) {
      this.#ask(this.#prng.pick(this.#ids), { kind: "compact", revision, physical: false });
    }
    this.#schedule("compact", COMPACT_EVERY_MS);
  }

  #ask(member: MemberId, request: ClientRequest): number {
    return this.#turns!.request(member, request);
  }

  get #ids(): readonly MemberId[] {
    return this.#turns!.sim.ids;
  }

  #schedule(what: string, delayMsMax: number): void {
    this.#turns!.planFor("sessions", this.#prng.below(delayMsMax + 1), what);
  }
}
