// Checks off the main thread whether Raft can reach a drawn cluster state (a picture). A new picture
// terminates the worker.

import "../../browser/polyfills.ts";
import { nearestPossible } from "#core/teaching/possible/nearest.ts";
import { electable } from "#core/teaching/possible/next_election.ts";
import type { Picture } from "#core/teaching/possible/picture.ts";
import type { Act } from "#core/teaching/possible/story.ts";
import { checkPicture, type ReachabilityVerdict } from "#core/teaching/possible/verdict.ts";
import { report, serveJobs } from "../serve_jobs.ts";

export type PictureJobs = typeof JOBS;

/** A picture, and the steps that lead to it. */
export interface Story {
  readonly picture: Picture;
  readonly acts: readonly Act[];
}

const JOBS = {
  /**
   * Reports the verdict first. In the result, null stands for what was not found in time, or does not apply.
   */
  judge(picture: Picture, seconds: number) {
    const hasTime = within(seconds);
    const verdict = checkPicture(picture, hasTime);
    report<ReachabilityVerdict>(verdict);
    return {
      near: verdict.kind === "impossible" ? nearestPossible(picture, verdict.because, hasTime) : null,
      winners: verdict.kind === "possible" ? electable(picture, hasTime) : null,
    };
  },

  /** The story of this picture or, if it is impossible, of the nearest possible one. Null if none is found in time. */
  story(picture: Picture, seconds: number): Story | null {
    const hasTime = within(seconds);
    const verdict = checkPicture(picture, hasTime);
    if (verdict.kind === "possible") return { picture, acts: verdict.acts };
    const near = verdict.kind === "impossible" ? nearestPossible(picture, verdict.because, hasTime) : null;
    return near && { picture: near.picture, acts: near.verdict.acts };
  },
};
serveJobs(JOBS);

function within(seconds: number): () => boolean {
  const endsMs = performance.now() + seconds * 1_000;
  return () => performance.now() < endsMs;
}
