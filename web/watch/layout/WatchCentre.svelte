<script lang="ts">
// The headline, the stage, the log and the actions. The log is beside the stage, or under it in a narrow window.
import { getPage } from "#web/app/page.svelte.ts";
import Boundary from "#web/kit/Boundary.svelte";
import type { StageForm } from "#web/kit/geometry/ring_layout.ts";
import FirstRun from "../parts/intro/FirstRun.svelte";
import { getSession } from "../state/session.ts";
import { siteViewFor } from "../drawings/sites/site_view.svelte.ts";
import Stage from "../parts/stage/Stage.svelte";
import { afterIntro } from "./after_intro.svelte.ts";
import type { Source } from "./source.ts";

interface Props {
  /** The intro shows the stage alone. */
  readonly isIntro: boolean;
  /** The window has no column of words. A button shows them in the log's place. */
  readonly isFolded: boolean;
  readonly source?: Source | undefined;
}
let { isIntro, isFolded, source }: Props = $props();

/** In CSS pixels: the width for the stage and the log side by side, and the height for a stage with labels. */
const SIDE_BY_SIDE_WIDTH_MIN = 700;
const LARGE_HEADLINE_WIDTH_MIN = 900;
const LABELLED_HEIGHT_MIN = 440;
/** Below this, as on a phone in landscape, a stacked stage would push the buttons out of view. */
const STACKED_HEIGHT_MIN = 340;
const TIMING_HEIGHT = 420;
const KEYS_HEIGHT = 480;
const SWITCH_HEIGHT = 36;

const page = getPage();
const { display, panels, stories } = getSession();
const { ActionBar, FoldedColumn, Headline, LazyTiming, LegendButton, LogMatrix } = $derived(afterIntro.parts);
const allControls = $derived(page.settings.allControls && !source);
const hasTiming = $derived(panels.timingOpen && display.canSetTiming && !stories.current);
const hasKeys = $derived(source !== undefined && panels.phoneTab === "keys");
let width = $state(0);
let height = $state(0);
const isLow = $derived(height < LABELLED_HEIGHT_MIN);
const isTall = $derived(height >= STACKED_HEIGHT_MIN + TIMING_HEIGHT);
const isNarrow = $derived(width < SIDE_BY_SIDE_WIDTH_MIN);
const hasDrawer = $derived(panels.drawers.length > 0);
const isFlat = $derived(!isIntro && !hasDrawer && isNarrow && height > 0 && height < STACKED_HEIGHT_MIN);
const form = $derived.by((): StageForm => {
  if (isIntro) return "hero";
  if (hasDrawer && (isLow || isNarrow)) return "strip";
  if (isFlat) return "phone";
  return isNarrow ? "tablet" : "large";
});
const logHeight = $derived.by(() => {
  if (hasKeys) return KEYS_HEIGHT;
  if (hasTiming && isTall) return TIMING_HEIGHT;
  return Math.max(196, 90 + display.members.length * 23) + (source ? SWITCH_HEIGHT : 0);
});
</script>

