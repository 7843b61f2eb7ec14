<script lang="ts">
// What a write's latency consists of, for the clients of each site and for one or two sites of the leader.
import { healthyLatenciesMs } from "#core/teaching/sizing/model/client_view.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { printMs } from "#core/teaching/sizing/model/quantities.ts";
import type { SizingStrings } from "../en.ts";

let {
  description,
  leaders,
  text,
}: {
  description: Description;
  leaders: readonly number[];
  text: SizingStrings;
} = $props();
const sites = $derived(description.placement.sites);
const groups = $derived(
  leaders.map((leader) => ({ leader, latencies: healthyLatenciesMs(description, leader) })),
);
const longestMs = $derived(Math.max(0.1, ...groups.flatMap(({ latencies }) => latencies)));
const PARTS = ["disk", "quorum", "trip"] as const;
</script>

<figure>
  {#each groups as { leader, latencies }, index (leader)}
    <p class={["whole", { "mt-8": index > 0 }]}>
      <b>{text.speed.leaderIn(sites[leader]!.name)}</b>
      {#if index > 0}<span class="muted">{text.speed.worstCase}</span>{/if}
    </p>
    {#each latencies as ms, site (site)}
      {const { fsyncMs } = $derived(description)}
      {const parts = $derived({
        disk: fsyncMs,
        quorum: latencies[leader]! - fsyncMs,
        trip: ms - latencies[leader]!,
      })}
      <span class="sub break-anywhere">{text.answers.survival.clientsIn(sites[site]!.name)}</span>
      <span class="hstack">
        {#each PARTS.filter((part) => parts[part] > 0) as part (part)}
          <i class={part} style:width="calc((100% - 5em) * {parts[part] / longestMs})"></i>
        {/each}
        <b class="nowrap">&ensp;{printMs(ms)} ms</b>
      </span>
    {/each}
  {/each}
  <figcaption class="whole hstack wrap text-sm muted mt-4">
    {#each PARTS.slice(0, sites.length > 1 ? 3 : 2) as part (part)}
      <span class="hstack gap-6"><i class={part}></i>{text.speed.parts[part]}</span>
    {/each}
  </figcaption>
</figure>

<style>
figure {
  display: grid;
  grid-template-columns: fit-content(40%) minmax(0, 1fr);
  gap: var(--s-8) var(--s-16);
}
.whole {
  grid-column: 1 / -1;
  column-gap: var(--s-16);
}
i {
  height: var(--s-20);
  margin-right: 1px;
  border-radius: 3px;
  forced-color-adjust: none;
}
figcaption i {
  width: var(--s-12);
  height: var(--s-12);
}
.disk {
  background: var(--ink);
}
.quorum {
  background: var(--ink-4);
}
.trip {
  background: var(--water-line);
}
</style>
