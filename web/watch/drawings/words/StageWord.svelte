<script lang="ts">
// One placed word: its lines of text, with the plate or the frame of its kind.
import { round } from "#web/kit/geometry/angles.ts";
import type { Word } from "./word.ts";

let { word }: { readonly word: Word } = $props();

const CLASSES = { strong: "strong", plain: "member-role", quiet: "member-note", sign: "strong on-plate" };

const { kind, box, detail } = $derived(word);
const width = $derived(round(box.right - box.left));
const height = $derived(round(box.bottom - box.top));
const x = $derived(round((box.left + box.right) / 2));
const hasFrame = $derived(kind === "request" || kind === "message" || kind === "value");
const rows = $derived.by(() => {
  let top = box.top + (height - word.lines.reduce((sum, line) => sum + line.height, 0)) / 2;
  return word.lines.map((line) => {
    const row = { ...line, top: round(top), y: round(top + line.height / 2 + line.fontSize * 0.36) };
    top += line.height;
    return row;
  });
});
</script>

<g
  class={{ removed: kind === "name" && detail === "removed" }}
  data-word={kind}
  data-request={kind === "request" ? detail : undefined}
  data-label={kind === "message" ? detail : undefined}
  data-value={kind === "value" ? detail : undefined}>
  {#if hasFrame}<rect
      class="frame"
      x={round(box.left)}
      y={round(box.top)}
      {width}
      {height}
      rx={kind === "request" ? 7 : height / 2} />{/if}
  {#each rows as row, at (at)}
    {#if row.style === "sign"}<rect
        class="plate"
        x={x - row.width / 2}
        y={row.top + 0.5}
        width={row.width}
        height={row.height - 1}
        rx="4" />{/if}
    <text
      class={[
        CLASSES[row.style],
        { "member-name": kind === "name", halo: !hasFrame && row.style !== "sign" && kind !== "site" },
      ]}
      {x}
      y={row.y}
      font-size={row.fontSize}>
      {row.text}
    </text>
  {/each}
</g>

<style>
text {
  text-anchor: middle;
}
.strong {
  font-weight: 700;
}
.halo {
  stroke-width: 3px;
}
.removed {
  text-decoration: line-through;
}
.frame {
  fill: var(--panel);
  stroke: var(--msg);
}
[data-value] .frame {
  stroke: var(--ink-4);
}
[data-request="waiting"] .frame {
  stroke-dasharray: 4 3;
}
.plate {
  fill: var(--ink-2);
}
g .on-plate {
  fill: var(--panel);
}
@media (forced-colors: active) {
  .plate {
    fill: CanvasText;
  }
  g .on-plate {
    fill: Canvas;
  }
}
</style>
