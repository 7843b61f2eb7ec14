<script lang="ts">
// A message, drawn from lane to lane. Its content is written along the line.
import type { RayPicture } from "./space_time.ts";
import type { Label } from "./space_time_labels.ts";
import MessageMark from "#web/kit/MessageMark.svelte";

interface Props {
  ray: RayPicture;
  dim: boolean;
  label: Label | undefined;
  selected: boolean;
  title: string;
  onselect: (event: MouseEvent) => void;
}
let { ray, dim, label, selected, title, onselect }: Props = $props();
const angle = $derived((Math.atan2(ray.y2 - ray.y1, ray.x2 - ray.x1) * 180) / Math.PI);
/**
 * The accessible name begins with the visible word, so that speech input can select the message by that word.
 * (WCAG 2.5.3)
 */
const name = $derived(label ? `${label.text}: ${title}` : title);

/** A key press has no pointer position: the position of the mark is used. */
function press(event: KeyboardEvent & { currentTarget: SVGGElement }): void {
  if (event.key !== "Enter" && event.key !== " ") return;
  event.preventDefault();
  const box = event.currentTarget.getBoundingClientRect();
  onselect(new MouseEvent("click", { clientX: box.right, clientY: box.top }));
}
</script>

<g
  class={["ray", ray.state, { dim, selected }]}
  role="button"
  tabindex="-1"
  aria-label={name}
  data-ray={ray.flight.kind}
  onclick={onselect}
  onkeydown={press}>
  <title>{title}</title>
  <path class="hit" d="M{ray.x1} {ray.y1}L{ray.x2} {ray.y2}" />
  <path class="line" d="M{ray.x1} {ray.y1}L{ray.x2} {ray.y2}" />
  {#if ray.state === "landed"}<path
      class="head"
      transform="translate({ray.x2} {ray.y2}) rotate({angle})"
      d="M-8 -3L0 0L-8 3" />{/if}
  {#if selected}<circle class="selected-halo" cx={ray.markX} cy={ray.markY} r="12" />{/if}
  <g transform="translate({ray.markX} {ray.markY})" class={ray.state === "lost" ? "ghost" : ""}>
    <MessageMark shape={ray.shape} reply={ray.reply} reject={ray.flight.reject} scale={0.8} />
    {#if ray.state === "lost"}<path class="slash" d="M-7 7L7 -7" />{/if}
  </g>
  {#if label}
    <text class="word halo text-middle" transform="translate({label.x} {label.y}) rotate({label.angle})">
      {label.text}
    </text>
  {/if}
</g>

<style>
.ray {
  cursor: pointer;
}
.hit {
  stroke: transparent;
  stroke-width: 10;
}
.line {
  stroke: var(--msg);
  stroke-width: 1;
}
.head {
  stroke: var(--msg);
  stroke-width: 1.25;
  fill: none;
}
.lost .line {
  stroke: var(--msg-dim);
}
.dim {
  opacity: 0.18;
}
.word {
  font-size: var(--t-mark);
  fill: var(--ink-2);
}
</style>
