// What an etcd process learns about its peers outside Raft: from its sockets, and from their HTTP responses.

import type { MemberId } from "../../base/ids.ts";
import type { Surroundings } from "../network/empty_disk.ts";
import { type PeerLinks, peerLinks } from "../network/peer_connections.ts";
import type { MemberView } from "../../member/view/view.ts";
import type { PlannedEvent } from "./event_queue.ts";
import type { SimMember } from "./member_slot.ts";
import type { SimNetwork } from "./sim_network.ts";

/** The part of `Simulator` that these functions read. */
interface SimPeers {
  readonly ids: readonly MemberId[];
  readonly network: SimNetwork;
  readonly restartedEmpty: readonly MemberId[];
  member(id: MemberId): SimMember;
  views(): readonly MemberView[];
  planned(): readonly PlannedEvent[];
}

export function areLinked({ network }: SimPeers, a: MemberId, b: MemberId): boolean {
  return !network.isCut(a, b) && !network.isCut(b, a);
}

export function peerLinksOf(sim: SimPeers, id: MemberId): PeerLinks {
  const isUp = (one: MemberId) => sim.member(one).member !== null;
  if (!isUp(id)) return { reachable: [], cutOff: [] };
  const cuts = sim.network.cuts().map(([from, to]) => ({ from, to }));
  return peerLinks(id, { cuts, up: sim.ids.filter(isUp), down: sim.ids.filter((one) => !isUp(one)) });
}

export function surroundingsIn(sim: SimPeers): Surroundings {
  return {
    running: sim.views(),
    areLinked: (a, b) => areLinked(sim, a, b),
    restartedEmpty: sim.restartedEmpty,
  };
}

/** Whether the member has missed its own removal, and reaches a peer that answers "410 Gone". */
export function isToldOfRemoval(sim: SimPeers, id: MemberId): boolean {
  const tells = (peer: MemberId) => {
    const { state, member } = sim.member(peer);
    return state === "running" && member!.isRemoved(id) && areLinked(sim, id, peer);
  };
  if (!sim.ids.some(tells) || tells(id)) return false;
  // The commit of the removal may still be on its way, or on its way to the disk.
  return !sim.planned().some(({ event }) =>
    event.kind === "frame"
      ? event.to === id && tells(event.from)
      : event.kind === "written" && event.member === id
  );
}
