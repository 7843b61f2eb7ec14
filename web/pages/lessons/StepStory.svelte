<script lang="ts">
// The text above a step's question: its story, then what to do, and in the end the takeaway with its
// explanation.
import { upToFirstCommand, withoutYes } from "#core/teaching/lessons/course/lesson_prose.ts";
import { evidenceForStep } from "#core/teaching/lessons/evidence/mod.ts";
import { etcdCommandOf, type LessonStep, OWN_CLUSTER, pageToVisit } from "#core/teaching/lessons/mod.ts";
import { guideAddress } from "../../addresses/lessons.ts";
import Blocks from "../../kit/prose/Blocks.svelte";
import InlineText from "../../kit/prose/InlineText.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import Lazy from "#web/kit/Lazy.svelte";
import type { LearnStrings } from "./en.ts";
import Evidence from "./Evidence.svelte";
import type { LessonSession } from "./lesson_session.svelte.ts";
import OwnCommands from "./OwnCommands.svelte";
import { announced } from "#web/kit/announced.ts";
import Spoken from "#web/kit/Spoken.svelte";

interface Props {
  readonly lessonSession: LessonSession;
  readonly step: LessonStep;
  readonly text: LearnStrings;
  /** The further explanation is unfolded. It takes the question's room. */
  readonly isUnfolded: boolean;
  /** The background stays while it is open, however the step moves on. */
  isBackgroundOpen: boolean;
}
let { lessonSession, step, text, isUnfolded, isBackgroundOpen = $bindable() }: Props = $props();
const page = getPage();
const { language } = $derived(page);
const { lesson, view } = $derived(lessonSession);
const words = $derived(step.texts[language]);
const { rigged } = $derived(lesson.texts[language]);
const guide = $derived(guideAddress(lesson, language));
/** What the last action did, or how to use a board. */
const now = $derived.by(() => {
  if (step.board?.kind === "points" || step.board?.kind === "lists") return text.tasks[step.board.kind];
  if (view.hasStrayed) return text.strayed;
  return words.meanwhile[step.goals[view.reachedCount - 1]?.id ?? ""] ?? "";
});
/** This explanation is a recipe. It shows its first command too. */
const isOwnCluster = $derived(lesson.slug === OWN_CLUSTER);
/** The answer has started this action, so the reader has not seen its button. */
const started = $derived.by(() => {
  const isFirst = view.reachedCount + Number(lessonSession.playing) === 1;
  return isFirst && step.predictions.length > 0 && !view.hasStrayed
    ? words.goals[step.goals[0]!.id]
    : undefined;
});
const needsFlotilla = $derived(
  words.before.some((one) => one.kind === "code" && one.text.includes("./flotilla")),
);
const command = $derived(view.goal && !lessonSession.awaitsHint ? etcdCommandOf(view.goal) : null);
</script>

{#snippet background()}
  {#if words.background.length > 0}
    <details bind:open={isBackgroundOpen}>
      <summary class="accent-text size-md">{text.background}</summary>
      <Blocks blocks={words.background} />
    </details>
  {/if}
{/snippet}

{#if view.phase === "revealed"}
  {#if lessonSession.returned && pageToVisit(step.goals[0]!) === "page"}
    <p class="bold ink-text mb-8" data-returned>
      {text.returned(lessonSession.returned.memberCount, lessonSession.returned.entryCount)}
    </p>
  {/if}
  {#if isOwnCluster}<OwnCommands blocks={isUnfolded ? words.after : upToFirstCommand(words.after)} {text} />
  {:else}<Blocks blocks={isUnfolded ? words.after : words.after.slice(0, 1)} />{/if}
  {#if isUnfolded}
    {#if step.board?.kind === "history"}
      <Lazy load={() => import("../../watch/parts/drawers/OwnPoints.svelte")}>
        {#snippet children(OwnPoints)}<OwnPoints key={step.board!.name} />{/snippet}
      </Lazy>
    {/if}
    {#if guide}<p class="mb-8"><a href={guide}>{text.guide}</a></p>{/if}
    {#each step.predictions.filter(({ options }) => options.length > 0) as { id, kind, options, right } (id)}
      {const asked = $derived(words.predictions[id]!)}
      <h2 class="text-md ink-text mt-16">
        <InlineText text={asked.ask} plain />
      </h2>
      <dl class="text-md mb-12">
        {#each kind === "order" ? right : options as option, at (option)}
          {const tick = $derived(right.includes(option) ? "✓" : "✕")}
          <dt class="ink-text mt-6">
            {kind === "order" ? `${at + 1}.` : tick}
            <InlineText text={asked.options[option]!} plain />
          </dt>
          <dd><InlineText text={withoutYes(asked.answers[option]!)} /></dd>
        {/each}
      </dl>
    {/each}
    {#if rigged}<p class="text-sm muted mb-4">{text.rigged(rigged)}</p>{/if}
  {/if}
  {#if isBackgroundOpen}{@render background()}{/if}
  <div class={{ "not-on-phone": !isUnfolded }}>
    <Evidence evidence={evidenceForStep(lesson.slug, step.id)} {language} />
  </div>
{:else if view.phase === "running" && (view.reachedCount > 0 || (step.predictions.length > 0 && lessonSession.canShow))}
  <p class={["ink-text", { "mb-8": now }]} data-narration>
    {#if started}<b class="action" {@attach announced}>{started}</b>{/if}
    {now}
  </p>
  <Spoken text={now} topic="comment" />
  <!-- The label keeps the story from contradicting a picture that has moved on. -->
  {#if now && words.before.length > 0}<p class="small-label">{text.premise}</p>{/if}
  <div class={{ "text-md": now }} data-premise><Blocks blocks={words.before} /></div>
  {#if command}<p class="code-line" data-command>$ {command}</p>{/if}
  {#if isBackgroundOpen}{@render background()}{/if}
{:else}
  {#if needsFlotilla}<OwnCommands blocks={words.before} {text} />{:else}<Blocks blocks={words.before} />{/if}
  {#if view.hasCluster && words.hint.length > 0}<p class="mb-8">{text.findIt}</p>{/if}
  {@render background()}
{/if}

<style>
.action {
  display: block;
}
</style>
