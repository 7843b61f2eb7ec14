<script lang="ts">
// Several entries of one member in one column: a stack with their terms and their count. It has a term's hue
// only if all are of that term, and is cut off if the log ends inside it. A snapshot is one bar.
import { getPage } from "#web/app/page.svelte.ts";
import { type CellSize, TWO_LINES_HEIGHT_MIN } from "./log_layout.ts";
import type { Fold } from "./log_slots.ts";

let { fold, size, isInline = false }: { fold: Fold; size: CellSize; isInline?: boolean } = $props();

/** From this width on, a snapshot's label is written in full. */
const WIDE_MIN = 64;

const page = getPage();
const text = $derived(page.text.matrix);
const { kind, terms, safety, count, isPartial } = $derived(fold);
const { height } = $derived(size);
const isStack = $derived(kind === "fold" && count > 1 && !isPartial);
const width = $derived(size.width - (isStack || isPartial ? 4 : 0));
const onlyTerm = $derived(kind === "fold" && terms.length === 1 ? terms[0]! : null);
const isFilled = $derived(safety === "committed" || safety === "applied");
const words = $derived.by(() => {
  if (kind === "setup") return [text.setup];
  const [oldest, newest] = [terms[0] ?? "?", terms.at(-1) ?? "?"];
  const termRange = oldest === newest ? `${oldest}` : `${oldest}–${newest}`;
  const snapshot = width >= WIDE_MIN && !isInline ? text.wideSnapshot : text.snapshot;
  const heading = kind === "snapshot" ? snapshot : termRange;
  if (count === 1 && !isPartial) return [heading];
  if (isInline) return [`${heading} (${count})`];
  return height >= TWO_LINES_HEIGHT_MIN ? [heading, `(${count})`] : [`(${count})`];
});
const stripeWidth = $derived((width - 4) / terms.length);
const tornEdge = $derived(`l-4 ${(height - 2) / 6}l4 ${(height - 2) / 6}`.repeat(3));
</script>

<g class="log-cell {kind} {onlyTerm === null ? 'plain' : `t${onlyTerm % 6}`}" data-folded={kind}>
  {#if isPartial}<path class="cell {safety}" d="M1 1H{width}{tornEdge}H1Z" />
  {:else}
    {#each isStack ? [4, 2, 0] : [0] as x (x)}
      <rect class="cell {safety}" x={x + 0.8} y="0.8" width={width - 1.6} height={height - 1.6} rx="3" />
    {/each}
  {/if}
  {#each kind === "fold" && terms.length > 1 ? terms : [] as term, at (at)}
    {#if term !== null}<rect
        class="ribbon t{term % 6}"
        x={2 + at * stripeWidth}
        y="1.6"
        width={stripeWidth}
        height="3" />{/if}
  {/each}
  {#each words as word, line (line)}
    {const isTerm = $derived(kind === "fold" && line === 0 && word.length <= 3)}
    {const shift = $derived(words.length === 1 ? 4.5 : [-1.5, 11][line]!)}
    <text class={[isTerm ? "cell-term" : "cell-op", { on: isFilled }]} x={width / 2} y={height / 2 + shift}>
      {word}
    </text>
  {/each}
</g>

<style>
.plain {
  --hue: var(--sunken);
  --hue-ink: var(--ink-2);
}
.snapshot {
  --hue: var(--ink-2);
  --hue-ink: var(--on-ink);
}
.cell {
  stroke-width: 1;
}
.setup .cell {
  stroke: var(--ink-4);
}
</style>
