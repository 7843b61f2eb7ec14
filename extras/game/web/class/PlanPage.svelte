<script lang="ts">
// The lesson plan for a teacher, to read or to print.
import { getPage } from "#web/app/page.svelte.ts";
import { classEn } from "./en.ts";
import { classZh } from "./zh.ts";
import type { PlayStrings } from "../en.ts";
import { playHash } from "../addresses.ts";
import { LESSON, LESSON_MINUTES, OPENING_MINUTES } from "./lesson_plan.ts";

let { text }: { readonly text: PlayStrings } = $props();
const page = getPage();
const words = $derived(page.language === "zh" ? classZh : classEn);
const plan = $derived(words.plan);
/** Returns the minute at which part `at` of the lesson begins. */
const startOf = (at: number): number =>
  LESSON.slice(0, at).reduce((sum, { minutes }) => sum + minutes, OPENING_MINUTES);
</script>

<div class="page page-layout">
  <main class="page-main text-lg">
    <article class="vstack gap-12">
      <h1 class="page-title">{words.title}</h1>
      <p class="lede sub">{plan.lede}</p>
      <p><button type="button" class="btn" onclick={() => print()}>{plan.print}</button></p>
      <section>
        <h2>{plan.before}</h2>
        <ol class="marked-list vstack gap-4">
          <li><a href={playHash("first-vote")}>{plan.steps[0]}</a></li>
          <li>
            {plan.steps[1]}
            <pre class="well size-md">flotilla class --lan</pre>
            <span class="sub">{plan.rehearse}</span>
          </li>
          <li>{plan.steps[2]}</li>
        </ol>
      </section>
      <section>
        <h2><span class="size-lg">{plan.minutes(0, OPENING_MINUTES)}</span>{plan.opening.title}</h2>
        <p>{plan.opening.text}</p>
      </section>
      {#each LESSON as { round }, at (round)}
        <section data-part={round}>
          <h2>
            <span class="size-lg">{plan.minutes(startOf(at), startOf(at + 1))}</span>
            {(round === "open" ? words.open : text.rounds[round]).title}
            {#if round !== "open"}<a class="size-md not-bold" href={playHash(round)}>{plan.play}</a>{/if}
          </h2>
          <dl class="columns">
            {#each ["happens", "pause", "ask", "answer"] as const as part (part)}
              <dt class="muted text-md">{plan.labels[part]}</dt>
              <dd class={part}>{plan.parts[round][part]}</dd>
            {/each}
          </dl>
        </section>
      {/each}
      <section>
        <h2>
          <span class="size-lg">{plan.minutes(startOf(LESSON.length), LESSON_MINUTES)}</span>{plan.closing
            .title}
        </h2>
        <p>{plan.closing.text}</p>
      </section>
      <section>
        <h2>{plan.notesTitle}</h2>
        <ul class="marked-list vstack gap-4">
          {#each plan.notes as note (note)}<li>{note}</li>{/each}
        </ul>
      </section>
    </article>
  </main>
</div>

<style>
article {
  max-width: 860px;
}
.btn {
  font-size: var(--t-sm);
}
section {
  padding-top: var(--s-12);
  border-top: 1px solid var(--line);
  break-inside: avoid;
}
h2 {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--s-16);
  margin-bottom: var(--s-6);
  font-size: var(--t-xl);
  line-height: var(--lh-xl);
}
h2 span {
  min-width: 124px;
  color: var(--ink-2);
}
h2 a {
  margin-left: auto;
  line-height: var(--hit);
}
dl {
  grid-template-columns: 124px minmax(0, 1fr);
  gap: var(--s-4) var(--s-16);
}
.ask {
  font-weight: var(--w-bold);
}
pre {
  margin: var(--s-6) 0;
  font-family: var(--font-mono);
  user-select: all;
}
@media (max-width: 799.9px) {
  dl {
    grid-template-columns: minmax(0, 1fr);
    gap: 0;
  }
  dd {
    margin-bottom: var(--s-8);
  }
}
@media print {
  h2,
  .lede {
    max-width: none;
    line-height: inherit;
  }
  .btn,
  h2 a {
    display: none;
  }
  main {
    font-size: var(--t-md);
    line-height: var(--lh-sm);
  }
  dl {
    grid-template-columns: 124px minmax(0, 1fr);
  }
}
</style>
