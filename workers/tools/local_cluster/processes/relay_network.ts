// The network between local members: a relay in front of each, with the sites' round trips and injected
// faults.

import type { MemberId } from "#core/base/ids.ts";
import {
  type ClusterLinks,
  HEALTHY_LINKS,
  type LinkAction,
  linksAfter,
} from "#core/cluster/actions/link_changes.ts";
import { isCut, type LinkCut } from "#core/cluster/network/links.ts";
import { roundTripMs, type SiteLayout, siteOf } from "#core/cluster/sites/sites.ts";
import { type PeerLink, PeerRelay } from "../../local_members/peer_relay.ts";
import { processesAtPort } from "../../local_members/port_owner.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { HOST, type LocalMember } from "./members.ts";

export const NO_DELAY = { delayMsMin: 0, delayMsMax: 0, lossPerMille: 0, duplicatePerMille: 0 };

interface Node {
  /** The advertised host and port. */
  readonly address: string;
  readonly relay: PeerRelay;
  readonly pid: () => number | undefined;
}

export class RelayNetwork {
  /** When a link was last cut or mended, in milliseconds since 1970. */
  cutAtMs: number | undefined;
  links: ClusterLinks = HEALTHY_LINKS;
  /** While false, only injected delays apply. */
  hasDistances = true;
  #layout!: SiteLayout;
  readonly #roundTrips: SiteLayout["roundTrips"];
  readonly #localRoundTripsMs: ReadonlyMap<string, number>;
  readonly #nodes = new Map<MemberId, Node>();

  /** @param localRoundTripsMs inside each site. */
  constructor(layout: SiteLayout, localRoundTripsMs: ReadonlyMap<string, number> = new Map()) {
    this.#roundTrips = layout.roundTrips;
    this.layout = layout;
    this.#localRoundTripsMs = localRoundTripsMs;
  }

  get layout(): SiteLayout {
    return this.#layout;
  }

  /** A layout has no empty site. One that gets a member again has its first round trips. */
  set layout({ sites, roundTrips }: SiteLayout) {
    const isSite = (name: string) => sites.some((site) => site.name === name);
    const byPair = new Map(
      [...this.#roundTrips, ...roundTrips].map((trip) => [[trip.a, trip.b].sort().join("\n"), trip]),
    );
    this.#layout = { sites, roundTrips: [...byPair.values()].filter(({ a, b }) => isSite(a) && isSite(b)) };
  }

  /**
   * Opens the member's relay.
   * @throws ClusterError
   */
  async connect({ name, relay: ports }: LocalMember, pid: Node["pid"]): Promise<void> {
    if (ports === null) return;
    const relay = new PeerRelay({
      host: HOST,
      ...ports,
      linkTo: (peer) => this.#link(name as MemberId, peer),
      hasCuts: () => this.links.cuts.some(({ from, to }) => from === name || to === name),
      peerAtPort: async (port) => {
        const pids = await processesAtPort(port);
        return this.#nodes.values().find((node) => pids.includes(node.pid() ?? 0))?.address ?? null;
      },
    });
    this.#nodes.set(name as MemberId, { address: `${HOST}:${ports.port}`, relay, pid });
    await relay.listen().catch(() => {
      this.disconnect(name);
      throw new ClusterError(portTaken(ports.port));
    });
  }

  /** Closes the member's relay and forgets the faults on its links. */
  disconnect(name: string): void {
    this.#nodes.get(name as MemberId)?.relay.close();
    this.#nodes.delete(name as MemberId);
    const isOther = ({ from, to }: LinkCut) => from !== name && to !== name;
    this.links = { cuts: this.links.cuts.filter(isOther), troubles: this.links.troubles.filter(isOther) };
  }

  apply(action: LinkAction): void {
    const { cuts } = this.links;
    this.links = linksAfter(this.links, action, { members: [...this.#nodes.keys()], base: NO_DELAY });
    if (this.links.cuts.length !== cuts.length) this.cutAtMs = Date.now();
    // A partition that replaces another one first mends every link. Nothing may slip through in between.
    queueMicrotask(() => this.#nodes.forEach(({ relay }) => relay.refresh()));
  }

  /** Puts a new member on a neighbour's side of every fault. Otherwise it would bridge a partition. */
  copyFaults(neighbour: string, name: string): void {
    const withCopies = <Link extends LinkCut>(links: readonly Link[]) => [
      ...links,
      ...links.filter(({ from }) => from === neighbour).map((link) => ({ ...link, from: name })),
      ...links.filter(({ to }) => to === neighbour).map((link) => ({ ...link, to: name })),
    ];
    this.links = { cuts: withCopies(this.links.cuts), troubles: withCopies(this.links.troubles) };
  }

  close(): void {
    for (const { relay } of this.#nodes.values()) relay.close();
  }

  #link(own: MemberId, address: string | null): PeerLink {
    const { cuts, troubles } = this.links;
    const peer = this.#nodes.entries().find(([, node]) => node.address === address)?.[0];
    if (peer === undefined) {
      const others = [...this.#nodes.keys()].filter((other) => other !== own);
      const isIsolated = others.length > 0 && others.every((other) => isCut(cuts, other, own));
      return { isCutIn: isIsolated, isCutOut: false, delayMsIn: 0, delayMsOut: 0 };
    }
    const [here, there] = [siteOf(this.layout, own), siteOf(this.layout, peer)];
    const tripMs = here === there
      ? this.#localRoundTripsMs.get(here) ?? 0
      : roundTripMs(this.layout, here, there);
    const delayMs = (from: MemberId, to: MemberId) =>
      (this.hasDistances ? tripMs / 2 : 0) +
      (troubles.find((fault) => fault.from === from && fault.to === to)?.delayMs ?? 0);
    return {
      isCutIn: isCut(cuts, peer, own),
      isCutOut: isCut(cuts, own, peer),
      delayMsIn: delayMs(peer, own),
      delayMsOut: delayMs(own, peer),
    };
  }
}

export function portTaken(port: number): string {
  return `port ${port} is taken; stop what listens there, or choose other ports with --first-port`;
}
