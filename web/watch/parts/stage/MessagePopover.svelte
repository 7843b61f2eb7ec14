<script lang="ts">
// The content and state of a message. The popover stays after the message has landed.
import { getSession } from "#web/watch/state/session.ts";
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import type { FrameFate } from "#core/cluster/actions/actions.ts";
import { panelStrings } from "#web/text/panels.ts";
import Popover from "#web/kit/Popover.svelte";
import IconButton from "#web/kit/IconButton.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { paperFields } from "./paper_fields.ts";
import type { Flight } from "#core/cluster/frame/frame.ts";

const page = getPage();
const { display, operator, panels, player, recorders } = getSession();
const text = $derived(panelStrings(page.language).message);
const WIDTH = 290;

const asked = $derived(panels.message);
const flight = $derived.by(() => {
  const isAsked = ({ messageId }: Flight) => messageId === asked?.messageId;
  // A branch or a link has not recorded the messages of its past.
  const shown = display.frame.flights.find(isAsked);
  return asked === null ? null : (recorders.recorder.flights.findLast(isAsked) ?? shown ?? null);
});
const nowMs = $derived(display.moment.nowMs);
const flying = $derived(
  flight !== null && !flight.dropped && (flight.held === true || nowMs < flight.deliverAtMs),
);
const live = $derived(player.kind === "live");
const FATES = $derived(
  flight?.held
    ? (["deliver", "duplicate", "drop"] as const)
    : (["hold", "drop", "duplicate", "deliver"] as const),
);

function steer(what: FrameFate): void {
  if (flight === null) return;
  page.act(operator.steer(flight, what));
  panels.closeMessage();
}
const fate = $derived(
  flight === null
    ? ""
    : flight.held
      ? text.held
      : flight.dropped
        ? text.lost
        : nowMs < flight.deliverAtMs
          ? text.flying(Math.ceil(flight.deliverAtMs - nowMs))
          : text.landed,
);
const at = $derived({ x: (asked?.x ?? 0) + 14, y: (asked?.y ?? 0) - 20 });
</script>

{#if flight}
  <Popover class="float" label={text.label} {at} width={WIDTH} onclose={() => panels.closeMessage()}>
    <div class="message">
      <div class="head spread align-top gap-8 mb-4">
        <span>
          <b>
            {page.text.pair(
              text.kinds[flight.kind],
              `${memberNameOf(display.frame, flight.from)} → ${memberNameOf(display.frame, flight.to)}`,
            )}
          </b> <span class="sub">{fate}</span>
        </span>
        <IconButton icon="close" label={text.close} size={14} onclick={() => panels.closeMessage()} />
      </div>
      <dl class="dl">
        {#each paperFields(flight, display.frame.plan) as [name, value] (name)}<dt
            class="mono"
            translate="no">
            {name}
          </dt>
          <dd>{value}</dd>{/each}
        <dt>{text.says}</dt>
        <dd>{page.text.stage.summary(flight)}</dd>
        <dt>{text.sent}</dt>
        <dd>{(flight.sentAtMs / 1000).toFixed(3)} s</dd>
        <dt>{flight.dropped ? text.wouldLand : text.lands}</dt>
        <dd>{(flight.deliverAtMs / 1000).toFixed(3)} s</dd>
        {#if flight.sizeBytes !== undefined}<dt>{text.size}</dt>
          <dd>{text.bytes(flight.sizeBytes)}</dd>{/if}
      </dl>
      {#if flying}
        <p class="fates touch-targets hstack wrap gap-6" role="group" aria-label={text.fate}>
          {#each FATES as one (one)}<button
              type="button"
              class="btn sm"
              data-fate={one}
              onclick={() => steer(one)}>
              {text.fates[one]}
            </button>{/each}
        </p>
        {#if live}<p class="sub">{text.branches}</p>{/if}
      {/if}
    </div>
  </Popover>
{/if}

<style>
.message {
  padding: var(--s-4) var(--s-8) var(--s-8);
}
.head {
  display: flex;
}
.head :global(.ibtn) {
  margin: -4px -8px 0 0;
}
.fates {
  margin: var(--s-8) 0 var(--s-4);
}
dd {
  max-width: 190px;
}
@media (max-width: 799.9px) {
  .head :global(.ibtn) {
    min-width: 44px;
    min-height: 44px;
    margin: -8px -14px 0 0;
  }
}
</style>
