// The state of a local cluster, as `cluster run` prints it.

import { type Reason, verbatim } from "#core/base/reason.ts";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { hostIn, isLoopback } from "#core/etcd/flags/urls.ts";
import { catchingUp as lagText } from "#core/etcd/story.ts";
import { RUN } from "./sentences.ts";

type Member = LocalStatus["members"][number];

/** A line for each member, with its faults. */
export function memberLines(status: LocalStatus): Reason[] {
  return [...status.members.map((member) => memberLine(status, member, [])), ...unmanagedLines(status)];
}

/** For `run status`. Where each member is a process, its line begins as in goreman, with * if it runs. */
export function statusLines(status: LocalStatus): Reason[] {
  const lines = status.members.map((member) => {
    const line = memberLine(status, member, member.name === status.leader ? [RUN.leader()] : []);
    const process = `${member.running ? "*" : " "}${member.process}  ${member.clientUrl.padEnd(22)}`;
    return status.hasRelays ? RUN.row(process, line) : line;
  });
  return [...lines, ...unmanagedLines(status), leaderLine(status)];
}

export function leaderLine({ leader, lacksMemberList }: LocalStatus): Reason {
  if (leader !== null) return RUN.leaderIs(leader);
  return lacksMemberList ? RUN.withoutMemberList() : RUN.withoutLeader();
}

export function jsonLines(status: LocalStatus): Reason[] {
  return [verbatim(JSON.stringify(status, null, 2))];
}

function memberLine(status: LocalStatus, member: Member, role: readonly Reason[]): Reason {
  const { cuts, delays, layout, wiped, catchingUp = [] } = status, { name, site, isLearner } = member;
  const cutFrom = cuts.filter(({ from }) => from === name).map(({ to }) => to).sort();
  const facts = [
    stateOf(status, member),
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

function stateOf({ isByHand, holdsFaults }: LocalStatus, member: Member): Reason {
  const { running, paused, clientUrl, isExternal } = member;
  if (running) return paused ? RUN.paused() : RUN.running();
  if (!isByHand && !isExternal) return RUN.stopped();
  // Only members that take faults report which peers they are connected to.
  const isOutOfSight = !holdsFaults && clientUrl !== "" && !isLoopback(hostIn(clientUrl));
  return isOutOfSight ? RUN.notOnLoopback(clientUrl) : RUN.absent();
}

export function unmanagedLines({ unmanaged, leader }: LocalStatus): Reason[] {
  return unmanaged.map((name) => RUN.addedByHand(name, Number(name === leader)));
}
