// Gives lesson conditions a view of a simulated cluster. Member state is computed lazily, once per event.

import type { MemberId } from "../../base/ids.ts";
import { siteOf } from "../../cluster/sites/sites.ts";
import type { MemberView } from "../../member/view/view.ts";
import type { ClusterNow, MemberNow } from "./lesson_events.ts";
import type { ScriptCluster } from "./script_cluster.ts";
import type { ViewedFacts } from "../../cluster/facts/viewed_facts.ts";
import { factsOfSim } from "../../cluster/sim/cluster_reader.ts";

/** The current state of the cluster. Read it before the run continues. */
export function clusterNow(cluster: ScriptCluster, number: number): ClusterNow {
  const { rules } = cluster.sim.plan, timing = cluster.sim.timing.timers;
  let members: readonly MemberNow[] | null = null;
  let facts: ViewedFacts | null = null;
  let views: ReadonlyMap<MemberId, MemberView | null> | null = null;
  const viewOf = (id: MemberId) => {
    views ??= new Map(cluster.sim.ids.map((id) => [id, cluster.sim.view(id)]));
    return views.get(id) ?? null;
  };
  return {
    number,
    rules: rules.preVote ? "etcd" : "textbook",
    electionMs: timing.electionTicks * timing.tickMs,
    get members() {
      members ??= cluster.members().map((id) => memberNow(cluster, id, viewOf(id)));
      return members;
    },
    get facts() {
      return facts ??= factsOfSim(cluster.sim, viewOf);
    },
    isCut: (from, to) => cluster.sim.network.isCut(from, to),
  };
}

function memberNow(cluster: ScriptCluster, id: MemberId, view: MemberView | null): MemberNow {
  const { state, info } = cluster.sim.member(id);
  const { layout } = cluster.sim.network;
  return {
    id,
    name: cluster.names.shown(id),
    state,
    ...(layout !== undefined && { site: siteOf(layout, info.name) }),
    role: view?.role ?? "follower",
    term: view?.term ?? 0,
    votedFor: view?.votedFor ?? null,
    commit: view?.commit ?? 0,
    applied: view?.applied ?? 0,
    lastIndex: view?.lastIndex ?? 0,
    durableIndex: view?.durableIndex ?? 0,
    firstIndex: view?.firstIndex ?? 1,
    revision: view?.revision ?? 0,
    voters: view?.config.voters ?? [],
    oldVoters: view?.config.votersOutgoing ?? [],
    termAt: (index) => view?.log.find((cell) => cell.index === index)?.term ?? null,
  };
}
