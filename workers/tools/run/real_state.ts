// Waits until a real cluster is in a simulated state. The winner of an election is chance, and later lines name
// members, so leadership is moved to the simulated winner: but only if both clusters held an election, and
// each winner could have won it. Any other change of leader or term is a difference.

import type { MemberId } from "#core/base/ids.ts";
import { areLinked } from "#core/cluster/facts/cluster_facts.ts";
import { ClusterError } from "../local_cluster/managed/local_cluster.ts";
import { describeObservation, nameList } from "./observation.ts";
import { ELECTION_MS, QUORUM_READ, type RealCluster, waitFor } from "./real_cluster.ts";
import type { Election } from "./simulated_elections.ts";
import type { SimulatedState } from "./simulated_state.ts";
import { StallWatch } from "./stall_watch.ts";

/** A heartbeat interval and a little delay on top of this make an election timeout. */
const STALL_MS_MAX = 0.7 * ELECTION_MS;

export function maySteer(
  election: Election | null,
  real: { readonly winner: string; readonly isNewTerm: boolean },
): boolean {
  if (election === null) return false;
  return election.isStaged || (real.isNewTerm && election.eligible.includes(real.winner));
}

export class RealState {
  readonly #cluster: RealCluster;
  /** The real term of each leader in the last state that was reached. */
  #terms = new Map<string, number>();
  readonly #stalls = new StallWatch();
  #reachedAtMs = performance.now();

  constructor(cluster: RealCluster) {
    this.#cluster = cluster;
  }

  /**
   * @param patience "once" looks without waiting or steering.
   * @returns the last real state.
   */
  async reach(state: SimulatedState, notes: string[], patience: "wait" | "once"): Promise<string> {
    const wanted = describeObservation(state), { election } = state;
    let real = "", hasSteered = false;
    await waitFor(async () => {
      const seen = await this.#cluster.observe(state), leaders = seen.leaders ?? [];
      const terms = await this.#termsOf(leaders);
      const isNewTerm = (name: string) => terms.get(name)! > (this.#terms.get(name) ?? 0);
      const isUnexpected = election === null && leaders.some(isNewTerm);
      real = describeObservation(seen) + (isUnexpected ? "\nafter a new election" : "");
      if (real === wanted && (election === null || await this.#remember(leaders))) return true;
      if (isUnexpected && patience === "wait") this.#requireNoStall();
      if (isUnexpected || patience === "once") return true;
      const from = leaders.find((name) => !state.leaders!.includes(name));
      const to = state.leaders?.find((name) => !leaders.includes(name));
      // The simulated election was in another part of the cluster, where it could not depose this leader.
      if (from && to && isNewTerm(from) && !election?.eligible.includes(to)) this.#requireNoStall();
      if (from && to && !hasSteered && maySteer(election, { winner: from, isNewTerm: isNewTerm(from) })) {
        hasSteered = await this.#steer(from, to, election!);
        if (hasSteered) {
          notes.push(`${nameList([from])} won the real election; moved leadership to ${nameList([to])}`);
        }
      }
      return false;
    });
    if (state.leaders) this.#reachedAtMs = performance.now();
    return real;
  }

  /** A wiped member's terms begin again. */
  forgetTermOf(name: string): void {
    this.#terms.delete(name);
  }

  close(): void {
    this.#stalls.close();
  }

  /** @throws ClusterError */
  #requireNoStall(): void {
    const stallMs = this.#stalls.longestMsSince(this.#reachedAtMs - 2 * ELECTION_MS);
    if (stallMs < STALL_MS_MAX) return;
    throw new ClusterError(
      `there was an unexpected election, but this machine stalled for ${
        Math.round(stallMs)
      } ms, which can cause one; ` +
        "run this again when the machine is less busy",
    );
  }

  /** etcd reports the term of its last applied entry. After a quorum read, that is the leader's own. */
  async #remember(leaders: readonly string[]): Promise<boolean> {
    const reads = await Promise.all(leaders.map((name) => this.#cluster.call(name, QUORUM_READ)));
    const terms = await this.#termsOf(leaders);
    if (reads.some(({ error }) => error) || terms.values().some(Number.isNaN)) return false;
    this.#terms = new Map(terms);
    return true;
  }

  async #termsOf(names: readonly string[]): Promise<ReadonlyMap<string, number>> {
    const termOf = async (name: string) =>
      [name, Number((await this.#cluster.status(name)).raftTerm)] as const;
    return new Map(await Promise.all(names.map(termOf)));
  }

  /** If the link between the two is cut, leadership passes through a third member. */
  async #steer(from: string, to: string, { eligible }: Election): Promise<boolean> {
    const { network } = this.#cluster.local;
    const isLinked = (a: string, b: string) => areLinked(network.links, a as MemberId, b as MemberId);
    const next = [to, ...eligible].find((one) => isLinked(from, one) && isLinked(one, to));
    return next !== undefined && !(await this.#cluster.moveLeader({ from, to: next })).error && next === to;
  }
}
