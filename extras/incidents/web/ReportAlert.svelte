<script lang="ts">
// The last section of a report: the alert rule that detects this incident, and a chart of its value.
import { line, scaleLinear } from "d3";
import { byKind } from "#core/base/by_kind.ts";
import { alertOf, alertOutcome, type AlertSeries, outageAtMs, ruleText } from "../core/alerts.ts";
import type { DrillReport } from "../core/report/report.ts";
import { timeOfDay } from "./drill_lanes.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { IncidentsStrings } from "./en.ts";
import { panelStrings } from "#web/text/panels.ts";
import CopyButton from "#web/kit/CopyButton.svelte";

interface Props {
  readonly report: DrillReport;
  readonly alert: AlertSeries;
  readonly text: IncidentsStrings["result"]["alert"];
}
let { report, alert, text }: Props = $props();
const page = getPage();
const [WIDTH, HEIGHT] = [400, 64];
const { threshold } = $derived(alertOf(alert.rule));
const outcome = $derived(alertOutcome(alert, report));
const x = $derived(scaleLinear([report.fromMs, report.toMs], [0, WIDTH]));
const y = $derived.by(() => {
  const known = [...new Set([threshold, ...alert.values.filter((value) => value !== null)])].sort(
    (a, b) => a - b,
  );
  return scaleLinear([known[0]!, known.at(-1)!], [HEIGHT - 4, 4]);
});
const path = $derived(
  line<number | null>(
    (_, second) => x(report.fromMs + 1_000 * (second + 1)),
    (value) => y(value!),
  ).defined((value) => value !== null)(alert.values),
);
const clock = (atMs: number) => timeOfDay(report.clockMs + atMs);
</script>

<p>{text.about[alert.rule]}</p>
<pre class="mono code-block">{ruleText(alert.rule)}</pre>
<CopyButton copied={ruleText(alert.rule)} text={panelStrings(page.language).copy} />
{#if outcome.kind !== "notMeasured"}
  <svg class="full-width" viewBox="0 0 {WIDTH} {HEIGHT}" aria-hidden="true">
    <path class="threshold" d="M0 {y(threshold)}H{WIDTH}" />
    <path class="error" d="M{x(outageAtMs(report))} 0V{HEIGHT}" />
    <path class="value" d={path} />
    {#if outcome.kind === "fires"}<circle
        class="ink-fill"
        cx={x(outcome.atMs)}
        cy={y(outcome.value)}
        r="4" />{/if}
  </svg>
  <p class="small-label">{text.legend}</p>
{/if}
<p class="outcome mt-8" data-alert={outcome.kind}>{byKind(text.outcome, outcome, clock)}</p>
{#if outcome.kind !== "notMeasured"}<p class="small-label">{text.note}</p>{/if}

<style>
pre {
  margin: var(--s-8) 0;
}
svg {
  max-width: 480px;
  margin: var(--s-12) 0 var(--s-4);
  overflow: visible;
}
path {
  fill: none;
  stroke: var(--ink-3);
}
.threshold {
  stroke-dasharray: 4 3;
}
.value {
  stroke: var(--accent);
  stroke-width: 2;
  stroke-linejoin: round;
}
</style>
