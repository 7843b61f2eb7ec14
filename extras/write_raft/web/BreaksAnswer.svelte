<script lang="ts">
// Shows a counterexample: the violated invariant, the call that caused it, and its consequences.
import { INVARIANT_NAMES } from "#web/watch/text/invariant_names.ts";
import type { Snippet } from "svelte";
import type { ExerciseArgument, ViolationVerdict } from "../core/verdict.ts";
import type { WriteStrings } from "./en.ts";
import type { Strings } from "#web/text/en.ts";
import ArgumentTable from "./ArgumentTable.svelte";
import { valueText } from "./values.ts";
import type { Consequence } from "./watched_run.svelte.ts";
import type { Language } from "#core/base/language.ts";

interface Props {
  readonly answer: ViolationVerdict;
  /** Describes a failure other than an invariant violation. */
  readonly explained: { readonly title: string | null; readonly message: string | null } | null;
  readonly known: readonly ExerciseArgument[];
  /** The explanation of a mistake that many people make; null when it is none of them. */
  readonly mistake: string | null;
  readonly follows: readonly Consequence[];
  readonly language: Language;
  readonly text: WriteStrings;
  readonly strings: Strings;
  onseek(atMs: number): void;
  onwatch(): void;
  /** The run, where there is no room beside the code. */
  readonly stage?: Snippet | undefined;
}
let { answer, explained, known, mistake, follows, language, text, strings, onseek, onwatch, stage }: Props =
  $props();
const call = $derived(answer.call);
const values = $derived(new Map(call?.arguments.map(({ name, value }) => [name, value])));
</script>

<section class="answer vstack gap-8" data-answer="breaks" data-promise={answer.promise}>
  <h2 class="balanced align-top gap-8">
    <span class="mark failed status-mark" aria-hidden="true">!</span><span>
      {text.breaks}
      <span class="promise violation-text">
        {explained?.title ?? INVARIANT_NAMES[language][answer.promise] ?? answer.promise}
      </span>
    </span>
  </h2>
  <p class="what leading-md">
    {explained?.message ?? ""}
    {explained?.title ? "" : (text.invariants[answer.promise] ?? answer.message)}
  </p>
  {#if mistake}<p class="mistake callout leading-md" data-mistake={answer.mistake}>{mistake}</p>{/if}
  {@render stage?.()}
  {#if call}
    <h3 class="text-sm mt-6">
      {strings.about(text.decidedBy, "")}<code>{call.functionName}</code>{#if call.member}{strings.pair(
          "",
          text.on(call.member),
        )}{/if}{strings.pair("", text.onLine(call.line))}
    </h3>
    <ArgumentTable {language} {known} {values} label={text.calledWith} />
    <dl class="facts vstack">
      <div class="named-row ruled-strong">
        <dt>{text.returned}</dt>
        <dd><code class="wrong">{valueText(call.returned)}</code></dd>
      </div>
      <div class="named-row">
        <dt>{text.expected}</dt>
        <dd><code>{valueText(call.expected)}</code></dd>
      </div>
    </dl>
  {:else if !explained?.title}
    <p class="sub">{text.noSingleCall}</p>
  {/if}
  {#if follows.length > 0}
    <h3 class="text-sm mt-6">{text.follows}</h3>
    <ol class="plain-list">
      {#each follows as { atMs, message }, at (at)}
        <li class={{ last: at === follows.length - 1 }}>
          <button type="button" class="row-button" onclick={() => onseek(atMs)}>
            <span class="mono no-shrink muted">{(atMs / 1000).toFixed(3)} s</span> <span>{message}</span>
          </button>
        </li>
      {/each}
    </ol>
  {/if}
  <p class="small-label">
    <button type="button" class="in-text" data-act="watch" onclick={onwatch}>{text.watch}</button> · {text.shortest(
      answer.runs,
      (answer.atMs / 1000).toFixed(1),
    )}
  </p>
</section>

<style>
h2 {
  display: flex;
}
.mark {
  margin-top: 1px;
}
h3 code {
  font: inherit;
  font-family: var(--font-mono);
}
.facts {
  margin-top: -10px;
}
dd code {
  font: var(--w-bold) var(--t-sm)/20px var(--font-mono);
}
.wrong,
.last button {
  color: var(--violation-ink);
  font-weight: var(--w-bold);
}
li button {
  margin-left: -6px;
}
</style>
