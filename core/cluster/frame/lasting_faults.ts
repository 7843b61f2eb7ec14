// The persistent faults in one frame. The stage shows a sign for each.

import type { MemberId } from "../../base/ids.ts";
import type { OperatorAction } from "../actions/actions.ts";
import { isCut, isHealthyLink, type LinkQuality, linkState } from "../network/links.ts";
import type { ClusterFrame, HostedMember } from "./frame.ts";
import { timingOf } from "./reading.ts";

export type LastingFault =
  | { readonly kind: "slowDisk"; readonly delayMs: number }
  | { readonly kind: "fullDisk" | "tightDisk" | "damagedDisk" | "emptyDisk" }
  /** `rate` is 2 for a clock that runs at double speed. */
  | { readonly kind: "clock"; readonly rate: number }
  /** All its links are cut: in both directions, or in one. */
  | { readonly kind: "isolated" | "receivesNothing" | "sendsNothing" }
  /** Some of its links are cut: in both directions, or outbound only. */
  | { readonly kind: "cutFrom" | "cannotReach"; readonly peers: readonly MemberId[] }
  /** Applies to all its outgoing messages. */
  | { readonly kind: "network"; readonly quality: LinkQuality }
  /** The same on some of its links. */
  | { readonly kind: "links"; readonly quality: LinkQuality; readonly peers: readonly MemberId[] };

type FaultReader = (member: HostedMember, frame: ClusterFrame) => readonly LastingFault[];

/** For each action: a function that detects the resulting fault, or the reason why it has no sign. */
const SIGNS: Readonly<
  Record<
    OperatorAction["kind"],
    | FaultReader
    | "drawnOnDisc"
    | "drawnAsRole"
    | "drawnOnMessage"
    | "drawnAsSites"
    | "drawnOnButton"
    | "repair"
    | "passes"
  >
> = {
  fillDisk: ({ disk }) => disk?.full ? [{ kind: "fullDisk" }] : [],
  corruptDisk: ({ hasDamagedDisk }) => hasDamagedDisk ? [{ kind: "damagedDisk" }] : [],
  wipe: ({ wiped }) => wiped ? [{ kind: "emptyDisk" }] : [],
  tightenDisk: ({ hasTightDisk, disk }) => hasTightDisk && !disk?.full ? [{ kind: "tightDisk" }] : [],
  slowDisk: ({ disk }) => disk?.slowMs ? [{ kind: "slowDisk", delayMs: disk.slowMs }] : [],
  clock: ({ tickEveryMs }, frame) =>
    tickEveryMs === undefined ? [] : [{ kind: "clock", rate: timingOf(frame).tickMs / tickEveryMs }],
  cut: cutsOf,
  cutBoth: cutsOf,
  partition: cutsOf,
  link: troublesOf,
  slowNetwork: troublesOf,
  crash: "drawnOnDisc",
  pause: "drawnOnDisc",
  pin: "drawnOnDisc",
  force: "drawnAsRole",
  restoreSnapshot: "drawnAsRole",
  frame: "drawnOnMessage",
  move: "drawnAsSites",
  roundTrip: "drawnAsSites",
  timing: "drawnOnButton",
  restart: "repair",
  resume: "repair",
  restoreDisk: "repair",
  freeDisk: "repair",
  mend: "repair",
  mendBoth: "repair",
  heal: "repair",
  leap: "passes",
  join: "passes",
  elect: "passes",
  transfer: "passes",
  request: "passes",
};

const READERS = [...new Set(Object.values(SIGNS))].filter((sign) => typeof sign === "function");

export function lastingFaults(frame: ClusterFrame, member: HostedMember): readonly LastingFault[] {
  return READERS.flatMap((read) => read(member, frame));
}

function cutsOf({ id }: HostedMember, frame: ClusterFrame): readonly LastingFault[] {
  if (frame.cuts.length === 0) return [];
  const whole = wholeCutOf(id, frame);
  const faults: LastingFault[] = whole === null ? [] : [{ kind: whole }];
  if (whole === "isolated") return faults;
  // Skip a link that is already covered by the sign on one of its ends.
  const peers = peersOf(id, frame).map((peer) => ({
    peer,
    state: linkState(frame.cuts, id, peer),
    whole: wholeCutOf(peer, frame),
  }));
  const apart = peers.filter((one) => one.state === "cut" && one.whole !== "isolated");
  const unreached = peers.filter((one) => one.state === "cutOut" && one.whole !== "receivesNothing");
  if (apart.length > 0) faults.push({ kind: "cutFrom", peers: apart.map(({ peer }) => peer) });
  if (unreached.length > 0 && whole !== "sendsNothing") {
    faults.push({ kind: "cannotReach", peers: unreached.map(({ peer }) => peer) });
  }
  return faults;
}

function wholeCutOf(
  id: MemberId,
  frame: ClusterFrame,
): "isolated" | "receivesNothing" | "sendsNothing" | null {
  const peers = peersOf(id, frame);
  if (peers.length === 0) return null;
  const receivesNothing = peers.every((peer) => isCut(frame.cuts, peer, id));
  const sendsNothing = peers.every((peer) => isCut(frame.cuts, id, peer));
  if (receivesNothing) return sendsNothing ? "isolated" : "receivesNothing";
  return sendsNothing ? "sendsNothing" : null;
}

function troublesOf({ id }: HostedMember, frame: ClusterFrame): readonly LastingFault[] {
  const { troubles = [] } = frame;
  if (troubles.length === 0) return [];
  const peers = peersOf(id, frame);
  const byQuality = new Map<string, { quality: LinkQuality; peers: MemberId[] }>();
  for (const { from, to, delayMs, lossPerMille, duplicatePerMille } of troubles) {
    const quality = { delayMs, lossPerMille, duplicatePerMille };
    if (from !== id || !peers.includes(to) || isHealthyLink(quality)) continue;
    const key = Object.values(quality).join();
    byQuality.set(key, { quality, peers: [...byQuality.get(key)?.peers ?? [], to] });
  }
  return [...byQuality.values()].map((same) =>
    same.peers.length === peers.length && peers.length > 1
      ? { kind: "network", quality: same.quality }
      : { kind: "links", ...same }
  );
}

function peersOf(id: MemberId, { members }: ClusterFrame): readonly MemberId[] {
  return members.map((member) => member.id).filter((other) => other !== id);
}
