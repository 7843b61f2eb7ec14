// Under load, nobody can follow every message, and each mark that moves costs time. The stage then draws a few.

import type { ClusterFrame, Flight } from "#core/cluster/frame/frame.ts";

/** Messages of replication that are drawn at once in a crowd. */
const MARK_COUNT_MAX = 8;
/** One write puts up to three messages on each of the leader's links. */
const CROWD_PER_PEER = 3;
const CROWD_COUNT_MIN = 16;

/** A crowd ends only when half of it has gone, so that the picture does not flip between two ways of drawing. */
export function isCrowded({ flights, members, clock }: ClusterFrame, wasCrowded: boolean): boolean {
  const limit = Math.max(CROWD_PER_PEER * (members.length - 1), CROWD_COUNT_MIN);
  const count = flights.filter((flight) => isRoutine(flight) && !flight.kind.startsWith("heartbeat")).length;
  return !clock.paused && count > (wasCrowded ? limit / 2 : limit);
}

/** @returns a function that gives the messages to draw. One that is drawn stays until it lands. */
export function fewAtOnce(): (flights: readonly Flight[], isCrowd: boolean) => readonly Flight[] {
  let drawnIds = new Set<string>();
  return (flights, isCrowd) => {
    const shown = isCrowd ? sampleOf(flights, drawnIds) : flights;
    drawnIds = new Set(shown.map(({ messageId }) => messageId));
    return shown;
  };
}

/** Free places go to the newest messages, which have most of their way ahead, and each to another link. */
function sampleOf(flights: readonly Flight[], drawnIds: ReadonlySet<string>): readonly Flight[] {
  const routine = flights.filter(isRoutine);
  const sample = routine.filter(({ messageId }) => drawnIds.has(messageId));
  for (const flight of routine.sort((a, b) => b.sentAtMs - a.sentAtMs)) {
    if (sample.length >= MARK_COUNT_MAX) break;
    if (!sample.some(({ from, to }) => from === flight.from && to === flight.to)) sample.push(flight);
  }
  return flights.filter((flight) => !isRoutine(flight) || sample.includes(flight));
}

/** Votes, snapshots, handovers and held messages are always drawn. */
function isRoutine({ kind, held }: Flight): boolean {
  return held === undefined && /^(append|heartbeat|propose|readIndex)/.test(kind);
}
