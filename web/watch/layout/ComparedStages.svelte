<script lang="ts">
// Shows two runs with a common history side by side, and says where they diverge.
import { getSession } from "../state/session.ts";
import { divergenceOf } from "../state/runs/divergence.ts";
import { divergenceCaptions } from "../text/event_name.ts";
import type { Lane } from "../model/lane.ts";
import BesideStage from "./BesideStage.svelte";
import LogMatrix from "../parts/log/LogMatrix.svelte";
import Notice from "#web/shell/Notice.svelte";
import Stage from "../parts/stage/Stage.svelte";
import { getPage } from "#web/app/page.svelte.ts";

/** `names` labels the two runs. By default they are numbered. */
let { names }: { readonly names?: readonly [string, string] } = $props();
const page = getPage();
const { display, player, stageLock } = getSession();
const text = $derived(page.text.runs);
const beside = $derived(player.runs.beside);
const parting = $derived(player.runs.divergence);
// At every frame, and not only at an event: a run also differs by having no event where the other has one.
$effect(() => {
  void display.frame;
  player.runs.findDivergence(divergenceOf);
});
/** Set once the stage has gone past the end of the other run, whose picture then stands still. */
const endedMs = $derived.by(() => {
  const toMs = beside?.cluster.span?.toMs ?? Infinity;
  return Math.floor(display.moment.nowMs) > toMs ? toMs : null;
});
const seconds = (ms: number) => (ms / 1000).toFixed(3);
/** The gallery's two runs are named "with the rule" and "without the rule". */
const called = (lane: Lane) =>
  names
    ? names[lane === beside ? 1 : 0]
    : player.runs.besideIsOther
      ? lane === beside
        ? text.correctRaft
        : text.ownRaft
      : (stageLock.overlay.laneName?.(lane) ?? text.lane(lane.id + 1));
/** Labels beside the members need this width; in a narrower half they are below. */
const FORM_WIDTH_MIN = 640;
let width = $state(0);
/** With more members, labels below the discs would overlap, so only the names are shown, beside the discs. */
const BELOW_COUNT_MAX = 3;
const form = $derived(
  width >= FORM_WIDTH_MIN
    ? "tablet"
    : page.phone || display.members.length <= BELOW_COUNT_MAX
      ? "phone"
      : "embed",
);
const captions = $derived(parting && divergenceCaptions(parting, display.frame, page.text));
</script>

{#if beside}
  <div class="twin region relative clips" data-twin>
    <p class="parting small-label text-center" data-parting>
      {#if player.runs.besideIsOther}&nbsp;{:else if parting}<button
          type="button"
          class="btn sm"
          onclick={() => page.act(player.seek(parting.atMs))}>
          {text.partedAt(seconds(parting.atMs))}
        </button>{:else if endedMs !== null}{text.endsAt(
          called(beside),
          seconds(endedMs),
        )}{:else}{text.notParted}{/if}
    </p>
    <section class="half region" aria-label={called(player.lane)} bind:clientWidth={width}>
      <header>
        <h2>{called(player.lane)}</h2>
        <p class="sub">
          {captions?.[0]}
        </p>
      </header>
      <Stage {form} run={called(player.lane)} />
      <LogMatrix run={called(player.lane)} />
    </section>
    <section class="half region" aria-label={called(beside)}>
      <header>
        <h2>{called(beside)}</h2>
        <p class="sub">
          {captions?.[1]}
        </p>
      </header>
      {#key beside}<BesideStage lane={beside} {form} run={called(beside)} />{/key}
    </section>
    <Notice />
  </div>
{/if}

<style>
.twin {
  flex: 1;
  grid-template: auto minmax(0, 1fr) / 1fr 1fr;
}
.half {
  grid-template: auto minmax(150px, 1fr) minmax(150px, 34%) / minmax(0, 1fr);
  overflow: hidden auto;
}
.half + .half {
  border-left: 1px solid var(--line-strong);
}
.half :global(.matrix) {
  padding-inline: var(--s-8);
}
header {
  padding: var(--s-12) var(--s-20) 0;
}
header p {
  min-height: 20px;
}
.parting {
  grid-column: 1 / -1;
  padding: var(--s-8);
  border-bottom: 1px solid var(--line);
}
/* On a phone in landscape, each stage needs all the height that is left. */
@media (max-height: 619.9px) {
  .parting {
    padding-block: 0;
  }
  header {
    display: flex;
    align-items: baseline;
    gap: var(--s-8);
    padding: var(--s-4) var(--s-12) 0;
  }
  header h2 {
    flex: none;
  }
  header p {
    font-size: var(--t-sm);
    line-height: 16px;
  }
}
</style>
