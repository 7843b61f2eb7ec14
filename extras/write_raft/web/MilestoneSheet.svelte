<script lang="ts">
// Lists the four milestones of the whole algorithm with their tests and results.
import { type MilestoneNumber, MILESTONES, type TestKey } from "../core/whole_algorithm/milestones/mod.ts";
import type { WholeTexts } from "../core/whole_algorithm/texts.ts";
import type { WriteStrings } from "./en.ts";
import { OWN_CLUSTER, writeHash } from "./addresses.ts";
import type { Language } from "#core/base/language.ts";

interface Props {
  readonly milestone: MilestoneNumber;
  readonly held: ReadonlySet<string>;
  /** The test that failed last. */
  readonly failed: TestKey | null;
  /** The test whose run is being prepared for the stage. */
  readonly opening: TestKey | null;
  readonly words: WholeTexts;
  readonly language: Language;
  readonly text: WriteStrings;
  onwatch(test: TestKey): void;
}
let { milestone, held, failed, opening, words, language, text, onwatch }: Props = $props();

const MARKS = { failed: "!", held: "✓", new: "" };
</script>

<div class="sheet vstack gap-16">
  {#each MILESTONES as row (row.number)}
    <section class={{ sub: row.number > milestone }} aria-labelledby="milestone-{row.number}">
      <h2 class="hstack stretch spread gap-12 text-md" id="milestone-{row.number}">
        {row.number}. {words.milestones[row.number][language].title}
        <span class="count size-sm not-bold nowrap muted">
          {text.testsOf(row.tests.filter(({ key }) => held.has(key)).length, row.tests.length)}
        </span>
      </h2>
      <ul class="plain-list mt-4">
        {#each row.tests as { key } (key)}
          {const state = $derived(failed === key ? "failed" : held.has(key) ? "held" : "new")}
          <li class="columns baseline ruled" data-test={key} data-state={state}>
            <span class="mark text-center" aria-hidden="true">
              {MARKS[state]}
            </span>
            <span class="title">
              {words.tests[key][language]}{#if state !== "new"}<span class="visually-hidden">
                  : {state === "failed" ? text.testFailed : text.testHeld}
                </span>{/if}
            </span>
            <button
              type="button"
              class="in-text size-xs"
              disabled={opening !== null}
              aria-label="{text.watchTest}: {words.tests[key][language]}"
              onclick={() => onwatch(key)}>
              {opening === key ? text.opening : text.watchTest}
            </button>
          </li>
        {/each}
      </ul>
    </section>
  {/each}
  <p><a class="btn" data-own href={writeHash(OWN_CLUSTER)}>{text.ownRun}</a></p>
</div>

<style>
.sheet {
  max-width: 760px;
}
li {
  grid-template-columns: 22px minmax(0, 1fr) auto;
  gap: 0 var(--s-8);
  padding: var(--s-6) 0;
  line-height: 20px;
}
[data-state="failed"] {
  color: var(--violation-ink);
  font-weight: var(--w-bold);
}
[data-state="failed"] .mark {
  width: 18px;
  height: 18px;
  border-radius: 50%;
  background: var(--violation);
  color: var(--page);
  font-size: var(--t-xs);
  line-height: 18px;
}
@media (pointer: coarse) {
  .in-text {
    min-height: 44px;
  }
}
</style>
