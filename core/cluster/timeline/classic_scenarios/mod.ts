// Well-known situations of Raft, each scripted on the simulator and opened as a run.
// (https://raft.github.io/raft.pdf, thesis)

import { diskRot, halfSwitch, removedLeader, tornWrite } from "./disks.ts";
import { chained, cleanCut, lostTerms, preVote, splitVote, staleLeader, transfer } from "./elections.ts";
import { figure7, figure8, overwritten, snapshotCatchUp, staleRead } from "./logs.ts";
import type { Moment } from "./moment.ts";
import { PAPER_MOMENTS } from "./paper.ts";

export { BuildError } from "./run_builder.ts";
export { actStartsOf, type Moment, scriptedRun } from "./moment.ts";
export { type Still, STILL_CELLS_MAX, stillOf, stillOfFrame } from "./still.ts";

/** In the order of the page. */
export const MOMENTS: readonly Moment[] = [
  splitVote,
  staleLeader,
  cleanCut,
  chained,
  halfSwitch,
  preVote,
  lostTerms,
  transfer,
  overwritten,
  figure7,
  figure8,
  staleRead,
  snapshotCatchUp,
  tornWrite,
  diskRot,
  removedLeader,
  ...PAPER_MOMENTS,
];
