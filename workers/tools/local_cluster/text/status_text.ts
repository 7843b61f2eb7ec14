// The state of a local cluster, as `cluster run` prints it.

import { type Reason, verbatim } from "#core/base/reason.ts";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { catchingUp as lagText } from "#core/etcd/story.ts";
import { RUN } from "./sentences.ts";

type Member = LocalStatus["members"][number];

/** A line for each member, with its faults. */
export function memberLines(status: LocalStatus): Reason[] {
  return [...status.members.map((member) => memberLine(status, member, [])), ...unmanagedLines(status)];
}

/** For `run status`. As in goreman, each line begins with the process, marked with * if it runs. */
export function statusLines(status: LocalStatus): Reason[] {
  const lines = status.members.map((member) => {
    const role = member.name === status.leader ? [RUN.leader()] : [];
    const process = `${member.running ? "*" : " "}${member.process}  ${member.clientUrl.padEnd(22)}`;
    return RUN.row(process, memberLine(status, member, role));
  });
  return [...lines, ...unmanagedLines(status), ...(status.leader === null ? [RUN.withoutLeader()] : [])];
}

export function leaderLine({ leader }: LocalStatus): Reason {
  return leader === null ? RUN.withoutLeader() : RUN.leaderIs(leader);
}

export function jsonLines(status: LocalStatus): Reason[] {
  return [verbatim(JSON.stringify(status, null, 2))];
}

function memberLine(
  { cuts, delays, layout, wiped, catchingUp = [] }: LocalStatus,
  { name, site, running, paused, isLearner }: Member,
  role: readonly Reason[],
): Reason {
  const cutFrom = cuts.filter(({ from }) => from === name).map(({ to }) => to).sort();
  const facts = [
    paused ? RUN.paused() : running ? RUN.running() : RUN.stopped(),
    ...role,
    ...(isLearner ? [RUN.learner()] : []),
    ...catchingUp.filter(({ member }) => member === name).map(lagText),
    ...(wiped.includes(name) ? [RUN.wiped()] : []),
    ...(cutFrom.length > 0 ? [RUN.cutOff(cutFrom.join(" "))] : []),
    ...delays.filter(({ from }) => from === name).map(({ to, delayMs }) => RUN.delayed(delayMs, to)),
  ];
  const start = layout.sites.length > 1 ? `${name}  ${site}` : name;
  return RUN.row(start, facts.reduce((first, next) => RUN.facts(first, next)));
}

export function unmanagedLines({ unmanaged, leader }: LocalStatus): Reason[] {
  return unmanaged.map((name) => RUN.addedByHand(name, Number(name === leader)));
}
