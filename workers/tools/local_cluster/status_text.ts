// The state of a local cluster, as `cluster run` prints it.

import type { LocalStatus } from "#core/cluster/local_status.ts";
import { catchingUpText } from "#core/etcd/catch_up.ts";

/** A line for each member, with its faults. */
export function memberLines(status: LocalStatus): string[] {
  return [...status.members.map((member) => memberLine(status, member, [])), ...unmanagedLines(status)];
}

/** For `run status`. As in goreman, each line begins with the process, marked with * if it runs. */
export function statusLines(status: LocalStatus): string[] {
  const lines = status.members.map((member) => {
    const role = member.name === status.leader ? ["leader"] : [];
    return `${member.running ? "*" : " "}${member.process}  ${member.clientUrl.padEnd(22)}  ${
      memberLine(status, member, role)
    }`;
  });
  return [...lines, ...unmanagedLines(status), ...(status.leader === null ? ["There is no leader."] : [])];
}

function memberLine(
  { cuts, delays, layout, wiped, catchingUp = [] }: LocalStatus,
  { name, site, running, paused, isLearner }: LocalStatus["members"][number],
  role: readonly string[],
): string {
  const cutFrom = cuts.filter(({ from }) => from === name).map(({ to }) => to).sort();
  const facts = [
    paused ? "paused" : running ? "running" : "stopped",
    ...role,
    ...(isLearner ? ["learner"] : []),
    ...catchingUp.filter(({ member }) => member === name).map(catchingUpText),
    ...(wiped.includes(name) ? ["wiped"] : []),
    ...(cutFrom.length > 0 ? [`cut off from ${cutFrom.join(" ")}`] : []),
    ...delays.filter(({ from }) => from === name).map(({ to, delayMs }) => `+${delayMs} ms to ${to}`),
  ];
  return [name, ...(layout.sites.length > 1 ? [site] : []), facts.join(", ")].join("  ");
}

export function unmanagedLines({ unmanaged, leader }: LocalStatus): string[] {
  return unmanaged.map((name) =>
    `${name}${
      name === leader ? ", the leader," : ""
    } was added by hand: partitions and delays do not apply to it.`
  );
}
