// Simulates the "famous moments" scenarios off the main thread, and reports each thumbnail when it is ready.

import "../../browser/polyfills.ts";
import { MOMENTS, scriptedRun, type Still, stillOf } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { report, serveJobs } from "../serve_jobs.ts";

export interface StillReport {
  readonly slug: string;
  readonly still: Still;
}

export type StillJobs = typeof JOBS;

const JOBS = {
  playAll(): void {
    for (const moment of MOMENTS) {
      report<StillReport>({ slug: moment.slug, still: stillOf(scriptedRun(moment)) });
    }
  },
};
serveJobs(JOBS);
