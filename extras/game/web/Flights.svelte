<script lang="ts">
// Draws the messages in flight, with the stage's symbols.
import type { Flight } from "../core/scene.ts";
import { DELAY_MS } from "../core/script.ts";
import { markOf } from "#web/kit/geometry/marks.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { flightPoint } from "./ring.ts";
import MessageMark from "#web/kit/MessageMark.svelte";

interface Props {
  readonly flights: readonly Flight[];
  /** The part of a millisecond that has passed since the scene. */
  readonly aheadMs?: number;
  readonly discRadius: number;
  readonly scale: number;
}
let { flights, aheadMs = 0, discRadius, scale }: Props = $props();
const page = getPage();
</script>

<!-- A slow message appears for the last part of its way. -->
{#each flights.filter(({ leftMs }) => leftMs <= DELAY_MS) as flight (flight.order)}
  {const { shape, reply } = $derived(markOf(flight.kind))}
  {const share = $derived(page.reducedMotion ? 0.5 : 1 - (flight.leftMs - aheadMs) / DELAY_MS)}
  {const { x, y } = $derived(flightPoint(flight, share, discRadius))}
  <g transform="translate({x} {y}) scale({scale})" opacity={flight.isRoutine ? 0.45 : 1}>
    <MessageMark {shape} {reply} reject={flight.reject} />
  </g>
{/each}
