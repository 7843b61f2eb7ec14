// The partitions and delays that a member applies to its own links, as `cluster run` and the member exchange them.

import type { ClusterId, MemberId, Term } from "../base/ids.ts";
import type { Lag } from "./catch_up.ts";
import { FLOTILLA } from "../base/command_name.ts";
import type { MemberInfo } from "../member/io.ts";
import { namesOf } from "./story.ts";

/** On the client port. It answers with the port of the fault listener. */
export const FAULT_PORT_PATH = "/flotilla/fault-port";
export const FAULT_HOST = "127.0.0.1";
/** On the fault listener. */
export const FAULTS_PATH = "/flotilla/faults";
export const DELAY_MS_MAX = 10_000;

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
): string[] {
  if (cuts.length + delays.length === 0) {
    return ["The injected faults are over: this member's links work again."];
  }
  const sentences = (links: readonly Link[], say: (direction: string, names: string) => string) => {
    const has = (from: MemberId, to: MemberId) => links.some((link) => link.from === from && link.to === to);
    const directionOf = ({ id }: MemberInfo) =>
      [has(self, id) && "to", has(id, self) && "from"].filter(Boolean).join(" and ");
    return [...Map.groupBy(members, directionOf)].filter(([direction]) => direction !== "")
      .map(([direction, peers]) => say(direction, namesOf(peers)));
  };
  return [
    ...sentences(
      cuts,
      (direction, names) => `Injected fault: this member drops all messages ${direction} ${names}.`,
    ),
    ...[...Map.groupBy(delays, ({ delayMs }) => delayMs)].flatMap(([ms, links]) =>
      sentences(
        links,
        (direction, names) =>
          `Injected fault: this member delays messages ${direction} ${names} by ${ms} ms.`,
      )
    ),
    "To end it, restart this member, or run this in its folder:",
    `  ${FLOTILLA} cluster run heal`,
  ];
}
