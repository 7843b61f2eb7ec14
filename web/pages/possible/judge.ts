// The worker that searches for the steps to a set of logs.

/** The search's time limit. */
export const SEARCH_SECONDS = 10;

export function startJudge(): Worker {
  return new Worker(new URL("../../../workers/jobs/possible/judge_worker.ts", import.meta.url), {
    type: "module",
    name: "flotilla-judge",
  });
}
