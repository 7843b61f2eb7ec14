// The faults that were injected through `cluster start`, `cluster run` or this page. The page names them and offers their
// repair, instead of guessing at causes as it must for other clusters.

import type { MemberId } from "#core/base/ids.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { LocalCommand, LocalStatus } from "#core/cluster/local_status.ts";
import type { Advice } from "../advice/steps.ts";

export interface InjectedFault {
  readonly kind: "paused" | "stopped" | "wiped" | "isolated" | "cut" | "delayed";
  readonly names: readonly string[];
  /** The commands that end the fault. They use member names as IDs. */
  readonly repair: readonly LocalCommand[];
}

/** What `cluster start` or `cluster view` reports of the faults, or else the members' traces. */
export type FaultStatus = Pick<
  LocalStatus,
  "members" | "wiped" | "cuts" | "delays" | "isByHand" | "hasRelays" | "unmanaged"
>;

type Member = LocalStatus["members"][number];

export function injectedFaults(
  { members, wiped, cuts, delays, isByHand }: FaultStatus,
): readonly InjectedFault[] {
  const namesOf = (matches: (member: Member) => boolean) =>
    members.filter(matches).map(({ name }) => name as MemberId);
  const paused = namesOf((member) => member.paused);
  const stopped = namesOf(({ name, running, isExternal }) =>
    !isByHand && !isExternal && !running && !wiped.includes(name)
  );
  const cutCount = (name: string) => cuts.filter(({ from, to }) => from === name || to === name).length;
  const isolated = namesOf(({ name }) => cuts.length > 0 && cutCount(name) === 2 * (members.length - 1));
  const isOnlyIsolation = cuts.every(({ from, to }) => isolated.includes(from) || isolated.includes(to));
  const slow = namesOf(({ name }) => delays.some(({ from }) => from === name));
  const faults: InjectedFault[] = [
    { kind: "paused", names: paused, repair: paused.map((member) => ({ kind: "resume", member })) },
    { kind: "stopped", names: stopped, repair: stopped.map((member) => ({ kind: "restart", member })) },
    {
      kind: "wiped",
      names: wiped,
      repair: replacementOf(members.filter(({ name }) => wiped.includes(name))),
    },
    {
      kind: isOnlyIsolation ? "isolated" : "cut",
      names: isOnlyIsolation ? isolated : namesOf(({ name }) => cutCount(name) > 0),
      repair: cuts.map(({ from, to }) => ({ kind: "mend", from, to })),
    },
    {
      kind: "delayed",
      names: slow,
      repair: slow.map((member) => ({ kind: "slowNetwork", member, delayMs: 0 })),
    },
  ];
  return faults.filter(({ names }) => names.length > 0);
}

/** Removals come first, because etcd may refuse an addition while a member is down. */
function replacementOf(members: readonly Member[]): LocalCommand[] {
  return [
    ...members.map(({ name }) => ({ kind: "remove", member: name as MemberId } as const)),
    ...members.map(({ site, isLearner }) => ({ kind: "add", learner: isLearner, site } as const)),
  ];
}

/** Whether `cluster start` already knows the cause of the problem, which makes the advice unnecessary. */
export function isExplained(advice: Advice, status: FaultStatus): boolean {
  const faults = injectedFaults(status);
  if (status.isByHand) {
    return status.cuts.length > 0 && (advice.kind === "cutOff" || advice.kind === "noLeader");
  }
  switch (advice.kind) {
    // The runner's own members are silent or leaderless only during a fault, and for a moment after it.
    case "down":
    case "cutOff":
      return advice.names.every((name) => status.members.some((member) => member.name === name));
    case "noLeader":
      return faults.length > 0 || status.unmanaged.length === 0;
    case "unstarted":
      return status.hasRelays && status.unmanaged.length === 0;
    default:
      return false;
  }
}

/** Draws the cuts and delays, which name their members. */
export function withLinkFaults(frame: ClusterFrame, { cuts, delays }: FaultStatus): ClusterFrame {
  const idOf = (name: string) => frame.members.find((member) => member.name === name)?.id;
  const withIds = <Link extends { readonly from: MemberId; readonly to: MemberId }>(link: Link) => {
    const [from, to] = [idOf(link.from), idOf(link.to)];
    return from === undefined || to === undefined ? [] : [{ ...link, from, to }];
  };
  return { ...frame, cuts: cuts.flatMap(withIds), troubles: delays.flatMap(withIds) };
}
