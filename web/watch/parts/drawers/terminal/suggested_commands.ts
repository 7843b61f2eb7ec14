// Commands that are worth running at the moment, each with its reason. The terminal's suggestions change with
// the cluster.

import type { SuggestionReason } from "../panels_en.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { connectivity, isUp, memberByName, workingLeader } from "#core/cluster/frame/reading.ts";

export interface CommandSuggestion {
  readonly command: string;
  readonly why: SuggestionReason;
}

/** @param at the member that receives the request. */
export function suggestedCommands(frame: ClusterFrame, at: string): readonly CommandSuggestion[] {
  const asked = memberByName(frame, at);
  const leader = workingLeader(frame);
  const { quorumGroup } = connectivity(frame);
  const isRunning = asked !== undefined && isUp(asked);
  const inQuorum = isRunning &&
    (quorumGroup?.indexes.some((index) => frame.members[index]!.id === asked.id) ?? false);
  const other = frame.members.find((member) => member.id !== leader?.id && isUp(member));
  const stopped = frame.members.findIndex(({ state }) => state === "stopped");
  const tries: (CommandSuggestion | null)[] = [
    stopped < 0 ? null : { command: `goreman run start etcd${stopped + 1}`, why: "back" },
    { command: "etcdctl endpoint status --cluster -w table", why: "whoLeads" },
    { command: "etcdctl get x", why: inQuorum ? "reads" : isRunning ? "failsHere" : "isDown" },
    inQuorum || !isRunning ? null : { command: "etcdctl get x --consistency=s", why: "ownCopy" },
    { command: "etcdctl watch x --rev=1", why: "history" },
    leader === null || other === undefined || asked?.id !== leader.id
      ? null
      : { command: `etcdctl move-leader ${other.id}`, why: "handOver" },
    { command: "etcdctl endpoint health --cluster", why: "health" },
  ];
  return tries.filter((one): one is CommandSuggestion => one !== null).slice(0, 5);
}
