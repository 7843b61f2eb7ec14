<script lang="ts">
// The line above a step's drawing: whether its cluster is new, and which of etcd's rules it lacks.
import type { LessonStep } from "#core/teaching/lessons/mod.ts";
import type { LearnStrings } from "../en.ts";
import type { LessonSession } from "../lesson_session.svelte.ts";

interface Props {
  readonly lessonSession: LessonSession;
  readonly step: LessonStep;
  readonly text: LearnStrings;
}
let { lessonSession, step, text }: Props = $props();
const { isNewCluster, attempt } = $derived(lessonSession.view);
</script>

<p class="hstack gap-8 no-shrink nowrap">
  {#if lessonSession.showsExample}<b class="accent-text">{text.moves.example}</b>
  {:else}
    {#if isNewCluster && !attempt?.turns.length}<b class="accent-text" data-new-cluster>
        {text.newCluster}
      </b>{/if}
    {#if step.shows.without}<b class="rule" data-rule>{text.scene.without[step.shows.without]}</b>{/if}
  {/if}
</p>

<style>
p {
  position: relative;
  z-index: 1;
  height: 1.4em;
  margin: calc(-1 * var(--s-8)) 0 var(--s-2);
  font-size: max(0.875em, var(--t-xs));
}
.rule {
  margin-left: auto;
  padding-inline: var(--s-6);
  border-radius: var(--r-sm);
  background: var(--sunken);
}
@media (max-width: 799.9px) {
  p {
    height: 14px;
    margin: -10px 0 0;
    line-height: 14px;
  }
}
</style>
