// The headline: the state of a cluster, which changes only when its situation does.

import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { sidesOf, situationOf, twoLeadersOf } from "#core/cluster/frame/situation.ts";
import type { Strings } from "#web/text/en.ts";
import { type Rich, splitAfterSentence } from "#web/text/rich.ts";
import { workingLeader } from "#core/cluster/frame/reading.ts";

interface Headline {
  readonly lines: readonly Rich[];
  readonly detail: Rich;
}

/** @param hidesQuorum a lesson is asking which side has the quorum. */
export function headlineOf(shown: ClusterFrame, text: Strings, hidesQuorum = false): Headline {
  const cluster = clusterHeadline(shown, text, hidesQuorum);
  const [harm, losses = ""] = shown.reported?.harm ?? [];
  if (harm === undefined) return cluster;
  return { lines: [[harm]], detail: [losses, ...cluster.lines.flatMap((line) => [" ", ...line])] };
}

function clusterHeadline(shown: ClusterFrame, { situation, watch }: Strings, hidesQuorum: boolean): Headline {
  const [said, detailSaid = ""] = shown.reported?.headline ?? [];
  if (said !== undefined) return { lines: [[said]], detail: [detailSaid] };
  const frame = shown.reported?.agreed ?? shown;
  const now = situationOf(frame);
  const sides = hidesQuorum ? null : sidesOf(frame);
  const leaders = hidesQuorum ? null : twoLeadersOf(frame);
  if (leaders !== null) {
    const { newer, older } = leaders;
    return {
      lines: [[watch.twoLeaders(older.name, newer.name)], [watch.onlyOne(newer.name)]],
      detail: [watch.olderLeader(leaders)],
    };
  }
  if (sides === null) {
    const [first, detail] = splitAfterSentence(situation(now));
    return { lines: [first], detail };
  }
  const { majority, others, hasLeader, needed, size } = sides;
  const leader = workingLeader(frame);
  const ledBy = leader === null ? "" : watch.ledBy(leader.name, leader.view!.term);
  return {
    lines: [[(hasLeader ? watch.carriesOn : watch.canElect)(majority)], [watch.isStuck(others)]],
    detail: now.kind === "splitVote" ? situation(now) : [ledBy + watch.oneSide(needed, size)],
  };
}
