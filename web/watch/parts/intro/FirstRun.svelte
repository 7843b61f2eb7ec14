<script lang="ts">
// The first visit, over the large stage: one heading and one button. After twenty seconds without input the
// page performs the crash itself, because few readers press anything.
import { arcPath, round } from "#web/kit/geometry/angles.ts";
import type { RingLayout } from "#web/kit/geometry/ring_layout.ts";
import { COUNTDOWN_SECONDS } from "#web/watch/state/first_run.svelte.ts";
import { memberByName } from "#core/cluster/frame/reading.ts";
import { getSession } from "#web/watch/state/session.ts";
import FirstRunWords from "./FirstRunWords.svelte";
import Kbd from "#web/kit/Kbd.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { isFocusFree, moveFocus } from "#web/kit/focus_keeper.ts";
import { usesKeys } from "#web/kit/input_mode.ts";

let { layout, width, height }: { layout: RingLayout; width: number; height: number } = $props();

const page = getPage();
const { display, firstRun, operator, player } = getSession();
const run = firstRun;
const text = $derived(page.text.firstRun);
const leader = $derived(display.leader);
const leaderIndex = $derived(display.members.findIndex((member) => member.id === leader?.id));
const leaderPlace = $derived(layout.places[leaderIndex] ?? null);
const crashed = $derived(run.crashed === null ? null : (memberByName(display.frame, run.crashed) ?? null));
const crashedPlace = $derived(
  layout.places[display.members.findIndex((member) => member.id === crashed?.id)] ?? null,
);
const r = $derived(layout.discRadius);

/** The button is to the right of a leader at the top, and under the name of a leader further down. */
const anchor = $derived(run.phase === "before" ? leaderPlace : crashedPlace);
const below = $derived(anchor?.labelSide === "below");
const place = $derived(
  anchor === null
    ? null
    : below
      ? { x: anchor.x, y: anchor.y + r * 2.5 }
      : { x: Math.min(anchor.x + r * 2.65, width - 300), y: anchor.y - r * 1.35 },
);

/** If the hint does not fit below the button, as on most laptops, it goes beside it. */
const tight = $derived(below && place !== null && place.y + 92 > height);

let heroHeight = $state(0);
/** The note on terms is below the words, which reach under it on a low laptop. */
const noteYMin = $derived((height + heroHeight) / 2 + 20);

let seconds = $state(COUNTDOWN_SECONDS);
const counting = $derived(
  run.phase === "before" && run.alone && leader !== null && !display.frame.clock.paused,
);
$effect(() => {
  if (!counting) return;
  const timer = setInterval(() => {
    seconds -= 1;
    if (seconds > 0) return;
    clearInterval(timer);
    if (leader === null) return;
    run.noteSelfCrash(player.lane);
    page.act(operator.actOnLeader("crash"));
  }, 1000);
  return () => clearInterval(timer);
});

/**
 * One follower to explain the ring, and one to explain the term. Neither is the member that the button
 * belongs to.
 */
const followers = $derived(
  display.members
    .map((member, index) => ({ member, place: layout.places[index]! }))
    .filter(({ member }) => member.view?.role === "follower" && member.state === "running"),
);
const explained = $derived(
  run.phase === "before" && leader !== null && width >= 1100 && layout.places.length === 3,
);
const right = $derived(
  followers.reduce(
    (best, one) => (best === null || one.place.x > best.place.x ? one : best),
    null as (typeof followers)[number] | null,
  ),
);
const left = $derived(
  followers.reduce(
    (best, one) => (best === null || one.place.x < best.place.x ? one : best),
    null as (typeof followers)[number] | null,
  ),
);

function followsCrashButton(button: HTMLElement): void {
  if (usesKeys() && isFocusFree()) moveFocus(button);
}
</script>

<div class="hero" bind:offsetHeight={heroHeight}>
  <FirstRunWords />
</div>

