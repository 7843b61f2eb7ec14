// A row of the fault tolerance table as a recording: a second of writes, the outage, and what follows.

import { placedMembers, type Placement } from "#core/cluster/sites/placement.ts";
import { type Disc, spelledRole } from "#core/cluster/frame/reading.ts";
import { fileOf, type RunFile } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { firstVoterIn } from "../losses.ts";
import type { ToleranceRow } from "../tolerance_table.ts";
import { OutageRun, PATIENCE_TIMEOUTS, settledRun, type TriedWrite } from "./outage_run.ts";

export interface OutageRecording {
  /** One for each write, with the members as they were just before the next. */
  readonly steps: readonly { readonly discs: readonly Disc[]; readonly write: Readonly<TriedWrite> }[];
  /** The first step after the outage. */
  readonly failedAt: number;
  /** The first step from then on with an acknowledged write; null if writes stopped. */
  readonly resumedAt: number | null;
  /** With a forced restart: the survivor's site, and whether it lacked a write that had been acknowledged. */
  readonly forced: { readonly site: number; readonly lostWrites: boolean } | null;
  readonly stepMs: number;
  /** The same run for the playground, to be opened just before the outage. */
  readonly file: RunFile;
}

const STEPS_PER_TIMEOUT = 4;
const SEED = 1;
const TIMEOUTS_BEFORE_FORCING = 3;

/**
 * With `isForced`, the outage stops writes, and a surviving voter is then restarted with --force-new-cluster.
 */
export function recordOutage(
  placement: Placement,
  { outage, forcedRestart }: Pick<ToleranceRow, "outage" | "forcedRestart">,
  { leaderSite = 0, isForced = false } = {},
): OutageRecording {
  const played = new OutageRun(placement, settledRun(placement, firstVoterIn(placement, leaderSite), SEED));
  const { run, ids, writes } = played;
  const stepMs = played.electionTimeoutMs / STEPS_PER_TIMEOUT;
  const steps: OutageRecording["steps"][number][] = [];
  const step = (write = played.write(stepMs)) => {
    const discs = ids.map((id, index): Disc => {
      const view = run.sim.member(id).state === "running" ? run.sim.view(id) : null;
      const role = view === null ? "stopped" : spelledRole(view.role);
      return { role, outline: role, term: view?.term ?? steps.at(-1)!.discs[index]!.term };
    });
    steps.push({ discs, write });
  };

  while (steps.length < STEPS_PER_TIMEOUT - 1) step();
  const before = fileOf(run);
  const survivors = ids.filter((_, index) => !outage.down.includes(index));
  // Before a forced restart, the lost members' last messages do not arrive. A quorum of them still commits.
  const isolate = () =>
    run.act({ kind: "partition", groups: [survivors, ids.filter((id) => !survivors.includes(id))] });
  if (isForced && forcedRestart === "can-lose") isolate();
  // The outage comes at the worst time: just as a write is acknowledged.
  const last = played.write(1);
  while (last.latencyMs === null && run.nowMs < last.sentAtMs + stepMs) run.advanceTo(run.nowMs + 1);
  step(last);
  const failedAt = steps.length;
  const acknowledged = Math.max(...run.sim.views().map(({ revision }) => revision));
  played.fail(outage);

  let forced: OutageRecording["forced"] = null;
  if (isForced) {
    if (forcedRestart === "copy-survives") isolate();
    while (steps.length < failedAt + TIMEOUTS_BEFORE_FORCING * STEPS_PER_TIMEOUT) step();
    // etcd keeps the log only up to the commit index, and cannot force a learner.
    const voters = run.sim.views().filter(({ id }) => !placedMembers(placement)[ids.indexOf(id)]!.isLearner);
    const member = voters.toSorted((a, b) => b.commit - a.commit)[0]!.id;
    for (const other of survivors) if (other !== member) run.act({ kind: "crash", member: other });
    run.act({ kind: "force", member });
    run.advanceTo(run.nowMs + 2 * played.electionTimeoutMs);
    const lostWrites = run.sim.view(member)!.revision < acknowledged;
    forced = { site: placedMembers(placement)[ids.indexOf(member)]!.site, lostWrites };
  }

  const resumed = () => writes.findIndex(({ latencyMs }, index) => index >= failedAt && latencyMs !== null);
  while (resumed() < 0 && steps.length < failedAt + PATIENCE_TIMEOUTS * STEPS_PER_TIMEOUT) step();
  const resumedAt = resumed() < 0 ? null : resumed();
  while (resumedAt !== null && steps.length < resumedAt + 2 * STEPS_PER_TIMEOUT) step();
  return { steps, failedAt, resumedAt, forced, stepMs, file: { ...before, actions: run.actions } };
}
