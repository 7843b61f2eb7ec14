// Whether the cluster has a leader that can commit and, if not, since when.

import type { MemberId, Term } from "../../base/ids.ts";
import type { KnownCluster } from "./known_cluster.ts";
import type { Ledger } from "./ledger.ts";
import type { Leaderless } from "./lines.ts";
import { reachesQuorum, workingLeaderIn } from "../facts/cluster_facts.ts";

type Ending = Exclude<Leaderless["kind"], "observed">;

export class Leadership {
  readonly #clock: Pick<Ledger, "nowMs">;
  readonly #cluster: KnownCluster;
  /** The leader of the newest term that has had one. */
  #leader: { readonly member: MemberId; readonly term: Term } | null = null;
  /** The fault or the step-down that ended its work. */
  #end: { readonly kind: Ending; readonly atMs: number } | null = null;
  /** Null for a real cluster's election that the page could not time. */
  #observedMs: number | null | undefined;

  constructor(clock: Pick<Ledger, "nowMs">, cluster: KnownCluster) {
    this.#clock = clock;
    this.#cluster = cluster;
    const { leader } = cluster;
    this.#leader = leader === null ? null : { member: leader, term: cluster.members.get(leader)!.term };
    // Its work has ended before the recording began, at an unknown time.
    if (!this.hasLeader) this.#leader = null;
  }

  get hasLeader(): boolean {
    return workingLeaderIn(this.#cluster.facts) !== null;
  }

  /** Call this after each fault, repair and change of role. */
  review(): void {
    const kind = this.#ending();
    const { nowMs } = this.#clock;
    // Of the faults of one moment, such as the crashes of a site, the leader's own says the most.
    if (kind !== null && (this.#end?.atMs ?? nowMs) === nowMs) this.#end = { kind, atMs: nowMs };
    else if (this.#end !== null && this.hasLeader) this.#end = null;
  }

  /** The page has timed a real cluster's next election. */
  observe(leaderlessMs: number | null): void {
    this.#observedMs = leaderlessMs;
  }

  /** @returns the time without a leader that this election ends; null if no known moment began it. */
  elect(member: MemberId, term: Term): Leaderless | null {
    const [former, end, observedMs] = [this.#leader, this.#end, this.#observedMs];
    const { isForced } = this.#cluster;
    // Late votes can elect a leader whose term has been overtaken.
    if (former !== null && term < former.term && !isForced) return null;
    this.#leader = { member, term };
    this.#end = null;
    this.#observedMs = undefined;
    if (observedMs !== undefined) return observedMs === null ? null : { kind: "observed", ms: observedMs };
    if (former === null || end === null || isForced) return null;
    return { kind: end.kind, member: former.member, ms: Math.round(this.#clock.nowMs - end.atMs) };
  }

  #ending(): Ending | null {
    if (this.#leader === null) return null;
    const { state, role } = this.#cluster.members.get(this.#leader.member) ?? {};
    if (state === "down" || state === "paused") return state;
    if (role !== "leader") return "stepDown";
    return reachesQuorum(this.#cluster.facts, this.#leader.member) ? null : "noQuorum";
  }
}
