<script lang="ts">
// Draws the newest write at each member that has it, in the same style as its cell in the log.
import type { RingLayout } from "#web/kit/geometry/ring_layout.ts";
import { shownCopy, type WriteProgress } from "#web/watch/model/write_progress.ts";
import { getSession } from "#web/watch/state/session.ts";
import EntryChip from "#web/watch/drawings/ring/EntryChip.svelte";
import { type Glide, glide } from "./glide.ts";
import { copyPlace, isSmallDisc } from "#web/watch/drawings/geometry/disc_parts.ts";
import { middleOf } from "#web/watch/drawings/geometry/room.ts";
import type { Word } from "#web/watch/drawings/words/word.ts";

interface Props {
  write: WriteProgress;
  layout: RingLayout;
  words: readonly Word[];
}
let { write, layout, words }: Props = $props();

const { display } = getSession();
const labels = $derived(
  layout.places.map((_, index) => words.find(({ kind, member }) => kind === "copy" && member === index)),
);
const places = $derived(
  labels.map((word, index) => (word ? middleOf(word.box) : copyPlace(layout.places[index]!, layout))),
);
const indexOf = (id: string | null | undefined) => display.members.findIndex((member) => member.id === id);

/** Where no messages are drawn, the copies come from the leader. */
function wayTo(index: number): Glide | null {
  const leader = indexOf(write.entry?.leader);
  const from = display.tooFast && index !== leader ? places[leader] : undefined;
  return from ? { atMs: write.atMs, from, to: places[index]!, turn: 0 } : null;
}
</script>

{#key write.id}
  {#each places as place, index (index)}
    {const safety = $derived(shownCopy(write, index))}
    {#if safety !== null}
      <g
        class="copy click-through"
        transform="translate({place.x} {place.y})"
        aria-hidden="true"
        data-copy={safety}
        {@attach glide(display, () => wayTo(index))}>
        <EntryChip
          label={labels[index]?.lines[0]!.text ?? ""}
          term={write.entry?.term ?? null}
          {safety}
          small={isSmallDisc(layout)} />
      </g>
    {/if}
  {/each}
{/key}
