// A worker that runs seeds for `flotilla hunt`.

import { drawHuntPlan, type HuntResult } from "#core/cluster/verification/hunt.ts";
import { drawBrokenPlan, runPlan } from "#core/cluster/verification/gallery.ts";
import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import { serveJobs } from "../../jobs/serve_jobs.ts";

export type HuntJobs = typeof JOBS;

const JOBS = {
  play(seed: number, broken: BrokenRuleKey | null): HuntResult {
    const result = runPlan(broken === null ? drawHuntPlan(seed) : drawBrokenPlan(broken, seed));
    // The list of actions is long, and only useful where an invariant broke.
    return result.failure === null ? { ...result, actions: [], deeds: [] } : result;
  },
};
serveJobs(JOBS);
