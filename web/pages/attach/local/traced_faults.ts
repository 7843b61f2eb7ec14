// The injected faults that members report in their traces. The page knows them without `cluster view`.

import type { MemberId } from "#core/base/ids.ts";
import type { ProcessStatus } from "#core/cluster/local_status.ts";
import { HEALTHY_LINK } from "#core/cluster/network/links.ts";
import type { TraceStamp } from "#core/member/view/trace_line.ts";
import type { AttachedNode } from "../connection/attached_nodes.ts";
import type { FaultStatus } from "./injected_faults.ts";

export function tracedFaults(
  nodes: readonly AttachedNode[],
  reported: readonly TraceStamp["faults"][],
): FaultStatus {
  const listed = nodes.filter(({ id }) => id !== null);
  const nameOf = (id: string) => listed.find((node) => node.id === id)?.name as MemberId | undefined;
  const named = <Link extends { readonly from: string; readonly to: string }>(link: Link) => {
    const [from, to] = [nameOf(link.from), nameOf(link.to)];
    return from && to ? [{ ...link, from, to }] : [];
  };
  const members: ProcessStatus["members"] = listed.map(({ name, isLearner, endpoint, state }) => ({
    name,
    process: name,
    site: "",
    clientUrl: endpoint ?? "",
    running: state === "answers",
    paused: false,
    isLearner,
  }));
  return {
    members,
    cuts: reported.flatMap((faults) => faults?.cuts.flatMap(named) ?? []),
    delays: reported.flatMap((faults) => faults?.delays.flatMap(named) ?? []).map((link) => ({
      ...HEALTHY_LINK,
      ...link,
    })),
    wiped: [],
    unmanaged: [],
    hasRelays: false,
    isByHand: true,
  };
}
