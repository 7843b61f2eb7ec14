// Checks off the main thread whether Raft can reach a drawn cluster state (a picture). A new picture
// terminates the worker.

import "../../browser/polyfills.ts";
import { nearestPossible } from "#core/teaching/possible/nearest.ts";
import { electable } from "#core/teaching/possible/next_election.ts";
import type { Picture } from "#core/teaching/possible/picture.ts";
import { checkPicture, type ReachabilityVerdict } from "#core/teaching/possible/verdict.ts";
import { report, serveJobs } from "../serve_jobs.ts";

export type PictureJobs = typeof JOBS;

const JOBS = {
  /**
   * Reports the verdict first. In the result, null stands for what was not found in time, or does not apply.
   */
  judge(picture: Picture, seconds: number) {
    const endsMs = performance.now() + seconds * 1_000;
    const hasTime = (): boolean => performance.now() < endsMs;
    const verdict = checkPicture(picture, hasTime);
    report<ReachabilityVerdict>(verdict);
    return {
      near: verdict.kind === "impossible" ? nearestPossible(picture, verdict.because, hasTime) : null,
      winners: verdict.kind === "possible" ? electable(picture, hasTime) : null,
    };
  },
};
serveJobs(JOBS);
