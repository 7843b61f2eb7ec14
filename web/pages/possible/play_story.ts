// `#/run?logs=…` plays the steps that lead to these logs, or to the nearest logs that are possible.

import { pictureText } from "#core/teaching/possible/picture.ts";
import { storyRun } from "#core/teaching/possible/story_run.ts";
import { valuesIn } from "#web/addresses/address_form.ts";
import { examHash } from "#web/addresses/exam.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { Session } from "#web/watch/state/session.ts";
import { paused } from "#web/watch/state/sharing/open_run.ts";
import type { StageHandle } from "#web/watch/state/stage_lock.svelte.ts";
import { runJob } from "#workers/jobs/job_worker.ts";
import type { PictureJobs, Story } from "#workers/jobs/possible/judge_worker.ts";
import { POSSIBLE_PARSERS } from "./address_form.ts";
import { SEARCH_SECONDS, startJudge } from "./judge.ts";
import StoryCard from "./StoryCard.svelte";

/** Cluster seconds per real second: a step takes a few seconds to watch. */
const SPEED = 1 / 20;

/**
 * Resolves with the function that plays the steps until the logs are complete. Null if the logs cannot be read,
 * or no steps are found.
 */
export default async function loadStory(
  query: URLSearchParams,
  { player }: Session,
): Promise<((stage: StageHandle) => void) | null> {
  const { logs: asked, exam: seed = null } = valuesIn(query, POSSIBLE_PARSERS);
  if (asked === undefined) return null;
  const story = await runJob<PictureJobs, Story | null>(
    startJudge,
    (jobs) => jobs.story(asked, SEARCH_SECONDS),
  );
  if (story === null) return null;
  const { run, actEndsMs, endsMs } = storyRun(story.picture, story.acts);
  // An exam shows its possible logs here, and its impossible ones on their own page first.
  const exam = pictureText(story.picture) === pictureText(asked) ? seed : null;
  const backHash = exam === null ? hashOf("possible", query) : examHash(exam);
  return (stage) => {
    const lane = stage.open(paused(run));
    const card = {
      component: StoryCard,
      props: {
        ...story,
        actEndsMs,
        backHash,
        isFromExam: exam !== null,
        onclose: () => stage.setOverlay({}),
      },
    };
    stage.setOverlay({
      get card() {
        return player.lane === lane ? card : null;
      },
    });
    player.setSpeed(SPEED);
    stage.playUntil(endsMs);
  };
}
