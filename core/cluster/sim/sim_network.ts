// The network between members. Each direction of each link has its own delay, loss, duplication and cut. The
// delay is drawn for each frame, so frames can overtake each other. On a link with a bandwidth, a frame first
// waits until those before it have been transmitted.

import { clonePlain } from "../../base/clone.ts";
import type { MemberId } from "../../base/ids.ts";
import {
  isHealthyLink,
  type LinkFault,
  type LinkSettings,
  qualityOf,
  withRoundTrip,
} from "../network/links.ts";
import { Prng, type PrngState } from "../../base/prng.ts";
import type { Network } from "../../member/ports.ts";
import { encodeMessage } from "../../member/wire/peer_codec.ts";
import { siteDelayMs, type SiteLayout } from "../sites/sites.ts";
import type { ClusterTiming } from "../timing.ts";
import type { EventQueue } from "./event_queue.ts";
import { SimFrame } from "./frame.ts";

/**
 * One in this many messages travels as bytes, so that each run tests how messages are encoded and decoded,
 * too.
 */
const BYTES_EVERY = 16;

export interface SimNetworkState {
  readonly prng: PrngState;
  readonly base: LinkSettings;
  readonly settings: Map<string, Partial<LinkSettings>>;
  readonly cut: Set<string>;
  /** Left out for a cluster without sites. */
  readonly layout?: SiteLayout;
  readonly counts: { sent: number; lost: number; duplicated: number; stopped: number };
  /** Left out where links have no bandwidth. */
  readonly busyUntilUs?: Map<string, number>;
}

export class SimNetwork {
  readonly #queue: EventQueue;
  readonly #prng: Prng;
  #base: LinkSettings;
  #settings = new Map<string, Partial<LinkSettings>>();
  #cut = new Set<string>();
  layout: SiteLayout | undefined;
  /** The simulator sets it, and saves it. */
  timing: Partial<ClusterTiming> | undefined;
  /** The names by which `layout` knows the members. */
  readonly names = new Map<MemberId, string>();
  /**
   * The key of each link by sender and receiver: looking one up is faster than joining two ids for each
   * frame.
   */
  readonly #keys = new Map<MemberId, Map<MemberId, string>>();
  #counts = { sent: 0, lost: 0, duplicated: 0, stopped: 0 };
  /** For each connection, the virtual microsecond at which its last frame will have been transmitted. */
  #busyUntilUs = new Map<string, number>();

  constructor(queue: EventQueue, base: LinkSettings, prng: Prng) {
    this.#queue = queue;
    this.#base = base;
    this.#prng = prng;
  }

  static restore(queue: EventQueue, state: SimNetworkState): SimNetwork {
    const network = new SimNetwork(queue, state.base, new Prng(state.prng));
    network.#settings = clonePlain(state.settings);
    network.#cut = new Set(state.cut);
    network.layout = state.layout;
    network.#counts = { ...state.counts };
    network.#busyUntilUs = new Map(state.busyUntilUs);
    return network;
  }

