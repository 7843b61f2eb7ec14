<script lang="ts">
// The picture of a lesson step in which the reader chooses moves freely. It shows the drawing, the move
// buttons under it, and the result of the latest move.
import { type LessonStep, longName } from "#core/teaching/lessons/mod.ts";
import { isMove } from "#core/teaching/lessons/course/attempt.ts";
import { isRequest } from "#core/teaching/lessons/moves/moves.ts";
import type { Scene } from "#core/teaching/lessons/scene/scene.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "../en.ts";
import type { LessonSession } from "../lesson_session.svelte.ts";
import { isCompactAt, isResultBesidePicture } from "../picture/compact.ts";
import SceneLayers from "../picture/SceneLayers.svelte";
import SceneNotes from "../picture/SceneNotes.svelte";
import { sceneLayout } from "../picture/scene_layout.ts";
import MoveButtons from "./MoveButtons.svelte";
import MoveResult from "./MoveResult.svelte";
import ToleranceRows from "./ToleranceRows.svelte";

interface Props {
  readonly lessonSession: LessonSession;
  readonly step: LessonStep;
  readonly text: LearnStrings;
}
let { lessonSession, step, text }: Props = $props();
const page = getPage();
let width = $state(0);

const { lesson, view, film } = $derived(lessonSession);
const attempt = $derived(view.attempt!);
/** The state of the members after the latest move, and what that move did. */
const { position, report } = $derived(attempt);
const isPlaying = $derived(film.shot !== null);

const latestRequest = $derived(attempt.turns.filter(isMove).findLast(({ verb }) => isRequest(verb)));
/** The client's member. The reader chooses it, and "Show me" and "Undo" move it along with the latest request. */
let through = $derived(latestRequest?.target ?? step.shows.clients?.map(longName)[0] ?? "infra1");
const choice = $derived(
  step.moves!.kinds.some(isRequest) && view.phase === "running" ? { name: through, choose } : null,
);

/** There is one client, which goes from member to member. */
const scene: Scene = $derived.by(() => {
  const whole = lessonSession.scene;
  const latest = whole.clients.slice(-1);
  const chosen = position.members.find(({ name }) => name === choice?.name);
  const hasMoved = chosen !== undefined && chosen.id !== latest[0]?.member;
  return { ...whole, clients: hasMoved ? [{ kind: "idle", member: chosen.id }] : latest };
});
const layout = $derived(sceneLayout(scene.frame, step, { width, isCompact: isCompactAt(width, page) }));
/** False while the stage still shows the cluster of the previous size. */
const hasAllMembers = $derived(scene.frame.members.length === position.members.length);

function choose(name: string): void {
  film.skip();
  through = name;
}
</script>

<div
  class={["picture", { compact: layout.isCompact }]}
  data-turns={attempt.turns.length}
  bind:clientWidth={width}>
  {#if step.shows.without || view.stepIndex > 0 || lessonSession.showsExample}<SceneNotes
      {lessonSession}
      {step}
      {text} />{/if}
  {#if width > 0 && hasAllMembers}
    <SceneLayers
      {lessonSession}
      {step}
      {scene}
      {layout}
      ballot={report?.ballot ? [report.ballot] : []}
      {choice}
      {text}>
      {#if view.phase === "running"}
        <MoveButtons
          {attempt}
          {layout}
          {through}
          text={text.moves}
          onmove={(move) => lessonSession.take(move)} />
      {/if}
    </SceneLayers>
  {/if}
  {#if lesson.sizes.length > 0}<ToleranceRows
      sizes={lesson.sizes}
      {attempt}
      {isPlaying}
      text={text.sizes} />{/if}
  {#if !isResultBesidePicture(page)}<MoveResult {lessonSession} {text} />{/if}
</div>

<style>
.picture {
  font-size: var(--t-lg);
  line-height: 22px;
}
.compact {
  font-size: var(--t-sm);
  line-height: 17px;
}
</style>
