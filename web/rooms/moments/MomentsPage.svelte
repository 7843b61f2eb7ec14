<script lang="ts">
// The famous moments: a card with a still and a sentence for each. `#/moments/split-vote` stages that moment and
// opens the run, with the moment's text beside the picture.
import { untrack } from "svelte";
import { MOMENTS } from "#core/cluster/timeline/moments/mod.ts";
import { momentsEn, type MomentsStrings } from "./en.ts";
import { momentsZh } from "./zh.ts";
import RoomBar from "../../view/shell/RoomBar.svelte";
import MomentCard from "./MomentCard.svelte";
import { MOMENT_GROUPS } from "./groups.ts";
import { momentQuery } from "./open_moment.ts";
import { stillsSoFar } from "./stills.svelte.ts";
import { getPage } from "../../state/page.svelte.ts";
import { reasonOf } from "#core/base/reason.ts";

const page = getPage();
const { router } = page;
const text: MomentsStrings = $derived(page.language === "zh" ? momentsZh : momentsEn);
const stills = stillsSoFar();
const slug = $derived(router.place.path[0] ?? null);
/** Why the moment of the address is not opened. */
let error = $state.raw<(() => string) | null>(null);

$effect(() => {
  const { place } = router;
  error = null;
  if (slug !== null) untrack(() => page.act(open(slug, () => router.isAt(place))));
});

async function open(wanted: string, isAsked: () => boolean): Promise<void> {
  try {
    const query = await momentQuery(wanted);
    if (!isAsked()) return;
    if (query === null) error = () => text.unknown(wanted);
    // The Back button must lead to the cards, not stage the moment again.
    else location.replace(`#/run?${query}`);
  } catch (cause) {
    if (isAsked()) error = () => text.failed(page.text.reason(reasonOf(cause)));
  }
}
</script>

<div class="room-page">
  <RoomBar />
  <main class="room-main">
    {#if slug !== null && error === null}
      <p class="wait sub" role="status">{text.opening}</p>
    {:else}
      <h1 class="room-title">{text.title}</h1>
      <p class="lede">{text.lede}</p>
      {#if error}<p class="warn" role="alert">{error()}</p>{/if}
      {#each MOMENT_GROUPS as { name, slugs } (name)}
        <h2 class="text-sm sub">{text.groups[name]}</h2>
        <ul class="plain-list columns gap-16">
          {#each MOMENTS.filter((moment) => slugs.includes(moment.slug)) as moment (moment.slug)}
            <li class="vstack">
              <MomentCard
                {moment}
                words={text.moments[moment.slug]!}
                still={stills.get(moment.slug) ?? null}
                {text} />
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
