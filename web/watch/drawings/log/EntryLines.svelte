<script lang="ts">
// A timeline of one entry on each member, with a bar for each state that it passed through. A vertical line
// marks when it reached a quorum of disks.
import type { Journey } from "#web/watch/model/followed_entry.ts";

interface Props {
  rows: readonly { readonly name: string; readonly journey: Journey | null; readonly note: string }[];
  term: number;
  startMs: number | null;
  quorumMs: number | null;
  quorumWord: string;
}
let { rows, term, startMs, quorumMs, quorumWord }: Props = $props();

const [LEFT, TOP, PITCH, HIGH] = [52, 20, 22, 15] as const;
const STATES = [
  ["log", "memory"],
  ["disk", "disk"],
  ["committed", "committed"],
] as const;
let width = $state(0);
const lastMs = $derived(
  Math.max(
    startMs ?? 0,
    ...rows.flatMap(({ journey }) => Object.values(journey ?? {}).flatMap((ms) => ms ?? [])),
  ),
);
const spanMs = $derived(Math.max(lastMs - (startMs ?? 0), 1));
/** Leaves space on the right for each copy's final state. */
const xOf = (ms: number) => LEFT + ((ms - (startMs ?? 0)) / spanMs) * (width - LEFT - 36);
const bottom = $derived(TOP + rows.length * PITCH);

/** Each state lasts until the next one that was reached. */
function stretchesOf(journey: Journey) {
  const reached = STATES.flatMap(([station, safety]) =>
    journey[station] === null ? [] : [{ safety, x: xOf(journey[station]) }],
  );
  return reached.map(({ safety, x }, at) => ({ safety, x, long: (reached[at + 1]?.x ?? width - 2) - x }));
}
</script>

<div bind:clientWidth={width}>
  {#if width > 0}
    <svg class="t{term % 6}" {width} height={bottom + 14} aria-hidden="true" data-entry-lines>
      {#each rows as { name, journey, note }, at (name)}
        {const y = $derived(TOP + at * PITCH)}
        <text class="name" y={y + 12}>{name}</text>
        {#if journey === null}<text class="note" x={LEFT} y={y + 12}>{note}</text>{:else}
          {#each stretchesOf(journey) as { safety, x, long } (safety)}
            {#if long > 0}<rect class="cell {safety}" {x} {y} width={long} height={HIGH} rx="2" />{/if}
          {/each}
          {#if journey.applied !== null}<path class="cell-corner" d="M{width - 10} {y + HIGH}h8v-8Z" />{/if}
        {/if}
      {/each}
      {#if startMs !== null}
        <text class="axis" x={LEFT} y={bottom + 9}>0</text>
        {#if lastMs > startMs}<text class="axis" x={xOf(lastMs)} y={bottom + 9} text-anchor="middle">
            {(lastMs - startMs).toFixed(1)} ms
          </text>{/if}
      {/if}
      {#if quorumMs !== null}
        <path class="quorum ink-line thick" d="M{xOf(quorumMs)} {TOP - 5}V{bottom - 2}" />
        <text class="name" x={xOf(quorumMs)} y={TOP - 9} text-anchor="middle">{quorumWord}</text>
      {/if}
    </svg>
  {/if}
</div>

<style>
.name {
  font-size: var(--t-xs);
  font-weight: 600;
}
</style>
