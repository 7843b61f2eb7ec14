<script lang="ts">
// The picture of a step with a cluster: a caption, the drawing, and under it the next action or the
// evidence.
import { type LessonStep, targetsOf } from "#core/teaching/lessons/mod.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import type { LearnStrings } from "../en.ts";
import GoalButton from "../GoalButton.svelte";
import type { LessonSession } from "../lesson_session.svelte.ts";
import { outcomeWords, serversCaption, stateCaption } from "./caption.ts";
import { memberCalled } from "./groups.ts";
import { isCompactAt } from "./compact.ts";
import Pointer from "./Pointer.svelte";
import { labelColumns, middleOf, type Span } from "./row_layout.ts";
import SceneLayers from "./SceneLayers.svelte";
import SceneNotes from "./SceneNotes.svelte";
import { sceneLayout } from "./scene_layout.ts";
import { accountAt } from "#web/watch/model/account_feed.ts";
import { latestBallot } from "./ballot.ts";
import BallotLines from "./BallotLines.svelte";
import { announcedOnChange } from "#web/kit/announced.ts";

interface Props {
  readonly lessonSession: LessonSession;
  readonly step: LessonStep;
  readonly text: LearnStrings;
}
let { lessonSession, step, text }: Props = $props();
const page = getPage();
const { display, player, stageLock } = getSession();

let width = $state(0);

const { scene, film } = $derived(lessonSession);
const { frame } = $derived(scene);
const { phase, goal, hasStrayed, run, startMs } = $derived(lessonSession.view);
const hidesQuorum = $derived(stageLock.overlay.hidesQuorum === true);
const layout = $derived(sceneLayout(frame, step, { width, isCompact: isCompactAt(width, page) }));
const { groups, xs } = $derived(layout);
const isPresent = $derived(!player.isPast);
const ballot = $derived(step.showsBallot ? latestBallot(accountAt(display.moment), startMs) : []);
const isBehind = $derived(
  display.frame.run?.hash !== run?.hash || display.frame.run?.eventNumber !== run?.eventNumber,
);
const isBusy = $derived(lessonSession.playing || (isPresent && !hasStrayed && isBehind));

const [fact, meaning] = $derived.by(() => {
  const isFull = isPresent && frame.members.some(({ id }) => scene.stores.get(id)?.database.hasAlarm);
  const [state, consequence] = isFull
    ? text.state.alarm
    : (step.showsServers ? serversCaption : stateCaption)(frame, text.state);
  const outcome = isBusy || !isPresent ? null : lessonSession.view.latest;
  if (outcome === null) return [state, hidesQuorum ? "" : consequence];
  const [result, detail] = outcomeWords(outcome, text.outcome, step);
  if (outcome.kind === "read" && !step.showsVersion) return [result, ""];
  return [result, detail || (state === text.state.stopped ? consequence : "")];
});
/** Where there are clients, they say the same. */
const isCaptionDrawn = $derived(
  step.shows.clients === null || (!layout.isCompact && step.shows.logs === null),
);
const labels = $derived(
  Object.entries(
    phase === "revealed" && !hasStrayed && isPresent && !isBusy ? step.texts[page.language].evidence : {},
  )
    .map(([key, label]) => ({ key, label, target: spanOf(key.split(",")) ?? { left: 8, right: width - 8 } }))
    .sort((a, b) => middleOf(a.target) - middleOf(b.target)),
);
const columns = $derived(
  labelColumns(
    labels.map(({ target }) => target),
    width,
  ),
);

/** Where these members or sites are; null if none of them is drawn. */
function spanOf(words: readonly string[]): Span | null {
  const found = words.flatMap((word) => {
    const box = layout.boxes[groups.findIndex(({ site }) => site === word)];
    if (box) return [box.left + 12, box.right - 12];
    const member = memberCalled(frame, word);
    return member ? [xs.get(member.id)!] : [];
  });
  return found.length === 0 ? null : { left: Math.min(...found), right: Math.max(...found) };
}
</script>

<div class={["picture flex-column", { compact: layout.isCompact }]} bind:clientWidth={width}>
  <SceneNotes {lessonSession} {step} {text} />
  <p
    class={isCaptionDrawn ? "caption" : "visually-hidden"}
    {@attach announcedOnChange}
    aria-busy={isBusy}
    data-caption>
    <b>{fact}</b> <span class="muted">{meaning}</span>
  </p>
  {#if width > 0}
    <SceneLayers {lessonSession} {step} {scene} {layout} ballot={isPresent ? ballot : []} {text}>
      {#if goal !== null}
        <div class="accent-text">
          <Pointer
            target={lessonSession.awaitsHint ? null : spanOf(targetsOf(goal))}
            column={{ left: 0, right: width }}>
            <GoalButton {lessonSession} {text} />
          </Pointer>
        </div>
      {/if}
      <div class="hstack align-top muted">
        {#each labels as { key, label, target }, at (key)}
          <Pointer {target} column={columns[at]!}>
            <p class="label bold ink-text balanced phrases" data-evidence={key}>{label}</p>
          </Pointer>
        {/each}
      </div>
    </SceneLayers>
    {#if ballot.length > 0 && !film.shot}<BallotLines {ballot} />{/if}
  {/if}
</div>

<style>
.picture {
  --reach: 24px;
  font-size: var(--t-lg);
  line-height: 22px;
}
.caption {
  display: flex;
  flex-wrap: wrap;
  align-content: end;
  column-gap: var(--s-8);
  min-height: var(--lh-xl);
  margin-bottom: var(--s-12);
  font-size: var(--t-xl);
  line-height: var(--lh-xl);
}
.label {
  padding: var(--s-4) var(--s-6) 0;
}
.compact {
  --reach: 16px;
  font-size: var(--t-sm);
  line-height: 17px;
}
@media (max-width: 799.9px) {
  .caption {
    align-content: center;
    min-height: 36px;
    margin: 0;
    font-size: var(--t-md);
    line-height: 18px;
  }
}
</style>