{#snippet logOrTiming()}
  {#if hasTiming}<LazyTiming />{:else}<LogMatrix showsCounts={allControls && form !== "strip"} />{/if}
{/snippet}

<div
  class={[
    "centre region",
    {
      intro: isIntro,
      stacked: form === "tablet",
      small: isLow || width < LARGE_HEADLINE_WIDTH_MIN,
      flat: isFlat,
      folded: isFolded,
      low: isLow && !isFolded,
      timed: hasTiming && !isTall,
      sited: siteViewFor(display.topology) !== null,
    },
  ]}
  style:--log-height="{logHeight}px"
  bind:offsetWidth={width}
  bind:offsetHeight={height}>
  {#if !isIntro && !stories.current}<div class="state">
      <Boundary><Headline isWide /></Boundary>
    </div>{/if}
  {#if !isIntro}<div class="legend-button"><LegendButton /></div>{/if}
  <Boundary>
    <Stage {form} hasLog={!isIntro && !hasTiming && !hasKeys}>
      {#snippet children(layout, box)}
        {#if isIntro}<FirstRun {layout} width={box.width} height={box.height} />
        {/if}
        {#if source}{@render source.overStage(
            layout,
            box.words.map((word) => word.box),
          )}{/if}
      {/snippet}
    </Stage>
  </Boundary>
  {#if !isIntro}
    {#if !stories.current && !display.isOnlyWatched}<Boundary><ActionBar /></Boundary>{/if}
    <Boundary>
      {#if isFolded}<FoldedColumn {hasTiming}>{@render logOrTiming()}</FoldedColumn>
      {:else if source}<div class="room region">{@render source.keys(logOrTiming)}</div>
      {:else}{@render logOrTiming()}{/if}
    </Boundary>
  {/if}
</div>

<style>
.centre {
  --headline-size: var(--t-2xl);
  --sides-size: var(--t-head);
  --headline-height: 100px;
  flex: 1;
  grid-template:
    "state state" auto "stage log" minmax(150px, 1fr) "actions actions" auto / minmax(0, 1fr)
    54%;
}
.intro {
  grid-template: "stage" minmax(0, 1fr) / minmax(0, 1fr);
}
.stacked {
  grid-template: "state" auto "stage" minmax(210px, 1fr) "actions" auto "log" var(--log-height) / minmax(
      0,
      1fr
    );
  overflow-y: auto;
}
.flat {
  grid-template:
    "stage state" 120px "stage actions" max-content
    "log log" var(--log-height) "legend legend" auto / minmax(0, 1fr) 330px;
  overflow-y: auto;
}
/* The stage has the height of the headline too. */
.folded {
  grid-template:
    "stage stage state" auto "stage stage log" minmax(0, 1fr)
    "stage stage foot" auto "fold actions actions" auto
    / auto minmax(0, 1fr) 50%;
}
.small {
  --headline-size: var(--t-lead);
  --sides-size: var(--t-lead);
  --headline-height: 84px;
}
.low {
  --headline-height: 56px;
}
.sited:not(.low) .state {
  height: calc(var(--headline-height) + 2 * var(--lh-md));
}
/* Its height depends on the window alone, so the stage and the buttons never move. */
.state {
  grid-area: state;
  height: var(--headline-height);
  /* At the right is the Legend button. */
  padding: var(--s-12) 84px 0 var(--s-24);
}
.small .state {
  padding-top: var(--s-6);
}
.folded .state {
  --sides-size: var(--t-lg);
  padding-left: var(--s-12);
}
.flat .state {
  --sides-size: var(--t-lg);
  --detail-size: var(--t-sm);
  --detail-line: 18px;
  height: 120px;
  padding-inline: var(--s-12) 0;
}
.legend-button {
  z-index: 2;
  grid-area: 1 / 1 / 3 / -1;
  place-self: start end;
  margin: var(--s-12);
}
.flat > :global(.stage) {
  min-height: 220px;
}
/* A story has its words and its button in the column. */
.flat:not(:has(> .state)) > :global(.stage) {
  grid-column: 1 / -1;
}
.flat .legend-button {
  grid-area: legend;
}
.centre:not(.small) .state :global(h2[data-step]) {
  font-size: var(--t-3xl);
}
.centre > :global(.stage) {
  grid-area: stage;
}
.room,
.centre > :global(.matrix) {
  grid-area: log;
  margin: 0 var(--s-6);
}
.centre > :global(.timing-panel) {
  grid-area: log;
  margin: 0 var(--s-12) var(--s-4);
}
/* Unless the window is tall, the panel would be out of sight under the stage. */
.stacked.timed {
  grid-template:
    "state state" auto "stage log" minmax(150px, 1fr) "actions actions" auto / minmax(0, 1fr)
    340px;
}
/* However low the window is, both rows of buttons end above the stage. */
.flat.timed {
  grid-template-areas: "log state" "log actions" "stage stage" "legend legend";
  grid-template-rows: 120px max(100% - 120px, 108px) 240px auto;
}
.centre > :global(.actions) {
  grid-area: actions;
}
</style>
