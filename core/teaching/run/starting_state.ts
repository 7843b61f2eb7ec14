// A recording can begin in the middle: a stored cluster has keys, and a shared moment has faults. These
// actions bring a new cluster to the same members, keys and faults, though not to the same log.

import { isEtcdError } from "../../base/etcd_error.ts";
import type { ClusterAction } from "../../cluster/actions/actions.ts";
import type { Simulator } from "../../cluster/sim/simulator.ts";
import { ONE_SITE, roundTripMs, siteOf } from "../../cluster/sites/sites.ts";
import type { ClientRequest } from "../../member/io.ts";
import { FROM_KEY_END, putRequest, rangeRequest } from "../../member/kv/requests.ts";

const KEY_COUNT_MAX = 50;

export function actionsLeadingTo(
  sim: Simulator,
): { readonly actions: readonly ClusterAction[]; readonly omittedKeyCount: number } {
  const newest = sim.views().toSorted((a, b) => b.applied - a.applied)[0];
  if (newest === undefined || newest.members.length === 0) {
    return { actions: faultsOf(sim), omittedKeyCount: 0 };
  }
  const slots = sim.ids.map((id) => sim.member(id)).sort((a, b) => a.info.name < b.info.name ? -1 : 1);
  const founder = slots.find(({ info }) => !info.isLearner)!.info.id;
  const ask = (request: ClientRequest, member = founder) => ({ kind: "request", member, request }) as const;
  const read = sim.member(newest.id).member!.read(
    rangeRequest({ key: FROM_KEY_END, rangeEnd: FROM_KEY_END, limit: KEY_COUNT_MAX }),
  );
  const puts = (isEtcdError(read) ? [] : read.kvs).map(({ key, value }) => ask(putRequest({ key, value })));
  const additions = slots.flatMap(({ info, bootstrap }): ClusterAction[] => {
    const listed = newest.members.find(({ id }) => id === info.id);
    if (listed === undefined) return [];
    const { peerUrls, isLearner } = listed;
    if (bootstrap.kind !== "join") {
      return info.isLearner && !isLearner ? [ask({ kind: "memberPromote", member: info.id })] : [];
    }
    return [ask({ kind: "memberAdd", peerUrls, isLearner, unixSeconds: 0 }), {
      kind: "join",
      info,
      members: [],
    }];
  });
  const survivor = newest.members.find(({ isLearner }) => !isLearner)!.id;
  const removals = slots.filter(({ info, bootstrap }) =>
    bootstrap.kind !== "join" && newest.removed.includes(info.id)
  )
    .map(({ info }) => ask({ kind: "memberRemove", member: info.id }, survivor));
  return {
    actions: [
      ...puts,
      ...layoutChangesOf(sim),
      ...additions,
      ...removals,
      ...faultsOf(sim).filter((fault) => !("member" in fault && newest.removed.includes(fault.member))),
    ],
    omittedKeyCount: newest.keyCount - puts.length,
  };
}

function layoutChangesOf(
  { plan: { layout: planned = ONE_SITE }, network: { layout = ONE_SITE } }: Simulator,
): readonly ClusterAction[] {
  return [
    ...layout.sites.flatMap(({ name: site, members }) =>
      members.filter((name) => siteOf(planned, name) !== site).map((name) =>
        ({ kind: "move", name, site }) as const
      )
    ),
    ...layout.roundTrips.filter(({ a, b, ms }) => roundTripMs(planned, a, b) !== ms).map((trip) =>
      ({ kind: "roundTrip", ...trip }) as const
    ),
  ];
}

function faultsOf(sim: Simulator): readonly ClusterAction[] {
  const ofMembers = sim.ids.flatMap((member): ClusterAction[] => {
    const { state, wiped } = sim.member(member), disk = sim.diskFault(member);
    const kinds = [
      state === "paused" && "pause",
      (state === "stopped" || state === "refused") && "crash",
      wiped && "wipe",
      disk?.full && "fillDisk",
    ] as const;
    return [
      ...kinds.flatMap((kind) => kind ? { kind, member } : []),
      ...(disk?.slowMs ? [{ kind: "slowDisk", member, delayMs: disk.slowMs } as const] : []),
    ];
  });
  return [
    ...(sim.timing.change ? [{ kind: "timing", settings: sim.timing.change } as const] : []),
    ...sim.network.settings().map(([from, to, settings]) => ({ kind: "link", from, to, settings }) as const),
    ...sim.network.cuts().map(([from, to]) => ({ kind: "cut", from, to }) as const),
    ...ofMembers,
  ];
}
