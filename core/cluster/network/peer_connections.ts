// Which peers an etcd member believes to be connected. A killed process closes its sockets, so its peers
// notice at once. A partition closes nothing, and etcd 3.5 notices it only when TCP gives up.

import type { MemberId } from "../../base/ids.ts";
import { type LinkCut, linkState } from "./links.ts";

/** On Linux, etcd 3.5.30 still counts a silent peer after 60 s, and no longer after 150 s. */
export const SILENT_CONNECTION_MS = 120_000;

/** The peers to which one member holds a connection that carries nothing, and since when. */
export type SilentPeers = Readonly<Record<MemberId, number>>;

/** One member's links at one moment. */
export interface PeerLinks {
  /** The peers that have a process, and a link that is open in both directions. */
  readonly reachable: readonly MemberId[];
  /** The peers behind a cut. If one direction is open, the end of a process is noticed through it. */
  readonly cutOff: readonly MemberId[];
}

export function peerLinks(
  self: MemberId,
  { cuts, up, down }:
    & { readonly cuts: readonly LinkCut[] }
    & Readonly<Record<"up" | "down", readonly MemberId[]>>,
): PeerLinks {
  const linkTo = (peer: MemberId) => linkState(cuts, self, peer);
  return {
    reachable: up.filter((peer) => peer !== self && linkTo(peer) === "open"),
    cutOff: [
      ...up.filter((peer) => linkTo(peer) !== "open"),
      ...down.filter((peer) => linkTo(peer) === "cut"),
    ],
  };
}

export function silentPeersAfter(
  silent: SilentPeers,
  { before, after, nowMs }: { readonly before: PeerLinks; readonly after: PeerLinks; readonly nowMs: number },
): SilentPeers {
  return Object.fromEntries(
    after.cutOff.filter((peer) =>
      (peer in silent && before.cutOff.includes(peer)) || before.reachable.includes(peer)
    )
      .map((peer) => [peer, silent[peer] ?? nowMs]),
  );
}

export function connectedPeers(
  { reachable, cutOff }: PeerLinks,
  silent: SilentPeers,
  nowMs: number,
): readonly MemberId[] {
  return [
    ...reachable,
    ...cutOff.filter((peer) => nowMs - (silent[peer] ?? -Infinity) < SILENT_CONNECTION_MS),
  ];
}