  capture(): SimNetworkState {
    return clonePlain({
      prng: this.#prng.state(),
      base: this.#base,
      settings: this.#settings,
      cut: this.#cut,
      ...(this.layout !== undefined && { layout: this.layout }),
      counts: this.#counts,
      ...(this.#busyUntilUs.size > 0 && { busyUntilUs: this.#busyUntilUs }),
    });
  }

  /** Frames sent, lost, duplicated and stopped by a cut, since the start. */
  get counts(): Readonly<{ sent: number; lost: number; duplicated: number; stopped: number }> {
    return this.#counts;
  }

  /** Sets the settings of every link that has none of its own. */
  setBase(base: LinkSettings): void {
    this.#base = base;
  }

  /** Changes one direction of one link. */
  setLink(from: MemberId, to: MemberId, settings: Partial<LinkSettings>): void {
    const key = this.#keyOf(from, to);
    this.#settings.set(key, { ...this.#settings.get(key), ...settings });
  }

  /** Stops frames in one direction, including those already in flight. */
  cut(from: MemberId, to: MemberId): void {
    this.#cut.add(this.#keyOf(from, to));
  }

  mend(from: MemberId, to: MemberId): void {
    this.#cut.delete(this.#keyOf(from, to));
  }

  /** Resets every link: no cuts and no settings of its own. */
  heal(): void {
    this.#cut.clear();
    this.#settings.clear();
    this.#busyUntilUs.clear();
  }

  isCut(from: MemberId, to: MemberId): boolean {
    // This runs twice for each frame, and usually no link is cut.
    return this.#cut.size > 0 && this.#cut.has(this.#keyOf(from, to));
  }

  /** The cut directions, sorted. */
  cuts(): readonly (readonly [from: MemberId, to: MemberId])[] {
    return [...this.#cut].sort().map((key) => key.split(">") as [MemberId, MemberId]);
  }

  /** Settings of every link that has none of its own. */
  get base(): LinkSettings {
    return this.#base;
  }

  /** The directions that have settings of their own, sorted. */
  settings(): readonly (readonly [from: MemberId, to: MemberId, own: Partial<LinkSettings>])[] {
    return [...this.#settings].sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, own]) => [...(key.split(">") as [MemberId, MemberId]), own]);
  }

  /** What faults add to the usual links. */
  faults(): readonly LinkFault[] {
    const usual = this.timing?.lossPerMille === undefined ? this.#base : { ...this.#base, lossPerMille: 0 };
    return this.settings().map(([from, to, own]) => ({ from, to, ...qualityOf(own, usual) }))
      .filter((fault) => !isHealthyLink(fault));
  }

  /**
   * The network as one member uses it.
   * @param onSend called with each frame, and whether a cut or a loss drops it.
   * @param sendsBytes whether all messages are encoded.
   */
  portOf(
    id: MemberId,
    { onSend, sendsBytes }: {
      readonly onSend: (to: MemberId, frame: SimFrame, isLost: boolean) => void;
      readonly sendsBytes: boolean;
    },
  ): Network {
    const send = (to: MemberId, frame: SimFrame): void => {
      const arrivesInMs = this.#send(id, to, frame);
      onSend(to, frame, arrivesInMs === null);
      if (this.#base.bytesPerSecond === undefined || frame.read().kind !== "snapshot") return;
      const ok = arrivesInMs !== null;
      this.#queue.plan(arrivesInMs ?? 0, { kind: "snapshotSent", member: id, peer: to, ok });
    };
    return {
      send: (to, bytes) => send(to, SimFrame.ofBytes(bytes)),
      ...(!sendsBytes && {
        sendMessage: (message) => {
          const isEncoded = this.#counts.sent % BYTES_EVERY === 0;
          send(
            message.to,
            isEncoded ? SimFrame.ofBytes(encodeMessage(message)) : SimFrame.ofMessage(message),
          );
        },
      }),
      setPeers: () => {},
      close: () => {},
    };
  }

  /** @returns the milliseconds until the frame arrives; null when it is lost. */
  #send(from: MemberId, to: MemberId, frame: SimFrame): number | null {
    this.#counts.sent += 1;
    if (this.isCut(from, to)) {
      this.#counts.stopped += 1;
      return null;
    }
    const link = this.linkOf(from, to);
    if (this.#prng.chance(link.lossPerMille)) {
      this.#counts.lost += 1;
      return null;
    }
    const copyCount = this.#prng.chance(link.duplicatePerMille) ? 2 : 1;
    this.#counts.duplicated += copyCount - 1;
    const { bytesPerSecond } = link;
    const transmitMs = bytesPerSecond === undefined
      ? 0
      : this.#transmit(this.#keyOf(from, to), frame, bytesPerSecond);
    let delayMs = 0;
    for (let copy = 0; copy < copyCount; copy++) {
      delayMs = transmitMs + this.#prng.between(link.delayMsMin, link.delayMsMax);
      this.#queue.plan(delayMs, { kind: "frame", from, to, frame });
    }
    return delayMs;
  }

  /** @returns the whole milliseconds until the frame's last byte has left. */
  #transmit(link: string, frame: SimFrame, bytesPerSecond: number): number {
    // As over TCP, snapshots have a connection of their own, so heartbeats do not wait for them.
    const connection = frame.read().kind === "snapshot" ? `${link} snapshots` : link;
    const nowUs = this.#queue.nowMs * 1000;
    const startUs = Math.max(nowUs, this.#busyUntilUs.get(connection) ?? 0);
    const endUs = startUs + Math.ceil((frame.bytes.length * 1_000_000) / Math.max(1, bytesPerSecond));
    this.#busyUntilUs.set(connection, endUs);
    return Math.floor((endUs - nowUs) / 1000);
  }

  /** The settings in effect, with the cluster's timing and the distance between sites. */
  linkOf(from: MemberId, to: MemberId): LinkSettings {
    const own = this.#settings.size > 0 ? this.#settings.get(this.#keyOf(from, to)) : undefined;
    const planned = own === undefined ? this.#base : { ...this.#base, ...own };
    const link = this.timing === undefined ? planned : this.#withTiming(planned, own?.lossPerMille ?? 0);
    if (this.layout === undefined) return link;
    const siteMs = siteDelayMs(this.layout, this.names.get(from) ?? "", this.names.get(to) ?? "");
    if (siteMs === null) return link;
    // The distance between the sites replaces the usual delay. What a fault has added stays.
    const delayMs = siteMs + qualityOf(planned, this.#base).delayMs;
    return { ...link, delayMsMin: delayMs, delayMsMax: delayMs };
  }

  /** The cluster's timing replaces the plan's delay and loss. What a fault has added stays. */
  #withTiming(link: LinkSettings, ownLossPerMille: number): LinkSettings {
    const { roundTripMs, lossPerMille: loss } = this.timing!;
    const usual = withRoundTrip(this.#base, roundTripMs);
    const delayMsMin = Math.max(0, usual.delayMsMin + link.delayMsMin - this.#base.delayMsMin);
    const delayMsMax = Math.max(delayMsMin, usual.delayMsMax + link.delayMsMax - this.#base.delayMsMax);
    const lossPerMille = loss === undefined
      ? link.lossPerMille
      : loss + Math.round(ownLossPerMille * (1000 - loss) / 1000);
    return { ...link, delayMsMin, delayMsMax, lossPerMille };
  }

  #keyOf(from: MemberId, to: MemberId): string {
    let keys = this.#keys.get(from);
    if (keys === undefined) this.#keys.set(from, keys = new Map());
    let key = keys.get(to);
    if (key === undefined) keys.set(to, key = `${from}>${to}`);
    return key;
  }
}
