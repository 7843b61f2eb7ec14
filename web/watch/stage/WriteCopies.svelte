<script lang="ts">
// Draws the newest write at each member that has it, in the same style as its cell in the log.
import type { RingLayout } from "#web/kit/geometry/ring_layout.ts";
import type { WriteProgress } from "./write_progress.ts";
import { getSession } from "../session.svelte.ts";
import EntryChip from "./EntryChip.svelte";
import { type Glide, glide } from "./glide.ts";
import { SHOWN_KEY } from "#core/member/view/view.ts";

interface Props {
  write: WriteProgress;
  layout: RingLayout;
}
let { write, layout }: Props = $props();

const session = getSession();
const small = $derived(layout.discRadius < 26);
const places = $derived(
  // The badge is at the upper right, and the applied value at the foot.
  layout.places.map(({ x, y }) => ({ x: x - layout.discRadius * 0.7, y: y - layout.discRadius })),
);
/** Pixels beyond a disc's edge that its badge and half of a copy's words take. */
const WORDS_REACH = 30;
/** In a crowded ring, a copy's label would overlap the next member. */
const isTight = (index: number): boolean =>
  layout.places.some(
    ({ x, y }, other) =>
      other !== index &&
      Math.hypot(x - places[index]!.x, y - places[index]!.y) < layout.discRadius + WORDS_REACH,
  );
const indexOf = (id: string | null | undefined) => session.members.findIndex((member) => member.id === id);

/** Where no messages are drawn, the copies come from the leader. */
function wayTo(index: number): Glide | null {
  const leader = indexOf(write.entry?.leader);
  const from = session.tooFast && index !== leader ? places[leader] : undefined;
  return from ? { atMs: write.atMs, from, to: places[index]!, turn: 0 } : null;
}
</script>

{#key write.id}
  {#each write.copies as safety, index (index)}
    {@const place = places[index]}
    <!-- Once applied, the shown key has a label of its own. -->
    {#if safety !== null && !(safety === "applied" && write.label.startsWith(`${SHOWN_KEY}=`)) && place !== undefined}
      <g
        class="copy click-through"
        transform="translate({place.x} {place.y})"
        aria-hidden="true"
        data-copy={safety}
        {@attach glide(session, () => wayTo(index))}>
        <EntryChip
          label={isTight(index) ? "" : write.label}
          term={write.entry?.term ?? null}
          {safety}
          {small} />
      </g>
    {/if}
  {/each}
{/key}
