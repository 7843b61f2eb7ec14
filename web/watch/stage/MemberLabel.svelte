<script lang="ts">
// A member's name, its role in a word, and a note. The label does not move.
import { round, TWELVE_O_CLOCK } from "#web/kit/geometry/angles.ts";
import { axisWordWidth, wordWidth } from "#web/kit/geometry/text_fit.ts";
import { LABEL_REACH, type Place, type StageForm } from "#web/kit/geometry/ring_layout.ts";
import StackedLabel from "./StackedLabel.svelte";

interface Props {
  place: Place;
  discRadius: number;
  scale: number;
  form: StageForm;
  name: string;
  role: string;
  note: string | null;
  /** Shown below the note, if the note has its own line. */
  secondNote?: string | undefined;
  /** Its name is struck through, which shows even where the role has no room. */
  isRemoved?: boolean;
  crowded: boolean;
  /** The centre of the ring. */
  centreX: number;
}
let {
  place,
  discRadius,
  scale,
  form,
  name,
  role,
  note,
  secondNote,
  isRemoved = false,
  crowded,
  centreX,
}: Props = $props();

const SIZES = {
  large: { name: 16, role: 14, note: 13 },
  hero: { name: 18, role: 16, note: 14 },
  tablet: { name: 15, role: 14, note: 13 },
  phone: { name: 14, role: 13, note: 12 },
  strip: { name: 13, role: 12, note: 12 },
  embed: { name: 13, role: 12, note: 12 },
} as const;
/** Pixels from a phone's uppermost disc to the edge, without the gap between two words. */
const PHONE_LINE = 120;
const PHONE_WIDTH = 390;
/** Between a name, its role and a note. */
const GAP = 8;
const size = $derived(SIZES[form]);
/** Only the uppermost member's role stands beside its name. */
const isSmall = $derived(form === "strip" || form === "embed");
const beside = $derived(place.labelSide === "left" || place.labelSide === "right");
const reach = $derived(
  place.inSite
    ? discRadius + 14 * scale + 2
    : (LABEL_REACH[form] - (form === "hero" && place.labelSide === "below" ? 14 : 4)) * scale,
);
const room = $derived(place.labelRoom);
const nameAndRole = $derived(wordWidth(name, size.name) + GAP + wordWidth(role, size.role));
/** Two labels below a crowded ring move apart, until they do not overlap. */
const leaning = $derived.by(() => {
  if (!crowded || place.labelSide !== "below" || place.inSite) return 0;
  const aside = place.x - centreX;
  // A long role, such as a pre-candidate's, needs more than half of the usual width.
  const missing = (withRole ? Math.max(60, (nameAndRole + GAP) / 2) : 28) - Math.abs(aside);
  return Math.sign(aside) * Math.max(26 * Math.abs(Math.cos((place.angle * Math.PI) / 180)), missing);
});
const x = $derived(
  place.labelSide === "left"
    ? place.x - reach - 4
    : place.labelSide === "right"
      ? place.x + reach + 4
      : place.x + leaning,
);
// Where there is little room the note is left out first, then the role.
const twoLines = $derived(
  note !== null && beside && form !== "phone" && !isSmall && wordWidth(note, size.note) <= room,
);
/** Beside a disc a long role would overlap its neighbours: it takes a line of its own. */
const tall = $derived(
  form === "phone"
    ? beside && axisWordWidth(name + role) > PHONE_LINE - Math.max(PHONE_WIDTH / 2 - centreX, 0)
    : beside && !isSmall && (nameAndRole > room || (twoLines && name.length + role.length > 16)),
);
const oneLineNote = $derived(
  note !== null &&
    !beside &&
    !crowded &&
    !place.inSite &&
    form === "tablet" &&
    nameAndRole + GAP + wordWidth(note, size.note) <= room
    ? note
    : null,
);
const y = $derived(
  place.labelSide === "above"
    ? place.y - reach - 6
    : place.labelSide === "below"
      ? place.y + reach + size.name * 0.8
      : place.y + (tall && twoLines ? -14 : tall || twoLines ? -4 : 5),
);
/** On a narrow stage a long role would leave the stage. The disc's badge shows it too. */
const roleFits = $derived(
  (form !== "phone" && form !== "large") ||
    wordWidth(role, size.role) <= (place.labelSide === "left" ? x : 2 * centreX - x),
);
const anchor = $derived(
  place.labelSide === "left" ? "end" : place.labelSide === "right" ? "start" : "middle",
);
// A crowded phone keeps names only: roles are on the discs.
const withRole = $derived(
  place.inSite
    ? nameAndRole <= room
    : isSmall
      ? place.angle === TWELVE_O_CLOCK && nameAndRole <= room
      : form !== "phone" ||
        (!crowded && (beside || nameAndRole / 2 <= Math.min(place.x, 2 * centreX - place.x))),
);
/** In a crowd, the name is the word next to the disc. */
const isRoleFirst = $derived(crowded && withRole && !tall && !place.inSite && place.x < centreX - 1);
</script>

{#if form === "large" && !crowded && !place.inSite}
  <StackedLabel {place} {reach} {name} {role} {note} {centreX} {isRemoved} />
  <!-- A crowded strip has no room for names: the rows below it show them. -->
{:else if form !== "strip" || !crowded || place.inSite}
  <g class="member-label halo click-through" text-anchor={anchor} aria-hidden="true">
    <text x={round(x)} y={round(y)}>
      {#if isRoleFirst}<tspan class="member-role" font-size={size.role}>{role}</tspan>{/if}
      <tspan class="member-name" class:removed={isRemoved} font-size={size.name} dx={isRoleFirst ? 7 : null}>
        {name}
      </tspan>
      {#if withRole && !tall && !isRoleFirst}<tspan class="member-role" font-size={size.role} dx="7">
          {role}
        </tspan>{/if}
      {#if oneLineNote}<tspan class="member-note" font-size={size.note} dx="9">{oneLineNote}</tspan>{/if}
    </text>
    {#if tall && roleFits}<text class="member-role" x={round(x)} y={round(y + 19)} font-size={size.role}>
        {role}
      </text>{/if}
    {#if twoLines}<text
        class="member-note"
        x={round(x)}
        y={round(y + (tall ? 38 : 19))}
        font-size={size.note}>
        {note}
      </text>{/if}
    {#if twoLines && secondNote && !crowded && wordWidth(secondNote, size.note) <= room}
      <text class="member-note" x={round(x)} y={round(y + (tall ? 56 : 37))} font-size={size.note}>
        {secondNote}
      </text>
    {/if}
  </g>
{/if}

<style>
.removed {
  text-decoration: line-through;
}
.halo {
  stroke-width: 3px;
}
</style>
