// Observes a simulated cluster. Only what has settled is reported: real processes cannot be caught in the
// middle of the same election, or with the same messages in flight.

import { fromUtf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import { nameAt } from "#core/cluster/identity.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import type { SimSettings } from "#core/cluster/sim/sim_settings.ts";
import { FROM_KEY_END, rangeRequest } from "#core/member/kv/requests.ts";
import { describeKeys, describeMembers, type Observation } from "./observation.ts";
import type { Election, SimulatedElections } from "./simulated_elections.ts";
import { type UncertainKeys, uncertainKeys } from "./uncertain_keys.ts";
import { areLinked, reachesQuorum } from "#core/cluster/facts/cluster_facts.ts";
import { factsOfSim } from "#core/cluster/sim/cluster_reader.ts";

export interface SimulatedState extends Observation {
  readonly uncertain: UncertainKeys;
  /** Since the last state that has `leaders`. */
  readonly election: Election | null;
}

export function electionMsOf({ timing }: SimSettings): number {
  return timing.electionTicks * timing.tickMs;
}

/** Enough for several split votes, and for every request to time out. */
export function settleMsOf(plan: SimSettings): number {
  return 15 * electionMsOf(plan);
}

export function settledState(
  sim: Simulator,
  history: readonly ClientOperation[],
  elections: SimulatedElections,
): SimulatedState {
  const uncertain = uncertainKeys(history, { withLeases: true });
  const future = new Simulator(sim.plan, [], sim.capture());
  future.runFor(settleMsOf(sim.plan));
  const [now, later] = [observe(sim, uncertain), observe(future, uncertain)];
  const ifSame = <T>(a: T, b: T) => String(a) === String(b) ? a : undefined;
  // An election is over even if the old leader has yet to step down.
  const isElected = later.leaders!.length === 1 && now.leaders!.includes(later.leaders![0]!);
  const leaders = isElected ? later.leaders : ifSame(now.leaders, later.leaders);
  return {
    leaders,
    down: ifSame(now.down, later.down),
    members: leaders && ifSame(now.members, later.members),
    keys: Object.fromEntries(Object.entries(now.keys).filter(([name, keys]) => later.keys[name] === keys)),
    uncertain,
    election: leaders ? elections.take() : null,
  };
}

function observe(sim: Simulator, uncertain: UncertainKeys): Observation {
  const views = sim.views().toSorted((a, b) => a.name.localeCompare(b.name));
  const facts = factsOfSim(sim);
  // etcd cannot turn CheckQuorum off. Where a scenario does, only leaders with a quorum count.
  const leaders = views.filter(({ id, role }) =>
    role === "leader" && (sim.plan.rules.checkQuorum || reachesQuorum(facts, id))
  );
  const slots = sim.ids.map((id) => sim.member(id));
  const up = new Set(slots.filter(({ member }) => member !== null).map(({ info }) => info.name));
  const keysAt = (id: MemberId) => {
    const read = sim.member(id).member!.read(rangeRequest({ key: FROM_KEY_END, rangeEnd: FROM_KEY_END }));
    return isEtcdError(read)
      ? read.message
      : describeKeys(read.kvs.map(({ key, value }) => [fromUtf8(key), fromUtf8(value)]), uncertain);
  };
  return {
    leaders: leaders.map(({ name }) => name),
    down: [...new Set(slots.map(({ info }) => info.name)).difference(up)].sort(),
    members: leaders[0] &&
      describeMembers(leaders[0].members.map((one) => ({ ...one, name: nameAt(one.peerUrls) }))),
    // What reached a member just before it lost its leader is a race.
    keys: Object.fromEntries(
      views.filter(({ id, leader }) =>
        leaders.some((one) => one.id === leader) && areLinked(facts, id, leader!)
      )
        .map(({ id, name }) => [name, keysAt(id)]),
    ),
  };
}
