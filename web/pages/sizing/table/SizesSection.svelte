<script lang="ts">
// The fault tolerance table on the Sizing page, where selecting a row fills in the description.
import { voterCountOf } from "#core/cluster/sites/placement.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { SizingStrings } from "../en.ts";
import FactText from "../FactText.svelte";
import { getSizing } from "../sizing.svelte.ts";
import FaultToleranceTable from "./FaultToleranceTable.svelte";

interface Props {
  readonly onexample: () => void;
  readonly edit: (part: "limits") => void;
  readonly guide: string;
  readonly text: SizingStrings;
}
let { onexample, edit, guide, text }: Props = $props();
const sizing = getSizing();
const page = getPage();
const { description } = $derived(sizing);
const EXAMPLES = ["3", "3+2", "2+2+1", "3+1L"];

function show(example: string): void {
  sizing.typePlacement("sites", example);
  sizing.edits.end();
  onexample();
}
</script>

<!-- On a phone it follows the table, so that the row of five is on the first screen. -->
{#snippet advice()}<p class="sub mb-12">
    {text.bySize.advice} <a href="{guide}#even">{text.bySize.why}</a>
  </p>{/snippet}

<section class="card mb-16 not-printed" aria-labelledby="by-size">
  <h2 id="by-size" class="text-xl">{text.bySize.title}</h2>
  {#if !page.phone}{@render advice()}{/if}
  <FaultToleranceTable
    language={page.language}
    {description}
    own={{ size: voterCountOf(description.placement), choose: (sites) => sizing.setSites(sites) }} />
  <button type="button" class="in-text touch-target mb-8" onclick={() => edit("limits")}>
    {text.bySize.uptimes}
  </button>
  {#if page.phone}{@render advice()}{/if}
  <div class="hstack wrap gap-8 mt-12">
    <div class="words"><FactText fact={text.bySize.sites} /></div>
    {#each EXAMPLES as example (example)}
      <button type="button" class="btn" onclick={() => show(example)}>{example}</button>
    {/each}
  </div>
</section>

<style>
.words {
  flex: 1 1 24em;
}
@media (max-width: 799.9px) {
  section {
    padding: var(--s-8);
  }
}
</style>
