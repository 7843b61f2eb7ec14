// Plays the steps that lead to a picture of logs, in the playground.

import type { Picture } from "#core/teaching/possible/picture.ts";
import { storyRun } from "#core/teaching/possible/story_run.ts";
import type { Act } from "#core/teaching/possible/story.ts";
import type { Scope } from "#web/app/router.svelte.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { Session } from "#web/watch/state/session.ts";
import { paused } from "#web/watch/state/sharing/open_run.ts";
import StoryCard from "./StoryCard.svelte";

/** Cluster seconds per real second: a step takes a few seconds to watch. */
const SPEED = 1 / 20;

/** Time stops when the picture is complete. `exam` is the address of the exam that asked about it. */
export function playStory(
  session: Session,
  scope: Scope,
  story: { readonly picture: Picture; readonly acts: readonly Act[]; readonly exam: string | null },
): void {
  const { run, actEndsMs, endsMs } = storyRun(story.picture, story.acts);
  scope.go(hashOf("playground"), ({ signal }) => {
    const stage = session.stageLock.acquire(signal);
    const lane = stage.open(paused(run));
    const card = {
      component: StoryCard,
      props: { ...story, actEndsMs, onclose: () => stage.setOverlay({}) },
    };
    stage.setOverlay({
      get card() {
        return session.player.lane === lane ? card : null;
      },
    });
    session.player.setSpeed(SPEED);
    stage.playUntil(endsMs);
  });
}
