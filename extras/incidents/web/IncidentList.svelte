<script lang="ts">
// All incidents in the order of their difficulty. What is solved has its time and its number of commands.
import type { IncidentCase } from "../core/case.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { IncidentsStrings } from "./en.ts";
import { records } from "./records.svelte.ts";
import Sign from "#web/kit/Sign.svelte";
import FilePicker from "#web/kit/FilePicker.svelte";
import { INCIDENT_SIGNS } from "./signs.ts";
import { getPage } from "#web/app/page.svelte.ts";

interface Props {
  readonly cases: readonly IncidentCase[];
  readonly text: IncidentsStrings;
  /** Whether an incident has begun and is not over. */
  readonly isBegun: (slug: string) => boolean;
  /** The address names an incident that does not exist. */
  readonly isUnknown: boolean;
  /** Why a report could not be opened. */
  readonly error: string | null;
  readonly onopen: (file: File) => void;
  /** An incident was pressed. */
  readonly onbegin: (slug: string) => void;
}
let { cases, text, isBegun, isUnknown, error, onopen, onbegin }: Props = $props();
const page = getPage();
const language = $derived(page.language);
const first = $derived(
  cases.find(({ slug }) => isBegun(slug))?.slug ?? cases.find(({ slug }) => !records.has(slug))?.slug ?? null,
);
let picker: FilePicker | undefined = $state();
</script>

<main class="page-main">
  <h1 class="page-title">{text.title}</h1>
  <p class="lede">{text.lede}</p>
  <p class="sub">{text.about}</p>
  {#if isUnknown}<p class="warn mt-16" role="alert">{text.unknown}</p>{/if}
  <ol class="plain-list mt-20">
    {#each cases as { slug, text: words }, at (slug)}
      {const record = $derived(records.get(slug))}
      <li
        class={["catalog-row", { here: slug === first }]}
        data-incident={slug}
        data-solved={record !== undefined}>
        <span class="n">{at + 1}</span>
        <Sign marks={INCIDENT_SIGNS[slug]} />
        <a class="cover-link" href={hashOf("incidents", undefined, [slug])} onclick={() => onbegin(slug)}>
          {words[language].title}
        </a>
        <span class="record sub r">
          {#if record}✓ {text.record(record.ms, record.commands)}{#if record.solution}, {text.withSolution}{/if}{/if}
        </span>
        {#if slug === first || isBegun(slug)}<span
            class={["btn", { primary: slug === first }]}
            aria-hidden="true">
            {isBegun(slug) ? text.goOn : text.begin}
          </span>{/if}
      </li>
    {/each}
  </ol>
  <section>
    <h2 class="text-md">{text.file}</h2>
    <p class="sub">{text.fileNote} <code class="mono">flotilla incident {cases[0]?.slug}</code></p>
    <FilePicker accept=".json,application/json" bind:this={picker} onfile={onopen} />
    <button type="button" class="btn mt-12" onclick={() => picker?.open()}>{text.openFile}</button>
    {#if error}<p class="warn mt-16" role="alert">{error}</p>{/if}
  </section>
</main>

<style>
main > * {
  max-width: 900px;
}
.lede {
  margin: var(--s-4) 0;
}
li {
  grid-template-columns: 26px 52px minmax(0, 1fr) auto auto;
}
section {
  margin-top: var(--s-32);
}
@media (max-width: 799.9px) {
  li {
    grid-template-columns: 18px 46px minmax(0, 1fr) auto;
    padding-inline: var(--s-6);
  }
  .record {
    grid-column: 3 / -1;
    grid-row: 2;
    text-align: left;
  }
}
</style>
