<script lang="ts">
// The value that a member has applied for the key that the page writes, at the foot of its disc.
import { SHOWN_KEY } from "#core/member/view/view.ts";
import { fitLabel, wordWidth } from "#web/kit/geometry/text_fit.ts";
import { getPage } from "#web/app/page.svelte.ts";

let { value, x, y, isSmall }: { value: string; x: number; y: number; isSmall: boolean } = $props();

const page = getPage();
const label = $derived(page.text.watch.value(SHOWN_KEY, fitLabel(value, isSmall ? 3 : 6)));
const size = $derived(isSmall ? 11 : 13);
const width = $derived(Math.round(wordWidth(label, size)) + (isSmall ? 2 : 8));
</script>

<g class="click-through" transform="translate({x} {y})" data-value={value}>
  <rect x={-width / 2} y={-size * 0.68} {width} height={size * 1.36} rx={size * 0.68} />
  <text y={size * 0.35} text-anchor="middle" font-size={size} font-weight="600">{label}</text>
</g>

<style>
rect {
  fill: var(--panel);
  stroke: var(--ink-4);
}
</style>
