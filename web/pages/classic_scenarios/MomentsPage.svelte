<script module lang="ts">
import type { LoadedPage } from "#web/app/router.svelte.ts";
import { hashOf, type Place } from "#web/addresses/place.ts";
import { classicScenarioQuery } from "./open_moment.ts";

export const addressForm = () => ({ partCountMax: 1 });

export async function load({ path: [slug] }: Place): Promise<Partial<LoadedPage>> {
  const query = slug === undefined ? null : await classicScenarioQuery(slug);
  if (query === null) return { props: { unknown: slug } };
  // The Back button must lead to the cards, not stage the moment again.
  return { props: { isOpening: true }, enter: (scope) => scope.replace(hashOf("run", query)) };
}
</script>

<script lang="ts">
// The famous moments: a card with a still and a sentence for each. `#/moments/split-vote` stages that moment
// and opens the run, with the moment's text beside the picture.
import { MOMENTS } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { momentsEn, type MomentsStrings } from "./en.ts";
import { momentsZh } from "./zh.ts";
import MomentCard from "./MomentCard.svelte";
import { MOMENT_GROUPS } from "./groups.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { announced } from "#web/kit/announced.ts";

let { unknown, isOpening = false }: { readonly unknown?: string; readonly isOpening?: boolean } = $props();
const page = getPage();
const text: MomentsStrings = $derived(page.language === "zh" ? momentsZh : momentsEn);
</script>

<div class="page-layout">
  <main class="page-main">
    {#if isOpening}
      <p class="wait sub" {@attach announced}>{text.opening}</p>
    {:else}
      <h1 class="page-title">{text.title}</h1>
      <p class="lede">{text.lede}</p>
      {#if unknown}<p class="warn" role="alert">{text.unknown(unknown)}</p>{/if}
      {#each MOMENT_GROUPS as { name, slugs } (name)}
        <h2 class="text-sm sub">{text.groups[name]}</h2>
        <ul class="plain-list columns gap-16">
          {#each MOMENTS.filter((moment) => slugs.includes(moment.slug)) as moment (moment.slug)}
            <li class="vstack">
              <MomentCard {moment} words={text.moments[moment.slug]!} {text} />
            </li>
          {/each}
        </ul>
      {/each}
    {/if}
  </main>
</div>

<style>
h2 {
  margin: var(--s-24) 0 var(--s-12);
}
ul {
  grid-template-columns: repeat(auto-fill, minmax(min(300px, 100%), 1fr));
}
.wait {
  padding: var(--s-24) 0;
}
</style>
