<script lang="ts">
// The labelled actions under the stage. Each keeps its place, and the filled one is the natural next step.
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import { SHOWN_KEY } from "#core/member/view/view.ts";
import Icon from "#web/kit/Icon.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import { undoName } from "./undo_name.ts";
import { undoWithNotice } from "./undo_with_notice.ts";
import { timingChangeOf } from "#core/cluster/frame/reading.ts";

const page = getPage();
const { clients, display, operator, panels, presses } = getSession();
const text = $derived(page.text.watch);
const { isReal } = $derived(display);
const canCrash = $derived(display.frame.reported?.actions?.includes("crash") ?? true);
const isBroken = $derived(display.topology.cuts.length + (display.topology.troubles?.length ?? 0) > 0);
const down = $derived.by(
  withStableIdentity(() =>
    display.members
      .filter(({ state, wiped }) => (state === "stopped" && !wiped) || state === "paused")
      .map(
        ({ id, name, state }) =>
          ({ member: id, name, kind: state === "paused" ? "resume" : "restart" }) as const,
      ),
  ),
);
let width = $state(0);
const isCompact = $derived(width < 890);
const hasTwoRows = $derived(page.phone || width < 620);
const undoable = $derived(operator.undoableIn(display.moment.lane));
const isTimingChanged = $derived(timingChangeOf(display.frame) !== undefined);
const hasLeader = $derived(display.leader !== null);
const nextValue = $derived(clients.own.nextValue(display.frame));

function open(
  kind: "write" | "read" | "crash" | "cluster",
  { currentTarget }: { currentTarget: Element },
): void {
  const { left, top } = currentTarget.parentElement!.getBoundingClientRect();
  panels.openMenu({ kind, x: left - 10, y: top });
}

function crashOrRecover(): void {
  const recoveries = down.map(({ kind, member }) => ({ kind, member }));
  page.act(down.length === 0 ? operator.actOnLeader("crash") : operator.act(...recoveries));
}

const crashLabel = $derived.by(() => {
  const [first] = down;
  if (first === undefined) return page.text.firstRun.crash;
  return down.length === 1 ? text[first.kind](first.name) : text.bringAllBack;
});
</script>

