<script lang="ts">
// Checks the table's formulas on simulated members, and offers both as CSV.
import type { Language } from "#core/base/language.ts";
import { SIZING_CHINESE, SIZING_ENGLISH, sizingSentence } from "#core/teaching/sizing/mod.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { saveFile } from "#web/kit/save_file.ts";
import { untrack } from "svelte";
import type { TableStrings } from "./en.ts";
import { type Outcome, SizingPool } from "./pool.ts";
import { TableCheck } from "./table_check.ts";
import { announced, announcedOnChange } from "#web/kit/announced.ts";

let {
  rows,
  language,
  text,
}: { rows: readonly Description[]; language: Language; text: TableStrings["simulation"] } = $props();
const check = new TableCheck(untrack(() => rows));
const pool = new SizingPool(
  () =>
    new Worker(new URL("../../../../workers/jobs/sizing/sizing_worker.ts", import.meta.url), {
      type: "module",
      name: "sizing",
    }),
  navigator.hardwareConcurrency,
);
$effect(() => () => pool.cancel());
let phase: Outcome | "about" | "running" = $state("about");
let doneShare = $state(0);

async function simulate(): Promise<void> {
  phase = "running";
  phase = await pool.run(check.tasks(), {
    onResult: (result) => check.findings.add(result),
    onProgress: ({ doneCount, totalCount }) => (doneShare = doneCount / Math.max(1, totalCount)),
  });
}
</script>

{#if check.refusal}
  <div class="warn" {@attach announced}>
    {sizingSentence(check.refusal, language === "zh" ? SIZING_CHINESE : SIZING_ENGLISH)}
  </div>
{:else}
  <div class="hstack wrap gap-12">
    <button type="button" class="btn" onclick={phase === "running" ? () => pool.cancel() : simulate}>
      {phase === "running" ? text.cancel : text.start}
    </button>
    {#if phase === "running"}<progress value={doneShare} aria-label={text.running}></progress>{/if}
    <span class="sub" {@attach announcedOnChange} data-simulation={phase}>
      {phase === "finished" ? text.finished(...check.agreement()) : text[phase]}
    </span>
  </div>
  <div class="hstack wrap gap-8 mt-8 mb-8">
    {#each ["sizes", "failures", "years"] as const as name (name)}
      <button
        type="button"
        class="btn"
        disabled={name === "years" && phase !== "finished"}
        onclick={() => saveFile(`flotilla-${name}.csv`, "text/csv;charset=utf-8", check.csv(name))}>
        {text.files[name]}
      </button>
    {/each}
  </div>
{/if}
