// Schedules those that act on a simulated cluster from outside: the fault injector, the clients and the
// operator. As with a user of the page, their actions happen on whole milliseconds, after all events of that
// millisecond, one after the other. Every action is recorded, and replaying the list reproduces the run.
//
//   members:   ─●─●●──●──┃─●───●●─┃──●─●──▶      ● events of the cluster
//   outside:             ┃ turns  ┃ turns        ┃ the end of a millisecond on which a turn is planned

import { assert } from "../../base/assert.ts";
import { clonePlain } from "../../base/clone.ts";
import { Heap } from "../../base/heap.ts";
import type { MemberId } from "../../base/ids.ts";
import type { ClientRequest } from "../../member/io.ts";
import type { SimAction, TimedAction } from "../actions/actions.ts";
import type { Simulator } from "./simulator.ts";
import type { Reason } from "../../base/reason.ts";

/** The owners of turns, in the order in which they act on one millisecond. */
const OWNERS = ["faults", "workload", "sessions"] as const;
export type TurnOwner = typeof OWNERS[number];

export interface TurnTaker {
  /** Runs a planned turn; `what` is the text that was given to `planFor`. */
  onTurn(what: string): void;
}

interface PlannedTurn {
  readonly atMs: number;
  readonly owner: TurnOwner;
  readonly order: number;
  readonly what: string;
}

export interface ExternalActionsState {
  readonly planned: readonly PlannedTurn[];
  readonly nextOrder: number;
  readonly done: readonly TimedAction[];
}

export class ExternalActions {
  readonly sim: Simulator;
  readonly #planned = new Heap<PlannedTurn>(isBefore);
  readonly #takers = new Map<TurnOwner, TurnTaker>();
  #nextOrder = 0;
  #done: TimedAction[] = [];

  constructor(sim: Simulator, from?: ExternalActionsState) {
    this.sim = sim;
    if (!from) return;
    for (const turn of from.planned) this.#planned.push(turn);
    this.#nextOrder = from.nextOrder;
    this.#done = [...from.done];
  }

  capture(): ExternalActionsState {
    return clonePlain({ planned: [...this.#planned.items()], nextOrder: this.#nextOrder, done: this.#done });
  }

  /** Every action done to the cluster, in order. */
  get done(): readonly TimedAction[] {
    return this.#done;
  }

  join(owner: TurnOwner, taker: TurnTaker): void {
    this.#takers.set(owner, taker);
  }

  /** Plans a turn for `owner` after `delayMs`, at the earliest on the next millisecond. */
  planFor(owner: TurnOwner, delayMs: number, what: string): void {
    const atMs = this.sim.nowMs + Math.max(1, delayMs);
    this.#planned.push({ atMs, owner, order: this.#nextOrder++, what });
  }

  /**
   * Lets `ms` of virtual time pass, with all planned turns. The caller can then still act on the last
   * millisecond.
   */
  runFor(ms: number): void {
    assert(Number.isInteger(ms) && ms >= 0, `${ms} is no number of milliseconds`);
    const { sim } = this;
    const untilMs = sim.nowMs + ms;
    while (sim.nowMs < untilMs) {
      let nextMs = Math.min(this.#nextTurnMs, untilMs);
      while (sim.nextAtMs <= nextMs) {
        sim.step();
        // A response can make an owner plan an earlier turn.
        nextMs = Math.min(this.#nextTurnMs, nextMs);
      }
      sim.runFor(nextMs - sim.nowMs);
      while (this.#nextTurnMs === nextMs) {
        const { owner, what } = this.#planned.pop()!;
        this.#takers.get(owner)!.onTurn(what);
      }
    }
  }

  get #nextTurnMs(): number {
    return this.#planned.peek()?.atMs ?? Infinity;
  }

  /** @returns why the action would change nothing, or null when it was done. */
  act(action: SimAction): Reason | null {
    // Record the action first: it can itself break an invariant, which throws.
    this.#done.push({ atMs: this.sim.nowMs, action });
    const why = this.sim.act(action);
    // A restart that fails still changes the run.
    if (why !== null && action.kind !== "restart") this.#done.pop();
    return why;
  }

  /** Sends a request to a member. Observers get the response under the returned number. */
  request(member: MemberId, request: ClientRequest): number {
    const requestId = this.sim.nextRequestId;
    this.act({ kind: "request", member, request });
    return requestId;
  }
}

function isBefore(a: PlannedTurn, b: PlannedTurn): boolean {
  if (a.atMs !== b.atMs) return a.atMs < b.atMs;
  return a.owner === b.owner ? a.order < b.order : OWNERS.indexOf(a.owner) < OWNERS.indexOf(b.owner);
}
