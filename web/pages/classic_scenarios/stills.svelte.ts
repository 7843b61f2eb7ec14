// Preview pictures ("stills") of the classic scenarios, made once in a worker and cached for the visit.
// Without a worker, cards have only text.

import { SvelteMap } from "svelte/reactivity";
import type { Still } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { runJob } from "#workers/jobs/job_worker.ts";
import type { StillJobs, StillReport } from "#workers/jobs/classic_scenarios/stills_worker.ts";

const startWorker = () =>
  new Worker(new URL("../../../workers/jobs/classic_scenarios/stills_worker.ts", import.meta.url), {
    type: "module",
    name: "flotilla-stills",
  });

const stills = new SvelteMap<string, Still>();
let begun = false;

/** The stills that are ready. The first call starts the worker that makes them. */
export function stillsSoFar(): SvelteMap<string, Still> {
  if (!begun) {
    begun = true;
    const onProgress = ({ slug, still }: StillReport) => void stills.set(slug, still);
    // The page works without pictures, so a failure is not reported.
    runJob<StillJobs, void, StillReport>(startWorker, (jobs) => jobs.playAll(), { onProgress }).catch(
      () => {},
    );
  }
  return stills;
}
