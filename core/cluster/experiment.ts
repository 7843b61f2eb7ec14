// The simulator for a script that reads from top to bottom, such as docs/examples/partition.ts. It has etcd's
// timers and rules, checks Raft's invariants, and lets virtual time pass until each request is answered.

import type { MemberId } from "../base/ids.ts";
import type { ClientRequest, ClientResponse } from "../member/io.ts";
import { BEHAVIOUR } from "./behaviour.ts";
import { type ClusterPlan, invalidPlanField } from "./plan.ts";
import { settingsOf } from "./sim/sim_settings.ts";
import { type SimObserver, Simulator } from "./sim/simulator.ts";
import { ClusterInvariants } from "./verification/cluster_invariants.ts";

const DEFAULT_PLAN: ClusterPlan = { size: 3, profile: "etcd", rules: "etcd", seed: 1, behaviour: BEHAVIOUR };
/** Longer than a member's own request timeout. */
const CALL_MS_MAX = 60_000;

export class Experiment extends Simulator {
  readonly #responses: ReadonlyMap<number, ClientResponse>;

  constructor(changes: Partial<ClusterPlan> = {}) {
    const plan = { ...DEFAULT_PLAN, ...changes };
    const invalidField = invalidPlanField(plan);
    if (invalidField !== null) throw new RangeError(`invalid ${invalidField}: see ClusterPlan`);
    const responses = new Map<number, ClientResponse>();
    const client: SimObserver = { onResponse: (requestId, response) => responses.set(requestId, response) };
    super(settingsOf(plan), [new ClusterInvariants(), client]);
    this.#responses = responses;
  }

  /** Sends a request, and runs until its response. Null if none comes, as from a paused member. */
  call(member: MemberId, request: ClientRequest): ClientResponse | null {
    const requestId = this.request(member, request);
    const isAnswered = this.runUntil(() => this.#responses.has(requestId), CALL_MS_MAX);
    if (!isAnswered) this.cancel(member, requestId);
    return this.#responses.get(requestId) ?? null;
  }
}
