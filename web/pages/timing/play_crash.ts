// Plays one crash of an experiment in Watch, from just before the crash until a new leader has won.

import { crashRun } from "#core/teaching/timing/crash_run.ts";
import type { Experiment } from "#core/teaching/timing/experiment.ts";
import type { Scope } from "#web/app/router.svelte.ts";
import type { Session } from "#web/watch/state/session.ts";
import { paused } from "#web/watch/state/sharing/open_run.ts";
import { choice } from "./choice.svelte.ts";
import PlayedBanner from "./PlayedBanner.svelte";

export default function loadCrash(
  session: Session,
  experiment: Experiment,
  crashIndex: number,
): (scope: Scope) => void {
  const { run, ...crash } = crashRun(experiment, crashIndex);
  return ({ signal }) => {
    // As on any link, what the visitor does in this run is offered again later.
    session.lastRun.start();
    const { timingOpen } = session.panels;
    const stage = session.stageLock.borrow(signal, choice.playedHash);
    if (timingOpen) stage.signal.addEventListener("abort", () => session.panels.showTiming());
    const lane = stage.open(paused(run));
    const props = { lane, number: crashIndex + 1, crash };
    stage.setOverlay({ banner: { component: PlayedBanner, props } });
    stage.playUntil(crash.endMs);
  };
}
