<script lang="ts">
// A member's label above or below its disc: the name and the role, and under them a note.
import { round } from "#web/kit/geometry/angles.ts";
import type { Place } from "#web/kit/geometry/ring_layout.ts";
import { wordWidth } from "#web/kit/geometry/text_fit.ts";

interface Props {
  place: Place;
  /** From the centre of the disc to the label. */
  reach: number;
  name: string;
  role: string;
  note: string | null;
  centreX: number;
  isRemoved: boolean;
}
let { place, reach, name, role, note, centreX, isRemoved }: Props = $props();

const LINE_HEIGHT = 18;
/** A label off the centre must not reach the one opposite. */
const room = $derived.by(() => {
  const offCentre = Math.abs(place.x - centreX);
  return offCentre < 1 ? place.labelRoom : Math.min(place.labelRoom + 10, 2 * offCentre);
});
const sharesLine = $derived(wordWidth(name, 16) + wordWidth(role, 14) <= room);
/** Where the role needs the second line, the note is left out. */
const second = $derived.by(() => {
  if (!sharesLine) return role;
  return note !== null && wordWidth(note, 12) <= room ? note : null;
});
const y = $derived.by(() => {
  if (place.labelSide === "below") return place.y + reach + 16;
  return place.y - reach - 6 - (second === null ? 0 : LINE_HEIGHT);
});
</script>

<g class="member-label halo click-through text-middle" aria-hidden="true">
  <text x={place.x} y={round(y)}>
    <tspan class="member-name size-lg" class:removed={isRemoved}>{name}</tspan>
    {#if sharesLine}<tspan class="member-role size-md" dx="3">{role}</tspan>{/if}
  </text>
  {#if second !== null}
    <text
      class={sharesLine ? "member-note size-sm" : "member-role size-md"}
      x={place.x}
      y={round(y + LINE_HEIGHT)}>
      {second}
    </text>
  {/if}
</g>

<style>
.removed {
  text-decoration: line-through;
}
</style>
