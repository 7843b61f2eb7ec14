// Records what happens in a game's cluster: client responses, elections and invariant violations. It uses the
// simulator's usual checks, but the game continues after a violation to show its effect on clients.

import { fromUtf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { LogIndex, MemberId, Term } from "#core/base/ids.ts";
import { ClusterInvariants } from "#core/cluster/verification/cluster_invariants.ts";
import { ClientHistory, type ClientOperation } from "#core/cluster/verification/history.ts";
import { findLostWrites } from "#core/cluster/verification/lost_writes.ts";
import { RealTimeOrder } from "#core/cluster/verification/real_time_order.ts";
import type { SimObserver, Simulator } from "#core/cluster/sim/simulator.ts";
import { type InvariantName, Violation } from "#core/cluster/violation.ts";
import type { ClientResponse } from "#core/member/io.ts";
import type { Seat } from "./scene.ts";

/** The cluster-wide invariants. A changed vote is not checked, because it only restates a wrong answer. */
const INVARIANTS = [
  "oneLeaderPerTerm",
  "leaderCompleteness",
  "committedNeverChanges",
  "logMatching",
] as const;

/** "assertion" means that one of a member's internal assertions failed. */
export type BrokenInvariant = typeof INVARIANTS[number] | "assertion";

export type Incident =
  | { readonly kind: "leads"; readonly seat: Seat; readonly term: Term; readonly voters: readonly Seat[] }
  | { readonly kind: "confirmed"; readonly seat: Seat; readonly write: string; readonly index: LogIndex }
  | { readonly kind: "read"; readonly seat: Seat; readonly value: string }
  | { readonly kind: "stop" | "start"; readonly seat: Seat }
  | { readonly kind: "connect"; readonly groups: readonly (readonly Seat[])[] }
  | SafetyViolation;

export type SafetyViolation =
  | { readonly kind: "broken"; readonly invariant: BrokenInvariant }
  /** The leader `seat` has committed `other`, of `term`, at the index of a confirmed write. */
  | {
    readonly kind: "lost";
    readonly seat: Seat;
    readonly write: string;
    readonly index: LogIndex;
    readonly other: string;
    readonly term: Term;
  }
  /** A read returned `value` after `write` was confirmed. */
  | { readonly kind: "stale"; readonly seat: Seat; readonly value: string; readonly write: string };

interface Confirmed {
  readonly operation: ClientOperation;
  readonly write: string;
  readonly index: LogIndex;
}

export class IncidentRecorder {
  readonly observers: readonly SimObserver[];
  readonly #seatOf: (id: MemberId) => Seat;
  readonly #history = new ClientHistory();
  readonly #order = new RealTimeOrder();
  readonly #voters = new Map<Seat, Set<Seat>>();
  readonly #confirmed: Confirmed[] = [];
  /** Requests that got their responses in the last event. */
  #answered: number[] = [];
  #incidents: Incident[] = [];
  #isBroken = false;

  constructor(seatOf: (id: MemberId) => Seat) {
    this.#seatOf = seatOf;
    const checks = new ClusterInvariants(undefined, new Set<InvariantName>(INVARIANTS));
    this.observers = [this.#recorder(), {
      onTrace: (record) => checks.onTrace(record),
      afterStep: (sim, id) => this.#check(() => checks.afterStep(sim as Simulator, id)),
      onCrash: (sim, id) => checks.onCrash(sim as Simulator, id),
      onRestart: (sim, id) => checks.onRestart(sim as Simulator, id),
    }];
  }

  /**
   * Returns the incidents since the last call.
   * @param id the member that handled the last event.
   */
  drain(sim: Simulator, id: MemberId): readonly Incident[] {
    for (const requestId of this.#answered.splice(0)) this.#noteResponse(sim, requestId);
    this.#findLoss(sim, id);
    return this.#incidents.splice(0);
  }

  #check(check: () => void): void {
    if (this.#isBroken) return;
    try {
      check();
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      this.#isBroken = true;
      this.#incidents.push({ kind: "broken", invariant: error.invariant as BrokenInvariant });
    }
  }

  #recorder(): SimObserver {
    return {
      onTrace: ({ member, event }) => {
        const seat = this.#seatOf(member);
        if (event.kind === "voteCounted" && event.granted) {
          this.#voters.get(seat)?.add(this.#seatOf(event.from));
        } else if (event.kind === "role" && event.role === "candidate") {
          this.#voters.set(seat, new Set());
        } else if (event.kind === "role" && event.role === "leader") {
          const voters = [...this.#voters.get(seat)!].sort();
          this.#incidents.push({ kind: "leads", seat, term: event.term, voters });
        }
      },
      onRequest: (requestId, member, request, atMs) => {
        this.#history.invoked({ requestId, member, request, atMs });
        this.#order.onRequest(requestId, member, request);
      },
      onResponse: (requestId, response) => {
        this.#history.returned(requestId, response, 0);
        this.#order.onResponse(requestId, response);
        this.#answered.push(requestId);
      },
    };
  }

  #noteResponse(sim: Simulator, requestId: number): void {
    const operation = this.#history.operation(requestId)!;
    const { request, member } = operation;
    const response = operation.response as ClientResponse;
    if (isEtcdError(response)) return;
    const seat = this.#seatOf(member);
    if (request.kind === "put") {
      const write = `x=${fromUtf8(request.value)}`;
      const { index } = sim.view(member)!.log.find(({ label }) => label === write)!;
      this.#confirmed.push({ operation, write, index });
      this.#incidents.push({ kind: "confirmed", seat, write, index });
    } else if (response.result.kind === "range") {
      const value = `x=${fromUtf8(response.result.kvs[0]!.value)}`;
      const write = this.#confirmed.at(-1)!.write;
      this.#incidents.push(
        this.#isInOrder() ? { kind: "read", seat, value } : { kind: "stale", seat, value, write },
      );
    }
  }

  #isInOrder(): boolean {
    try {
      this.#order.afterStep();
      return true;
    } catch (error) {
      if (error instanceof Violation) return false;
      throw error;
    }
  }

  /** An acknowledged write is lost once a leader has applied its index and the store lacks the write. */
  #findLoss(sim: Simulator, id: MemberId): void {
    const { member } = sim.member(id);
    if (!this.#isBroken || !member?.leads) return;
    const lost = this.#confirmed.find(({ operation, index }) =>
      index <= member.applied && findLostWrites([operation], member).length > 0
    );
    if (lost === undefined) return;
    const { write, index } = lost;
    const { label: other, term } = sim.view(id)!.log[index - 1]!;
    this.#incidents.push({ kind: "lost", seat: this.#seatOf(id), write, index, other, term });
  }
}
