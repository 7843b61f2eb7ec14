<script lang="ts">
// One answer's column in a class discussion: how many phones chose it and, in the last step, its consequence.
import { clusterLetter } from "../../core/class/seating.ts";
import type { Consequence } from "../../core/class/topics.ts";
import type { Grade } from "../../core/question.ts";
import type { ClassStrings } from "./en.ts";
import type { PlayStrings } from "../en.ts";
import ClusterRing from "../ClusterRing.svelte";

interface Props {
  readonly answer: string;
  /** Each is null while it is not shown. */
  readonly count: number | null;
  readonly secondCount: number | null;
  readonly followed: (Consequence & { readonly grade: Grade }) | null;
  readonly text: PlayStrings;
  readonly words: ClassStrings;
}
let { answer, count, secondCount, followed, text, words }: Props = $props();
</script>

<section class="flex-column" data-count={count}>
  <h2 class="hstack">
    {count === null ? answer : words.talk.said(count, answer)}
    {#if followed?.grade === "right"}<span class="right nowrap" data-right>✓ {words.talk.right}</span>{/if}
  </h2>
  <div class={["dots hstack wrap", { many: (count ?? 0) > 40 }]} aria-hidden="true">
    {#each { length: count ?? 0 }}<i></i>{/each}
  </div>
  {#if secondCount !== null}<p data-second={secondCount}><b>{words.talk.secondTime(secondCount)}</b></p>{/if}
  {#if followed}
    {const { game, cluster, grade } = $derived(followed)}
    <div class="followed region middle">
      <svg class="fills-cell" viewBox="-142 -138 284 265" aria-hidden="true">
        <ClusterRing
          scene={game.scene()}
          discRadius={31}
          isHarmed={game.harm !== null}
          letter={cluster === null ? "" : clusterLetter(cluster)} />
      </svg>
      <div>
        <h3 class={{ harmed: game.harm !== null }}>
          {cluster === null
            ? words.talk.wouldFollow(game.harm)
            : words.talk.followed(followed.count, game.harm)}
        </h3>
        <p class="sub">
          {#if game.harm !== null}{text.story.harm(game.harm)}
          {:else if !game.isOver}{words.talk.soFar}
          {:else if grade !== "right"}{grade === "unsafe" ? words.talk.lucky : words.talk.careful}{/if}
          {#if followed.otherCount > 0}{words.talk.others(followed.otherCount)}{/if}
        </p>
      </div>
    </div>
  {/if}
</section>

<style>
section {
  gap: 0.25em;
  min-height: 0;
  padding-top: 0.4em;
  border-top: 0.1em solid var(--ink);
}
h2 {
  gap: 0.4em;
  font-size: 1.7em;
  line-height: 1.2;
}
.right {
  padding: 0.1em 0.6em;
  border-radius: 1em;
  background: var(--ink);
  color: var(--on-ink);
  font-size: 0.58em;
}
.dots {
  gap: 0.35em;
  min-height: 1em;
}
.many {
  font-size: 0.5em;
}
i {
  width: 1em;
  height: 1em;
  border-radius: 50%;
  background: var(--ink);
}
.followed {
  flex: 1;
  grid-template: minmax(0, 1fr) / 9.5em minmax(0, 1fr);
  gap: 0.8em;
}
svg {
  --disc-number: 40px;
}
h3 {
  font-size: 1.3em;
  line-height: 1.2;
}
</style>
