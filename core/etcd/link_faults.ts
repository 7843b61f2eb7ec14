// The partitions and delays that a member applies to its own links, as `cluster run` and the member exchange them.

import type { ClusterId, MemberId, Term } from "../base/ids.ts";
import type { Lag } from "./catch_up.ts";
import { FLOTILLA } from "../base/command_name.ts";
import { type Reason, reasonsOf, verbatim } from "../base/reason.ts";
import type { MemberInfo } from "../member/io.ts";
import { toldNames } from "./story.ts";
import { TELL } from "./story_sentences.ts";

/** On the client port. It answers with the port of the fault listener. */
export const FAULT_PORT_PATH = "/flotilla/fault-port";
export const FAULT_HOST = "127.0.0.1";
/** On the fault listener. */
export const FAULTS_PATH = "/flotilla/faults";
export const DELAY_MS_MAX = 10_000;

/** Names the kind of a refusal, so that `cluster run` can phrase it in its own language. */
export const OBJECTION_HEADER = "x-flotilla-objection";

const TRACE_OFF = "without --experimental-flotilla-trace=false (also in its member/start.json)";

/** Why a member takes no faults. */
export const FAULT_OBJECTIONS = {
  faultsClosed: () =>
    "faults are off, because this member takes only clients with a certificate or a socket file",
  faultsTraceOff: () => `faults are off by this member's flags; start it ${TRACE_OFF}`,
  faultsNoGateway: () => "faults are off by this member's flags; start it with --enable-grpc-gateway",
  faultsBothOff: () =>
    `faults are off by this member's flags; start it ${TRACE_OFF} and with --enable-grpc-gateway`,
  faultsUnderAuth: () =>
    `faults cannot be injected while authentication is on; turn it off with ${FLOTILLA} ctl --user root auth disable`,
  faultsInObserver: () => "faults are off in an observer",
  faultsTooEarly: () => "faults are off until this member has caught up",
  faultsLackPort: () => `faults are off, because this member cannot listen on ${FAULT_HOST}`,
  faultsByProxy: () =>
    "faults are injected only from the member's own machine; run the command there, with no proxy",
};

export type FaultObjection = keyof typeof FAULT_OBJECTIONS;

/** Null unless the header names one. */
export function objectionNamed(header: unknown): Reason | null {
  const isKnown = typeof header === "string" && Object.hasOwn(FAULT_OBJECTIONS, header);
  return isKnown ? reasonsOf(FAULT_OBJECTIONS)[header as FaultObjection]() : null;
}

/** One direction. The member is at one of its ends. */
export interface Link {
  readonly from: MemberId;
  readonly to: MemberId;
}

export interface Faults {
  readonly cuts: readonly Link[];
  readonly delays: readonly (Link & { readonly delayMs: number })[];
}

export const NO_FAULTS: Faults = { cuts: [], delays: [] };

/** The response to a GET, and to a POST that replaces the faults. */
export interface FaultReport extends Faults {
  readonly id: MemberId;
  readonly clusterId: ClusterId;
  readonly leader: MemberId | null;
  readonly term: Term;
  readonly members: readonly MemberInfo[];
  /** The peers to which it has a connection. */
  readonly connected: readonly MemberId[];
  /** Only in response to `LAGGING_QUERY`. */
  readonly lagging?: readonly Lag<MemberId>[];
}

/** Also asks which members are catching up, which may take a few seconds. */
export const LAGGING_QUERY = "?lagging";

/** Null unless every link joins this member to one of its peers. */
export function readFaults(json: unknown, self: MemberId, peers: readonly MemberId[]): Faults | null {
  const { cuts, delays } = Object(json);
  const isOwn = (link: unknown) => {
    const { from, to } = Object(link);
    return from === self ? peers.includes(to) : to === self && peers.includes(from);
  };
  const areOwn = (links: unknown) =>
    Array.isArray(links) && links.length <= 2 * peers.length && links.every(isOwn);
  if (!areOwn(cuts) || !areOwn(delays)) return null;
  const faults: Faults = { cuts, delays };
  if (
    !faults.delays.every(({ delayMs }) => Number.isInteger(delayMs) && delayMs > 0 && delayMs <= DELAY_MS_MAX)
  ) {
    return null;
  }
  return {
    cuts: faults.cuts.map(({ from, to }) => ({ from, to })),
    delays: faults.delays.map(({ from, to, delayMs }) => ({ from, to, delayMs })),
  };
}

/** For the member's terminal. A line that starts with two spaces is a command. */
export function faultLines(
  { cuts, delays }: Faults,
  self: MemberId,
  members: readonly MemberInfo[],
): Reason[] {
  if (cuts.length + delays.length === 0) return [TELL.faultsOver()];
  const peersOn = (links: readonly Link[]): Reason[] => {
    const has = (from: MemberId, to: MemberId) => links.some((link) => link.from === from && link.to === to);
    const directionOf = ({ id }: MemberInfo) => {
      if (!has(self, id)) return has(id, self) ? TELL.fromPeers : null;
      return has(id, self) ? TELL.toAndFromPeers : TELL.toPeers;
    };
    return [...Map.groupBy(members, directionOf)].flatMap(([direction, peers]) =>
      direction?.(toldNames(peers)) ?? []
    );
  };
  return [
    ...peersOn(cuts).map((peers) => TELL.drops(peers)),
    ...[...Map.groupBy(delays, ({ delayMs }) => delayMs)].flatMap(([ms, links]) =>
      peersOn(links).map((peers) => TELL.delays(peers, ms))
    ),
    TELL.endFault(),
    verbatim(`  ${FLOTILLA} cluster run heal`),
  ];
}
