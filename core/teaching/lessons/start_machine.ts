// A machine of the bootstrap model, and a stand-in for its elections: as soon as a majority runs, the member that
// has run longest wins.

import type { ClusterId, MemberId } from "../../base/ids.ts";
import type { MemberConfig } from "../../etcd/flags/flags.ts";
import type { MemberInfo } from "../../member/io.ts";
import { majorityOf } from "../../member/raft/quorum.ts";

/** A data directory, and the process that last ran on it. */
export interface Machine {
  readonly id: MemberId;
  readonly clusterId: ClusterId;
  readonly peerUrls: readonly string[];
  members: readonly MemberInfo[];
  term: number;
  flags: MemberConfig;
  isRestart: boolean;
  runs: boolean;
  /** The last leader that it has known since its start. */
  leader: Machine | null;
  /** It has been without a majority since its start. */
  hasWaited: boolean;
}

/** The running members of this machine's cluster. */
export function runningWith({ clusterId }: Machine, all: readonly Machine[]): Machine[] {
  return all.filter((one) => one.runs && one.clusterId === clusterId);
}

export function hasQuorum(machine: Machine, all: readonly Machine[]): boolean {
  return machine.runs && runningWith(machine, all).length >= majorityOf(machine.members.length);
}

/** @param all in the order of their latest starts. */
export function holdElections(all: readonly Machine[]): void {
  const groups = Map.groupBy(all.filter(({ runs }) => runs), ({ clusterId }) => clusterId);
  for (const running of groups.values()) {
    const oldest = running[0]!;
    if (!hasQuorum(oldest, all)) {
      for (const one of running) one.hasWaited = true;
      continue;
    }
    const isLed =
      running.filter(({ leader }) => leader === oldest).length >= majorityOf(oldest.members.length);
    const term = Math.max(...running.map((one) => one.term)) + (isLed ? 0 : 1);
    // With a leader, each member publishes its name and client URLs.
    const members = oldest.members.map((member) => {
      const flags = running.find(({ id }) => id === member.id)?.flags;
      return flags ? { ...member, name: flags.name, clientUrls: flags.advertiseClientUrls } : member;
    });
    for (const one of running) Object.assign(one, { leader: oldest, term, members });
  }
}
