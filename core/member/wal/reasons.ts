// Why a log on disk must not be used.

import { reasonsOf } from "../../base/reason.ts";

const ENGLISH = {
  // What is lost.
  logBreaksOff: (at: number, because: string) =>
    `At byte ${at} the log breaks off, and what follows is lost: ${because}.`,
  headLost: (index: number, because: string) =>
    `The segment's head is lost (first entry ${index}): ${because}.`,
  hardStateLost: (term: number, commit: number, because: string) =>
    `A hard state is lost (term ${term}, its vote, commit ${commit}): ${because}.`,
  markLost: (index: number, term: number, because: string) =>
    `The mark of snapshot ${index} (term ${term}) is lost: ${because}.`,
  entryLost: (index: number, term: number, because: string) =>
    `Entry ${index} of term ${term} is lost: ${because}.`,
  startLost: (index: number, because: string) => `Everything before entry ${index} is lost: ${because}.`,
  stateLost: (index: number, term: number, because: string) =>
    `The state up to entry ${index} (term ${term}) is lost: ${because}.`,
  logContradicts: (how: string) => `The log contradicts itself: ${how}.`,
  foreignHead: () => "The segment's head is well kept but is not a Flotilla log's.",
  misnamedSegment: () => "The segment does not match its file name.",
  twinSegments: () => "Two segments carry the same number.",
  snapshotWithoutLog: () => "A snapshot is here, but the log that vouches for it is gone.",
  onlyHeadLost: () => "The only segment left has no readable head: everything in it is lost.",
  // Why it is damage, and no torn write.
  noStart: () => "the log does not go back to its start and names no snapshot to go on from",
  snapshotNeeded: () =>
    "the marked snapshot is missing or damaged and the log does not go back far enough to do without",
  segmentCut: () => "the segment ends inside a write although a later segment exists",
  chainBroken: () => "it does not continue the record before it: something between them was lost or replaced",
  bodyChanged: () => "all bytes of its body are there, but not the ones that were written",
  bodyBeforeWrite: () => "its body is damaged and a later write stands behind it",
  bodyBeforeSegment: () => "its body is damaged and a later segment exists",
  headerChanged: () => "all bytes of a header are there, but not the ones that were written",
  headerBeforeWrite: () => "its header is damaged and a later write stands behind it",
  headerBeforeSegment: () => "its header is damaged and a later segment exists",
  // What to do.
  replaceMember: () =>
    "Keep these files. If the cluster has a quorum without this member, remove this member from the cluster, and add it again with an empty data directory. Otherwise this may be the last copy of the data: do not empty it, but restore a snapshot.",
};

export const WAL_REASONS = reasonsOf(ENGLISH);
export type WalPhrases = typeof ENGLISH;