{#snippet choices(kind: "write" | "read" | "crash", isPrimary = false)}
  <button
    type="button"
    class={["btn arrow", { primary: isPrimary }]}
    aria-haspopup="menu"
    aria-label={text.choices[kind]}
    title={text.choices[kind]}
    onclick={(event) => open(kind, event)}>
    <Icon name="down" size={14} />
  </button>
{/snippet}

<div class="actions on-panel" role="group" aria-label={text.actions} bind:clientWidth={width}>
  <div
    class={[
      "buttons",
      { compact: isCompact && !hasTwoRows, "two-rows": hasTwoRows, tight: width < 350, real: isReal },
    ]}>
    <span class="write">
      <button type="button" class="btn" data-tool="write" onclick={() => page.act(clients.own.writeNext())}>
        {text.write(`${SHOWN_KEY}=${nextValue}`)}
      </button>{@render choices("write")}
    </span>
    <span class="read">
      <button type="button" class="btn" data-tool="read" onclick={() => page.act(clients.own.readShown())}>
        {text.read(SHOWN_KEY)}
      </button>{@render choices("read")}
    </span>
    {#if canCrash}<span class="crash">
        <button
          type="button"
          class={["btn", { primary: !isBroken && (hasLeader || down.length > 0) }]}
          data-tool="crash"
          data-once
          aria-disabled={!hasLeader && down.length === 0}
          onclick={crashOrRecover}>
          {crashLabel}
        </button>{@render choices("crash", !isBroken && (hasLeader || down.length > 0))}
      </span>{/if}
    <span class="partition">
      <button
        type="button"
        class="btn"
        data-tool="cluster"
        aria-haspopup="menu"
        onclick={(event) => open("cluster", event)}>
        {text.partition}<Icon name="down" size={14} />
      </button>
    </span>
    {#if display.canSetTiming}
      <span class="timing">
        <button
          type="button"
          class={["btn relative", { changed: isTimingChanged }]}
          data-tool="timing"
          aria-label={isTimingChanged ? text.timingChanged : text.timing}
          aria-expanded={panels.timingOpen}
          onclick={() => (panels.timingOpen ? panels.closeTiming() : panels.showTiming())}>
          {text.timing}
        </button>
      </span>
    {/if}
    <span class="heal">
      <button
        type="button"
        class={["btn", { primary: isBroken }]}
        data-tool="heal"
        aria-disabled={!isBroken}
        aria-label={text.heal}
        onclick={() => isBroken && page.act(operator.act({ kind: "heal" }))}>
        {width < 790 ? page.text.stage.heal : text.heal}
      </button>
    </span>
    {#if !isReal}
      <span class="undo">
        <button
          type="button"
          class="btn"
          data-tool="undo"
          title={undoable && text.undoTitle(undoName(undoable, { page, presses }))}
          aria-disabled={undoable === null}
          onclick={() => page.act(undoWithNotice({ page, operator, presses }))}>
          {text.undo}
        </button>
      </span>
    {/if}
  </div>
</div>

<style>
.actions {
  min-width: 0;
  padding: var(--s-4) var(--s-12) var(--s-8);
}
.buttons {
  display: flex;
  justify-content: center;
  gap: var(--s-8);
}
span {
  display: flex;
}
.write {
  min-width: 134px;
}
.crash {
  min-width: 172px;
}
.btn {
  flex: auto;
  height: var(--action-height, max(38px, var(--hit)));
  border-radius: var(--r-md);
  font-size: var(--t-md);
  font-weight: var(--w-bold);
}
.btn:not(:last-child) {
  border-radius: var(--r-md) 0 0 var(--r-md);
}
.arrow {
  /* Firefox leaves a flex basis out of the width of the pair. */
  flex: none;
  width: 32px;
  padding: 0;
  border-left: 0;
  border-radius: 0 var(--r-md) var(--r-md) 0;
}
.arrow.primary {
  margin-left: 1px;
}
[aria-expanded="true"] {
  border-color: var(--accent);
  background: var(--accent-wash);
}
.changed::after {
  content: "";
  position: absolute;
  inset: var(--s-4) var(--s-4) auto auto;
  border: 3.5px solid var(--accent);
  border-radius: 50%;
}
.compact {
  gap: var(--s-4);
}
.compact .btn {
  padding: 0 var(--s-6);
  font-size: var(--t-sm);
}
.compact .arrow {
  width: 26px;
  padding: 0;
}
.compact .write {
  min-width: 100px;
}
.compact .crash {
  min-width: 142px;
}
.two-rows {
  display: grid;
  grid-template-columns: 35fr 23fr 14fr;
  gap: var(--s-6);
}
.two-rows.real {
  grid-template-columns: 1fr 1fr;
}
.two-rows.real .crash {
  grid-column: 1 / -1;
}
.two-rows span {
  min-width: auto;
}
.two-rows .undo {
  grid-area: 1 / 3;
}
.two-rows .btn:not(.arrow) {
  padding: 0 var(--s-4);
}
/* With Timing, the first row has four buttons and the second three, so they share no columns. */
.two-rows:has(.timing) {
  display: flex;
  flex-wrap: wrap;
  gap: 3px var(--s-4);
}
.two-rows:has(.timing)::after {
  content: "";
  flex-basis: 100%;
}
.two-rows span {
  flex: var(--share, 16) 1 0;
}
.two-rows :is(.write, .crash) {
  --share: 36;
}
.two-rows :is(.read, .partition) {
  --share: 26;
}
.two-rows:has(.timing) :is(.crash, .partition, .heal) {
  order: 1;
}
.tight .btn {
  font-size: var(--t-sm);
}
.tight .arrow {
  width: 30px;
}
@media (max-width: 799.9px) {
  .btn {
    height: 44px;
  }
  .arrow {
    width: clamp(30px, 11.3vw, 44px);
  }
}
</style>
