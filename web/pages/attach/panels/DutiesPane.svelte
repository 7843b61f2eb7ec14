<script lang="ts">
// Shows the repair advice step by step. Each command has its own block, because it must finish before the
// next one runs.
import { getPage } from "#web/app/page.svelte.ts";
import { panelStrings } from "#web/text/panels.ts";
import CopyBlock from "#web/kit/CopyBlock.svelte";
import Procedure from "#web/kit/Procedure.svelte";
import { type Fallback, fallbacksFor, ownCommands } from "../advice/procedures.ts";
import { getAttachment } from "../attachment.svelte.ts";
import { getWords } from "../words.svelte.ts";
import CodeText from "#web/kit/CodeText.svelte";

const page = getPage();
const { adviser } = getAttachment();
const words = getWords();
const text = $derived(words.text.duties);
const copy = $derived(panelStrings(page.language).copy);
const hasTls = $derived(adviser.situation.members.some(({ endpoint }) => endpoint?.startsWith("https:")));

const offered = $derived(adviser.duties.flatMap((advice) => fallbacksFor(adviser.situation, advice)));
/** A procedure stops and removes members, which ends the advice. So it stays as it was while it is open. */
let opened: readonly Fallback[] = $state.raw([]);
const fallbacks = $derived([...new Map([...offered, ...opened].map((one) => [one.name, one])).values()]);

function keep(fallback: Fallback, isOpen: boolean): void {
  opened = [...opened.filter(({ name }) => name !== fallback.name), ...(isOpen ? [fallback] : [])];
}
</script>

{#each adviser.duties as advice, at (at)}
  <section data-steps={advice.kind}>
    <p class="h3">{text.head(advice)}</p>
    <ol class="plain-list columns gap-12 mt-12">
      {#each advice.steps as step (`${step.kind} ${"name" in step ? step.name : ""}`)}
        <li data-step={step.kind} data-command={step.command}>
          <p class="mb-6"><CodeText text={text.step(step)} /></p>
          {#if step.command !== null}<CopyBlock command={step.command} text={copy} />{/if}
        </li>
      {/each}
    </ol>
  </section>
{:else}
  <section>
    <p>{text.none}</p>
  </section>
{/each}
{#if adviser.duties.some(({ steps }) => steps.some(({ command }) => command !== null))}
  <section class="small-label">
    <p>{text.howTo}</p>
    {#if hasTls}<p><CodeText text={text.tls} /></p>{/if}
    {#if adviser.situation.user !== null}<p>{text.root}</p>{/if}
  </section>
{/if}
{#if fallbacks.length > 0}
  <section class="vstack gap-8">
    {#if offered.length > 0}<p class="h3">{text.otherwise}</p>{/if}
    {#each fallbacks as fallback (fallback.name)}
      {#if adviser.situation.isByHand}
        <p><CodeText text={text.byHand(fallback.name)} /></p>
        {#each ownCommands(adviser.situation, fallback) as command (command)}
          <CopyBlock {command} text={copy} />
        {/each}
      {:else}
        <Procedure
          {...fallback}
          language={page.language}
          {copy}
          ontoggle={(isOpen) => keep(fallback, isOpen)} />
      {/if}
    {/each}
  </section>
{/if}

<style>
ol {
  grid-template-columns: minmax(0, 1fr);
  counter-reset: step;
}
li > p::before {
  counter-increment: step;
  content: counter(step) ". ";
  font-weight: var(--w-bold);
}
</style>
