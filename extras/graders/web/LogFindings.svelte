<script lang="ts">
// Lists a run's violations, each with its contradicting lines. Clicking a line seeks to its time.
import { linesOf } from "../core/logs/crash_loss.ts";
import type { LogSentences } from "../core/logs/sentences.ts";
import type { RunSummary } from "../jobs/log_worker.ts";
import type { LogsStrings } from "./en.ts";
import CodeText from "#web/kit/CodeText.svelte";

interface Props {
  readonly run: RunSummary;
  readonly words: LogSentences;
  readonly text: LogsStrings;
  onseek(line: number): void;
}
let { run, words, text, onseek }: Props = $props();
const verdict = $derived(
  run.contradictions.length > 0
    ? "findings"
    : run.report !== undefined
      ? "reported"
      : run.hasFacts
        ? "sound"
        : "silent",
);
</script>

{#snippet source(line: number, said: string)}
  <button
    type="button"
    class="mono row-button text-code columns"
    data-line={line}
    title={text.toLine(line)}
    onclick={() => onseek(line)}>
    <span class="sub r">{line}</span> <span>{said}</span>
  </button>
{/snippet}

<section aria-labelledby="findings" data-contradictions={run.contradictions.length}>
  <h2 id="findings">{text[verdict]}</h2>
  {#each run.complaints as { text: said, line } (line)}<p class="said mono warn text-code mt-6">
      {said}
    </p>{/each}
  {#if verdict === "sound"}<p class="sub">{text.noProof}</p>{/if}
  {#if verdict === "silent"}<p class="sub">{text.silentNote}</p>{/if}
  <ol class="plain-list vstack gap-16 mt-8">
    {#each run.contradictions as contradiction (contradiction.rule)}
      <li data-rule={contradiction.rule}>
        <h3 class="hstack stretch gap-8 violation-text balanced">
          <span class="mark failed status-mark mt-2" aria-hidden="true">!</span><span>
            {words.heading(contradiction.rule)}{#if contradiction.count > 1}{" "}<span class="sub times">
                {words.times(contradiction.count)}
              </span>{/if}
          </span>
        </h3>
        <p class="break-anywhere"><CodeText text={words.explain(contradiction)} /></p>
        {#each linesOf(contradiction) as note, at (at)}
          {@render source(note.line, note.text)}
        {/each}
      </li>
    {/each}
  </ol>
  {#if run.contradictions.length > 0 && run.mayBeSeveral}<p class="sub">{words.untitled}</p>{/if}
  {#if run.report !== undefined}
    <div class="said report mono warn text-code mt-6" data-report>
      {#each run.report.split("\n") as line, at (at)}
        {const columns = $derived(line.trim().split(/ {2,}/))}
        <div class={{ row: columns.length > 4 }} style:padding-left="{line.search(/\S|$/) / 2}ch">
          {line.trim()}
        </div>
      {/each}
    </div>
  {/if}
  {#if run.lostElections}
    <div class="lost mt-12" data-lost-elections={run.lostElections.count}>
      <h3 class="plain hstack stretch gap-8 violation-text balanced">{words.lost}</h3>
      <p><CodeText text={words.lostElections(run.lostElections)} /></p>
      {#each run.lostElections.lines as note, at (at)}{@render source(note.line, note.text)}{/each}
    </div>
  {/if}
</section>

<style>
.times {
  font-weight: 400;
}
.mark {
  --mark: 18px;
}
.lost {
  padding-left: var(--s-12);
  border-left: 3px solid var(--ink);
}
.lost p {
  margin: var(--s-2) 0 var(--s-4);
  line-height: 21px;
}
.plain {
  color: var(--ink);
}
li p {
  margin: var(--s-2) 0 var(--s-4) var(--s-24);
  line-height: 21px;
}
button {
  grid-template-columns: 44px minmax(0, 1fr);
}
button span:last-child {
  overflow-wrap: anywhere;
}
/* Terminal output in a narrow column: prose wraps under its own indent, and table rows keep their columns. */
.report {
  contain: inline-size;
}
.report > div {
  min-height: 1em;
  white-space: pre-wrap;
}
.report > .row {
  overflow: hidden;
  white-space: pre;
  text-overflow: ellipsis;
}
</style>
