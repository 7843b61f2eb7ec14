<script lang="ts">
// Draws an exercise's call with the stage's symbols. What the function decides is dashed, in the accent
// colour.
import DiscFace from "#web/kit/DiscFace.svelte";
import type { Exercise } from "../core/verdict.ts";
import { flightPose } from "#web/kit/geometry/flight.ts";
import { CROWN } from "#web/kit/geometry/marks.ts";
import type { WriteStrings } from "./en.ts";
import { SITUATION, situationOf } from "./situations.ts";
import MessageMark from "#web/kit/MessageMark.svelte";

let { exercise, text }: { readonly exercise: Exercise; readonly text: WriteStrings } = $props();

/** Width of a letter of code. */
const LETTER = 6.7;
const ENDS = { discRadius: 18, scale: 1, laneOffset: 8 };
const marks = $derived(situationOf(exercise));
const called = $derived(`${exercise.functionName}?`);
/** Clamps the centre of a label so that the label stays inside the picture. */
const inside = (x: number, width: number) =>
  Math.min(Math.max(x, width / 2 + 1), SITUATION.width - width / 2 - 1);
const hue = (term: number | null) => (term === null ? "termless" : `t${term % 6}`);
</script>

<!-- The table of arguments has the same in words. -->
<svg
  class="full-width mb-16"
  viewBox="0 0 {SITUATION.width} {SITUATION.height}"
  aria-hidden="true"
  data-situation={exercise.decision}>
  {#each marks as mark, at (at)}
    {#if mark.kind === "member"}
      {const { x, y, r, role, term } = $derived(mark)}
      <g class={hue(term)} transform="translate({x} {y})">
        {#if role === "client"}<rect
            class="message hollow"
            x={-r}
            y={-r}
            width={2 * r}
            height={2 * r}
            rx="7" />
        {:else}<DiscFace radius={r} outline={role} />{/if}
        {#if term !== null}<text class="disc-number text-middle" y={r * 0.26} font-size={r * 0.72}>
            {term}
          </text>{/if}
        {#if role === "leader"}<g class="badge" transform="translate({r * 0.8} {-r * 0.8}) scale(0.8)">
            <circle r="9.5" /><path class="face" d={CROWN} />
          </g>{/if}
      </g>
    {:else if mark.kind === "message"}
      {const [from, middle, to] = $derived(
        [0, 0.5, 1].map((share) => flightPose(mark.from, mark.to, share, ENDS)),
      )}
      {const angle = $derived((Math.atan2(to!.alongY, to!.alongX) * 180) / Math.PI)}
      <g class={{ would: mark.would }}>
        <path class="way" d="M{from!.x} {from!.y}L{to!.x} {to!.y}" />
        <path class="arrow" d="M-6 -4L0 0L-6 4" transform="translate({to!.x} {to!.y}) rotate({angle})" />
        <g transform="translate({middle!.x} {middle!.y})">
          <MessageMark shape={mark.shape} reply={mark.reply} scale={0.9} />
        </g>
      </g>
    {:else if mark.kind === "cell"}
      <g class={hue(mark.term)} transform="translate({mark.x} {mark.y})">
        <rect class="cell {mark.safety}" x={-mark.width / 2} y="-12" width={mark.width} height="24" rx="3" />
        {#if mark.safety === "applied"}<path class="cell-corner" d="M{mark.width / 2 - 8} 12h8v-8Z" />{/if}
        <text class="cell-term text-middle" y="4">{mark.text}</text>
      </g>
    {:else if mark.kind === "line"}
      <path class="line {mark.style}" d={mark.d} />
    {:else if mark.kind === "argument"}
      <text
        class="mono argument chart-label text-middle"
        x={inside(mark.x, mark.name.length * LETTER)}
        y={mark.y}>
        {mark.name}
      </text>
    {:else if mark.kind === "call"}
      {const width = $derived(called.length * LETTER + 16)}
      <g class="call" transform="translate({inside(mark.x, width)} {mark.y})">
        <rect class="accent-fill" x={-width / 2} y="-11" {width} height="22" rx="11" /><text
          class="mono chart-label text-middle"
          y="4">
          {called}
        </text>
      </g>
    {:else}
      <text class="note text-middle" x={mark.x} y={mark.y}>
        {mark.kind === "word" ? text.situation[mark.word] : mark.name}
      </text>
    {/if}
  {/each}
</svg>

<style>
svg {
  max-width: 520px;
  overflow: visible;
}
.termless {
  --hue: var(--hover);
  --hue-ink: var(--ink);
}
.call text {
  fill: var(--on-accent);
}
.way,
.line {
  fill: none;
  stroke: var(--ink-4);
}
.timer {
  stroke: var(--ink-2);
  stroke-width: 3.5;
}
.would {
  --msg: var(--accent);
}
.would .way,
.line.would {
  stroke: var(--accent);
  stroke-width: 1.5;
  stroke-dasharray: 5 4;
}
</style>
