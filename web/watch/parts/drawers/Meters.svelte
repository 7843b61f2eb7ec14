<script lang="ts">
// Charts six metrics of the last minute. If the previous cluster had a different size, its curves are drawn
// faintly for comparison.
import { electionCountsOf, latest, type Meters, type Series } from "#web/watch/model/meters.ts";
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import type { MemberId } from "#core/base/ids.ts";
import { getSession } from "#web/watch/state/session.ts";
import { panelStrings } from "#web/text/panels.ts";
import IconButton from "#web/kit/IconButton.svelte";
import ClientPanel from "./ClientPanel.svelte";
import Meter from "./Meter.svelte";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { display, player, recorders } = getSession();
const strings = $derived(panelStrings(page.language));
const text = $derived(strings.meters);

/** Real milliseconds between two readings. */
const READ_MS = 250;
let beat = $state(0);
$effect(() => {
  const timer = setInterval(() => (beat += 1), READ_MS);
  return () => clearInterval(timer);
});
const meters = $derived.by(() => {
  void beat;
  return recorders.measure(player.now());
});
const shown = (series: Series, digits = 0): string => {
  const value = latest(series);
  return value === null ? "–" : value.toLocaleString("en", { maximumFractionDigits: digits });
};
const won = $derived(meters.elections.filter(({ winner }) => winner !== null));
const election = $derived(won.at(-1));
const outage = $derived(meters.outages[meters.outages.length - 1] ?? null);
const before = $derived(recorders.before);
/** Returns the previous cluster's curve and latest value for a metric, if they were kept. */
const ghost = (seriesOf: (meters: Meters) => Series, digits = 0) => {
  if (before === null) return null;
  const series = seriesOf(before.meters);
  return { series, text: text.before(before.size, shown(series, digits)) };
};
const line = (series: Series, name = "") => ({ series, dashed: false, name });
const common = $derived({ outages: meters.outages, outageWord: "", from: text.from, now: text.now });
/** Returns the props for a chart with one curve. */
const simple = (name: "writes" | "messages" | "bytes" | "syncs", unit: string, digits = 0) => ({
  ...common,
  unit,
  title: text[name],
  value: shown(meters[name], digits),
  lines: [line(meters[name])],
  ghost: ghost((earlier) => earlier[name], digits),
});
</script>

<div class="meters region">
  <header class="hstack baseline gap-12">
    <h2>{text.title}</h2>
    <span class="sub">{text.how}</span><span class="grow"></span>
    {#if before}
      <span class="sub overlay hstack inline gap-6" data-overlay={before.size}>
        <svg width="20" height="8" aria-hidden="true"><path class="ghost" d="M1 4H19" /></svg>{text.overlay(
          before.size,
        )}
      </span>
      <IconButton icon="close" label={text.overlayOff} size={14} onclick={() => recorders.forgetBefore()} />
    {/if}
  </header>
  <ClientPanel {strings} />
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="row region scrolls-x" role="region" aria-label={text.how} tabindex="0">
    <Meter
      {...simple("writes", text.second)}
      outageWord={outage ? text.noLeader(outage[0] - outage[1]) : ""} />
    <Meter
      {...common}
      title={text.commit}
      value={shown(meters.commitHalf, 1)}
      unit={text.half(shown(meters.commitMost, 1))}
      lines={[line(meters.commitHalf, "half"), { series: meters.commitMost, dashed: true, name: "most" }]}
      ghost={ghost(({ commitHalf }) => commitHalf, 1)} />
    <Meter {...simple("messages", text.second)} />
    <Meter {...simple("bytes", text.kilobytes, 1)} />
    <Meter {...simple("syncs", text.second)} />
    <Meter
      {...common}
      title={text.elections}
      value={String(meters.elections.length)}
      unit={election
        ? text.wins(memberNameOf(display.frame, election.winner as MemberId), election.term, won.length)
        : text.minute}
      lines={[line(electionCountsOf(meters))]}
      ghost={null} />
  </div>
</div>

<style>
.meters {
  grid-template-rows: auto auto minmax(0, 1fr);
}
header {
  padding: var(--s-8) var(--s-20) var(--s-2);
}
header :global(.ibtn) {
  align-self: center;
  margin-left: -6px;
}
.ghost {
  stroke: var(--ink-4);
  stroke-width: 1.5;
}
.row {
  grid-template: auto minmax(50px, 1fr) / repeat(6, minmax(152px, 1fr));
  padding: var(--s-8) var(--s-4) var(--s-6) var(--s-2);
}
@media (max-width: 799.9px) {
  .row {
    grid-template: none / repeat(2, minmax(0, 1fr));
    grid-auto-rows: 190px;
  }
}
</style>
