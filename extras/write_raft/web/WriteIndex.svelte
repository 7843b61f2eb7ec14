<script lang="ts">
// All exercises with what is done, the whole algorithm, and how teachers check files.
import type { Exercise } from "../core/verdict.ts";
import { MILESTONES } from "../core/whole_algorithm/milestones/mod.ts";
import type { WholeFiles } from "../core/whole_algorithm/texts.ts";
import type { WriteStrings } from "./en.ts";
import type { SavedCode } from "./saved_code.svelte.ts";
import { passedMilestoneTests } from "./whole_names.ts";
import { WHOLE, writeHash } from "./addresses.ts";
import Sign from "#web/kit/Sign.svelte";
import { EXERCISE_SIGNS } from "./signs.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { FLOTILLA } from "#core/base/command_name.ts";

interface Props {
  readonly exercises: readonly Exercise[];
  readonly whole: WholeFiles;
  readonly savedCode: SavedCode;
  readonly text: WriteStrings;
  /** The name in the address when there is no such exercise. */
  readonly unknown: string | null;
}
let { exercises, whole, savedCode, text, unknown }: Props = $props();
const page = getPage();
const language = $derived(page.language);
const current = $derived(exercises.find(({ key }) => savedCode.stateOf(key) !== "done") ?? null);
const held = $derived(passedMilestoneTests(savedCode.records.get(WHOLE)));
const MINUTES = 5;

function statusOf(state: string): string {
  if (state === "done") return `✓ ${text.done}`;
  return state === "begun" ? text.begun : text.minutes(MINUTES);
}
</script>

<main class="page-main">
  <header>
    <h1 class="page-title">{text.title}</h1>
    <p class="lede">{text.lede}</p>
  </header>
  {#if unknown !== null}<p class="warn" role="alert">{text.unknown(unknown)}</p>{/if}
  <div class="columns mt-20">
    <div class="lists vstack gap-24">
      <section class="section" aria-labelledby="rules">
        <h2 class="text-md" id="rules">{text.rules}</h2>
        <p class="sub">{text.rulesNote}</p>
        <ol class="plain-list mt-8">
          {#each exercises as exercise (exercise.key)}
            {const state = $derived(savedCode.stateOf(exercise.key))}
            {const here = $derived(exercise === current)}
            <li class={["catalog-row", { here }]} data-exercise={exercise.key} data-state={state}>
              <span class="n">{exercise.number}</span>
              <Sign marks={EXERCISE_SIGNS[exercise.decision]} />
              <a class="cover-link" href={writeHash(exercise.key)}>{exercise.texts[language].title}</a>
              <code class="text-code muted">{exercise.functionName}</code>
              {#if here}<span class="btn primary go size-sm nowrap" aria-hidden="true">
                  {state === "begun" ? text.goOn : text.begin}
                </span>
              {:else}<span class="time size-sm nowrap">
                  {statusOf(state)}
                </span>{/if}
            </li>
          {/each}
        </ol>
      </section>
      <section class="section" aria-labelledby="whole">
        <h2 class="text-md" id="whole">{text.whole}</h2>
        <p class="sub">{text.wholeNote}</p>
        <ol class="plain-list mt-8">
          {#each MILESTONES as { number, tests } (number)}
            {const count = $derived(tests.filter(({ key }) => held.has(key)).length)}
            <li
              class="catalog-row"
              data-milestone={number}
              data-state={count === tests.length ? "done" : "new"}>
              <span class="n">{number}</span>
              <a class="cover-link" href={writeHash(WHOLE, String(number))}>
                {whole.texts.milestones[number][language].title}
              </a>
              <span class="time size-sm nowrap">
                {count === tests.length ? `✓ ${text.done}` : text.testsOf(count, tests.length)}
              </span>
            </li>
          {/each}
        </ol>
      </section>
    </div>
    <aside class="vstack gap-24 pack-start">
      <section class="section vstack gap-8" aria-labelledby="teachers">
        <h2 class="text-md" id="teachers">{text.teachers}</h2>
        <p>{text.teachersNote}</p>
        <pre class="mono well">{FLOTILLA} write-raft check FILE…</pre>
      </section>
      <section class="section vstack gap-8">
        <p class="sub">{text.trust}</p>
        {#if savedCode.error}<p class="warn">{text.notKept(page.text.reason(savedCode.error))}</p>{:else}<p
            class="sub">
            {savedCode.mayBeCleared ? text.mayBeCleared : text.kept}
          </p>{/if}
      </section>
    </aside>
  </div>
</main>

<style>
.columns {
  grid-template-columns: minmax(0, 820px) minmax(280px, 400px);
  gap: 60px;
}
li {
  grid-template-columns: 22px minmax(0, 1fr) auto 84px;
}
[data-exercise] {
  grid-template-columns: 22px 50px minmax(0, 1fr) auto 84px;
}
[data-milestone] .time {
  grid-column: -2;
}
.here code {
  color: var(--ink-2);
}
.time,
.go {
  justify-self: end;
  color: var(--ink-3);
}
.go {
  color: var(--on-accent);
}
aside {
  line-height: 22px;
}
@media (max-width: 1099.9px) {
  .columns {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-32);
  }
}
@media (max-width: 799.9px) {
  li {
    grid-template-columns: 20px minmax(0, 1fr) auto;
    min-height: 52px;
    padding-inline: var(--s-6);
  }
  [data-exercise] {
    grid-template-columns: 14px 46px minmax(0, 1fr) auto;
    column-gap: var(--s-8);
  }
  code {
    grid-area: 2 / 3;
  }
}
</style>
