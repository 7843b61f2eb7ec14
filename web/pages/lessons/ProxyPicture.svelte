<script lang="ts">
// Draws the watching clients and the proxy, which the cluster picture lacks, and points at their member in it.
import type { LearnStrings } from "./en.ts";
import type { WatchersView } from "./lesson_figures.svelte.ts";

let { crowd, words }: { readonly crowd: WatchersView; readonly words: LearnStrings["crowd"] } = $props();

const WIDTH = 400;
/** Dots that stand for a crowd. */
const DOTS = Array.from({ length: 24 }, (_, at) => ({
  x: 10 + (at % 4) * 11,
  y: 8 + Math.floor(at / 4) * 9,
}));
const proxy = $derived(crowd.proxy);
const row = $derived(
  proxy === null
    ? { id: "direct", count: crowd.direct, label: words.direct(crowd.direct) }
    : {
        id: "proxy",
        count: proxy.watcherCount,
        label: proxy.isAlive ? words.through(proxy.watcherCount, proxy.upstreamCount) : words.killed,
      },
);
</script>

<svg
  class="full-width mt-12"
  viewBox="0 0 {WIDTH} 84"
  role="img"
  aria-label={row.label}
  data-crowd={crowd.direct}
  data-proxy={proxy === null ? "none" : proxy.isAlive ? proxy.member : "killed"}>
  {#each DOTS as { x, y }, dot (dot)}<circle class={{ none: row.count === 0 }} cx={x} cy={y} r="3.4" />{/each}
  {#if row.id === "direct"}
    {#if row.count > 0}{#each [10, 17, 24, 31, 38, 45, 52] as y (y)}<path d="M56 {y}L318 31" />{/each}{/if}
  {:else if proxy}
    <g class={{ gone: !proxy.isAlive }}>
      {#if proxy.isAlive}{#each [10, 17, 24, 31, 38, 45, 52] as y (y)}<path d="M56 {y}L150 31" />{/each}<path
          class="one"
          d="M230 31H318" />{/if}
      <rect x="150" y="14" width="80" height="34" rx="6" /><text class="size-xs text-middle" x="190" y="36">
        {words.proxy}
      </text>
    </g>
  {/if}
  {#if proxy?.isAlive ?? true}
    <text class="size-xs" x="324" y="35">↑ {proxy?.member ?? words.cluster}</text>
  {/if}
  <text class="label size-xs text-middle" x="4" y="78">{row.label}</text>
</svg>

<style>
svg {
  max-width: 440px;
  margin-inline: auto;
}
circle {
  fill: var(--ink-2);
}
.none {
  fill: none;
  stroke: var(--ink-4);
}
path {
  stroke: var(--link-active);
  fill: none;
}
.one {
  stroke: var(--ink);
  stroke-width: 2;
}
rect {
  fill: var(--panel);
  stroke: var(--ink);
  stroke-width: 1.5;
}
.gone rect {
  fill: var(--sunken);
  stroke-dasharray: 4 4;
}
.label {
  font-size: var(--t-sm);
  text-anchor: start;
  fill: var(--ink-2);
}
</style>
