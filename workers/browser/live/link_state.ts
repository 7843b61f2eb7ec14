// The links of a cluster in a tab: which members are unreachable from which, the delay of each frame, and the
// names of the channels.

import type { MemberId } from "#core/base/ids.ts";
import type { LinkCut, LinkFault } from "#core/cluster/network/links.ts";
import { type PeerLinks, peerLinks } from "#core/cluster/network/peer_connections.ts";
import type { SiteLayout } from "#core/cluster/sites/sites.ts";
import { Prng } from "#core/base/prng.ts";
import { seedFrom } from "#core/cluster/recording/live_options.ts";

/** The state of the network between members, which the page sends to every worker. */
export interface NetworkState {
  readonly cuts: readonly LinkCut[];
  readonly troubles: readonly LinkFault[];
  readonly layout?: SiteLayout;
  /** The names by which `layout` knows the members. */
  readonly names?: Readonly<Record<MemberId, string>>;
  /** Members without a worker. A connection to them is refused, as by a host without a running process. */
  readonly down: readonly MemberId[];
  /** Members with a worker. One that was added with a foreign URL is in neither list. */
  readonly up?: readonly MemberId[];
}

export function peerLinksIn({ cuts, down, up = [] }: NetworkState, self: MemberId): PeerLinks {
  return peerLinks(self, { cuts, up, down });
}

/** The fault on this direction of a link, or null. */
export function faultOf(links: NetworkState, from: MemberId, to: MemberId): LinkFault | null {
  return links.troubles.find((fault) => fault.from === from && fault.to === to) ?? null;
}

/**
 * The name of a member's inbox channel. The incarnation separates clusters that have the same ids, one after
 * the other.
 */
export function inboxName(incarnation: string, member: MemberId): string {
  return `flotilla/${incarnation}/${member}`;
}

/**
 * The generator for the delays of one direction of one link. Each direction has its own, so that links do not
 * affect each other.
 */
export function linkPrng(seed: number, from: MemberId, to: MemberId): Prng {
  return new Prng(seedFrom("link", seed, from, to));
}
