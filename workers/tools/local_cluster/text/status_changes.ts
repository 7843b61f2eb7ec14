// Describes what has changed between two states of a local cluster, one sentence for each event.

import type { Reason } from "#core/base/reason.ts";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { toldList } from "#core/etcd/story.ts";
import { TELL } from "#core/etcd/story_sentences.ts";
import { diagnoseMajority } from "#core/teaching/local_cluster/mod.ts";
import { REPORT } from "./start_sentences.ts";

type Link = { readonly from: string; readonly to: string };

/** @param exitCause why a member has ended by itself; null if it was told to. */
export function describeChanges(
  before: LocalStatus,
  now: LocalStatus,
  exitCause: (name: string) => string | null,
): Reason[] {
  const lines: Reason[] = [];
  for (const { name, running, paused, isLearner } of now.members) {
    const was = before.members.find((member) => member.name === name);
    if (running && !was?.running) {
      lines.push(isLearner ? REPORT.startedAsLearner(name) : REPORT.started(name));
    } else if (!running && was?.running) {
      const cause = exitCause(name);
      lines.push(cause === null ? REPORT.wentDown(name) : REPORT.exited(name, cause.replace(/\.$/, "")));
    } else if (running && paused !== was?.paused) {
      lines.push(paused ? REPORT.wasPaused(name) : REPORT.resumed(name));
    }
    if (was?.isLearner && !isLearner) lines.push(REPORT.promoted(name));
    if (now.wiped.includes(name) && !before.wiped.includes(name)) lines.push(REPORT.wasWiped(name));
  }
  for (const { name } of before.members) {
    const isGone = !now.members.some((member) => member.name === name);
    if (isGone) lines.push(REPORT.leftCluster(name));
  }
  lines.push(...linkChanges(before, now));
  const lack = lackOfMajority(now);
  if (lack !== null && lack.text !== lackOfMajority(before)?.text) lines.push(lack);
  if (now.leader === before.leader) return lines;
  if (now.leader !== null) return [...lines, REPORT.becameLeader(now.leader)];
  return lack === null ? [...lines, REPORT.awaitsElection()] : lines;
}

function linkChanges(before: LocalStatus, now: LocalStatus): Reason[] {
  // A removed member takes its links with it.
  const remains = ({ from, to }: Link) =>
    [from, to].every((end) => now.members.some(({ name }) => name === end));
  const without = (links: readonly Link[], others: readonly Link[]) =>
    links.filter((link) => remains(link) && !has(others, link));
  const delayed = now.delays.filter((link) =>
    !has(before.delays.filter(({ delayMs }) => delayMs === link.delayMs), link)
  );
  return [
    ...routesOf(without(now.cuts, before.cuts)).map((route) => REPORT.routeCut(route)),
    ...routesOf(without(before.cuts, now.cuts)).map((route) => REPORT.routeHealed(route)),
    ...[...Map.groupBy(delayed, ({ delayMs }) => delayMs)].flatMap(([ms, links]) =>
      routesOf(links).map((route) => REPORT.routeDelayed(ms, route))
    ),
    ...routesOf(without(before.delays, now.delays)).map((route) => REPORT.delayOver(route)),
  ];
}

/** Groups the members that have the same other ends: "from infra1 to infra2 and infra3". */
function routesOf(links: readonly Link[]): Reason[] {
  const endsOf = (name: string) => links.filter(({ from }) => from === name).map(({ to }) => to).sort();
  const [first] = links.map(({ from }) => from).sort().sort((a, b) => endsOf(b).length - endsOf(a).length);
  if (first === undefined) return [];
  const far = endsOf(first);
  const near = [...new Set(links.map(({ from }) => from))].filter((name) =>
    endsOf(name).join() === far.join()
  ).sort();
  const isMutual = near.every((to) => far.every((from) => has(links, { from, to })));
  const rest = links.filter(({ from, to }) =>
    !near.includes(from) && !(isMutual && far.includes(from) && near.includes(to))
  );
  return [
    (isMutual ? REPORT.bothWays : REPORT.oneWay)(toldList(near, "and"), toldList(far, "and")),
    ...routesOf(rest),
  ];
}

export function lackOfMajority(status: LocalStatus): Reason | null {
  const sentences = diagnoseMajority(status);
  return sentences.length === 0 ? null : sentences.reduce((text, next) => TELL.followedBy(text, next));
}

function has(links: readonly Link[], { from, to }: Link): boolean {
  return links.some((link) => link.from === from && link.to === to);
}
