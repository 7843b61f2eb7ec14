// Why members other than the reference release can differ from the simulator.

import { REFERENCE_RELEASE } from "#core/cluster/behaviour.ts";
import { isLocalRead, isQuorumQuery } from "#core/member/clients/request_kinds.ts";
import type { SimulatedLine } from "./simulation.ts";

/** @param version etcd's; null for Flotilla's members. */
export function knownDifferences({ answered }: SimulatedLine, version: string | null): readonly string[] {
  if (version === REFERENCE_RELEASE) return [];
  const requests = answered.map(({ request }) => request), changesMembers = requests.some(isQuorumQuery);
  const isOlder = version !== null && version.localeCompare(REFERENCE_RELEASE, "en", { numeric: true }) < 0;
  return [
    version !== null && `the simulator follows etcd ${REFERENCE_RELEASE}, and this is etcd ${version}`,
    isOlder && requests.some(({ kind }) => kind === "memberAdd") &&
    "older releases add a member only while every voter is connected",
    changesMembers && version?.startsWith("3.4.") &&
    "etcd 3.4 notices a silent peer within seconds; 3.5 takes over a minute",
    changesMembers && version === null &&
    `Flotilla's leader notices a silent peer within seconds; the simulator, like etcd ${REFERENCE_RELEASE}, does not`,
    version === null && requests.some(isLocalRead) &&
    "etcd serves nothing between its start and its first leader",
  ].filter((note) => typeof note === "string");
}