{#if explained && right && left && leaderPlace}
  {const mid = $derived({
    x: leaderPlace.x + (right.place.x - leaderPlace.x) * 0.47,
    y: leaderPlace.y + (right.place.y - leaderPlace.y) * 0.47,
  })}
  {const topLeads = $derived(leaderPlace.y < layout.centre.y)}
  {const lowLeft = $derived(left.place.x < layout.centre.x - r)}
  <svg class="notes" aria-hidden="true">
    {#if topLeads}
      <path
        class="lead-line"
        d="M{round(mid.x)} {round(mid.y)}L{round(mid.x + 110)} {round(mid.y - 36)}h14" />
      {@render note(mid.x + 130, mid.y - 40, "start", text.notes.heartbeat)}
    {/if}
    {#if right.place.x > left.place.x}
      <path
        class="lead-line"
        d="M{round(right.place.x + r * 1.22)} {round(right.place.y - r * 0.62)}L{round(
          right.place.x + r * 2.15,
        )} {round(right.place.y - r * 1.1)}h12" />
      {@render note(
        right.place.x + r * 2.15 + 18,
        right.place.y - r * 1.1 - 4,
        "start",
        text.notes.timer(right.member.name),
      )}
    {/if}
    {#if lowLeft}
      {const y = $derived(Math.max(left.place.y + r * 1.15, noteYMin))}
      <circle cx={left.place.x - r * 0.6} cy={left.place.y + r * 0.3} r="2.6" fill="var(--ink)" />
      <path
        class="lead-line dark"
        d="M{round(left.place.x - r * 0.6)} {round(left.place.y + r * 0.3)}L{round(
          left.place.x - r * 2.05,
        )} {round(y)}h-14" />
      {@render note(left.place.x - r * 2.05 - 20, y - 2, "end", text.notes.term(left.member.view?.term ?? 0))}
    {/if}
  </svg>
{/if}

{#snippet note(x: number, y: number, anchorAt: "start" | "end", lines: readonly string[])}
  <text {x} {y} text-anchor={anchorAt}>
    {#each lines as line, index (index)}<tspan class={{ first: index === 0 }} {x} dy={index === 0 ? 0 : 19}>
        {line}
      </tspan>{/each}
  </text>
{/snippet}

{#if place && anchor}
  {#if !below}<svg class="notes" aria-hidden="true">
      <path
        class="lead-line"
        d="M{round(anchor.x + r + 20)} {round(anchor.y - 14)}L{round(place.x)} {round(place.y + 26)}" />
    </svg>{/if}
  <div
    class={["cta", { below, tight }]}
    style:--room="{width - place.x}px"
    style:left="{place.x}px"
    style:top="{place.y}px">
    {#if run.phase === "before" && leader}
      <button type="button" class="btn primary" onclick={() => page.act(operator.actOnLeader("crash"))}>
        {text.crash}<Kbd key="X" />
      </button>
      {#if counting}
        <p class="hstack gap-8 sub size-md nowrap">
          <svg class="dial no-shrink" width="16" height="16" aria-hidden="true">
            <circle cx="8" cy="8" r="6.5" /><path
              d={arcPath({ x: 8, y: 8 }, 6.5, -90 + (1 - seconds / COUNTDOWN_SECONDS) * 360, 270)} />
          </svg>
          {text.countdown(leader.name, seconds)}
        </p>
      {/if}
    {:else if crashed && crashed.state === "stopped"}
      <button
        type="button"
        class="btn"
        onclick={() => page.act(operator.actOn("restart", crashed.name))}
        {@attach followsCrashButton}>
        {text.back(crashed.name)}<Kbd key="X" />
      </button>
      {#if crashed.view}<p class="hstack gap-8 sub size-md nowrap">{text.kept(crashed.view.term)}</p>{/if}
    {/if}
  </div>
{/if}

<style>
.hero {
  position: absolute;
  left: clamp(24px, 6vw, 88px);
  top: 50%;
  transform: translateY(-58%);
  width: clamp(260px, 30vw, 430px);
}
@media (max-height: 819.9px) {
  .hero {
    transform: translate(-4px, -50%);
    max-height: 100%;
    padding: var(--s-4);
    overflow-y: auto;
  }
}
.notes {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  pointer-events: none;
}
.notes text {
  font-size: var(--t-md);
  fill: var(--ink-2);
}
.first {
  font-weight: 700;
  fill: var(--ink);
}
.dark {
  stroke: var(--ink);
}
.cta {
  position: absolute;
}
.cta.below {
  transform: translateX(-50%);
  display: grid;
  justify-items: center;
}
.cta .btn.primary {
  height: 52px;
  padding: 0 var(--s-20);
  font-size: var(--t-lead);
  border-radius: 10px;
  box-shadow: var(--shadow-2);
}
.cta .btn.primary :global(.kbd) {
  border-color: currentColor;
  background: none;
  color: inherit;
  opacity: 0.75;
  margin-left: var(--s-4);
}
.cta .btn:not(.primary) {
  height: 40px;
  padding: 0 var(--s-16);
  font-size: var(--t-md);
  border-radius: 8px;
}
.cta p {
  margin-top: var(--s-8);
}
.tight p {
  position: absolute;
  left: 100%;
  top: 50%;
  width: max-content;
  /* From the button's edge to the window's. */
  max-width: calc(var(--room) - 50% - var(--s-20));
  margin: 0 0 0 var(--s-12);
  white-space: normal;
  translate: 0 -50%;
}
.dial {
  fill: none;
  stroke-width: 2.5;
}
.dial circle {
  stroke: var(--line-strong);
}
.dial path {
  stroke: var(--ink-3);
}
</style>
