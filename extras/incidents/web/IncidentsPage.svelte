<script module lang="ts">
import { type AddressForm, anyText } from "#web/addresses/address_form.ts";
import { hashOf, type Place } from "#web/addresses/place.ts";

/** The list names an unknown incident or file itself. */
export function addressForm({ path }: Place): AddressForm {
  return path.length === 0 ? { parameters: { file: anyText } } : { partCountMax: 1 };
}
</script>

<script lang="ts">
// The page "Incidents": all of them, or one: `#/incidents/quota-full`. `#/incidents?file=NAME.json` opens the
// report of a drill on real processes.
import { onDestroy, untrack } from "svelte";
import type { DrillReport } from "../core/report/report.ts";
import { Explain, setExplain } from "#web/kit/prose/explain.svelte.ts";
import { incidentsEn } from "./en.ts";
import { incidentsZh } from "./zh.ts";
import TopBarContent from "#web/shell/TopBarContent.svelte";
import { readReportFile } from "../core/report/report_file.ts";
import { drillManager } from "./drill_manager.svelte.ts";
import DrillScreen from "./DrillScreen.svelte";
import IncidentList from "./IncidentList.svelte";
import { records } from "./records.svelte.ts";
import ReportPage from "./ReportPage.svelte";
import { type OpenedReport, servedReport } from "./report_source.ts";
import { cases } from "virtual:incidents";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { router } = page;
const text = $derived(page.language === "zh" ? incidentsZh : incidentsEn);
setExplain(new Explain([], () => page.language));

const asked = $derived(router.place.path[0] ?? null);
const served = $derived(router.place.query.get("file"));
const incidentCase = $derived(cases.find(({ slug }) => slug === asked) ?? null);
/** The address at which a report from a file is shown, so that the way back leads to the list. */
const REPORT = "report";
/** A report from a file. */
let opened: DrillReport | null = $state.raw(null);
let refusal: Exclude<OpenedReport, { kind: "report" }> | null = $state.raw(null);
const error = $derived.by(() => {
  if (refusal === null) return null;
  return refusal.kind === "broken" ? text.notOpened.broken(refusal.part) : text.notOpened[refusal.kind];
});
const drill = $derived(
  incidentCase !== null && drillManager.drill?.incidentCase.slug === incidentCase.slug
    ? drillManager.drill
    : null,
);
const place = $derived(incidentCase === null ? 0 : cases.indexOf(incidentCase) + 1);

function nextAfter(slug: string) {
  const at = cases.findIndex((one) => one.slug === slug);
  const others = [...cases.slice(at + 1), ...cases.slice(0, Math.max(0, at))].filter(
    (one) => one.slug !== slug,
  );
  return others.find((one) => !records.has(one.slug)) ?? others[0] ?? null;
}
async function openReport(pending: Promise<OpenedReport>): Promise<void> {
  const { scope } = router;
  const reading = await scope.wait(pending);
  opened = reading.kind === "report" ? reading.report : null;
  refusal = reading.kind === "report" ? null : reading;
  if (opened !== null && served === null) scope.go(hashOf("incidents", undefined, [REPORT]));
}

$effect(() => {
  const wanted = incidentCase;
  untrack(() => {
    if (wanted === null) return drillManager.leave();
    opened = null;
    drillManager.open(wanted);
  });
});
$effect(() => {
  if (served !== null) page.act(openReport(servedReport(served)));
});

onDestroy(() => drillManager.leave());
</script>

<svelte:document onvisibilitychange={() => drillManager.drill?.hold("hidden", document.hidden)} />

<div class="page page-layout">
  <TopBarContent>
    <span class="place sub text-sm">
      {incidentCase
        ? text.place(place, cases.length)
        : text.solvedOf(cases.filter(({ slug }) => records.has(slug)).length, cases.length)}
    </span>
  </TopBarContent>
  {#if opened && (asked === REPORT || served !== null)}
    <ReportPage
      report={opened}
      incidentCase={cases.find(({ slug }) => slug === opened!.incident) ?? null}
      next={nextAfter(opened.incident)}
      measuring={null}
      {text}
      ongoback={null}
      onagain={() => (location.hash = hashOf("incidents", undefined, [opened!.incident]))} />
  {:else if drill?.report}
    <ReportPage
      report={drill.report}
      {incidentCase}
      next={nextAfter(drill.report.incident)}
      measuring={drill.measuring}
      {text}
      ongoback={(command) => drill.goBack(command)}
      onagain={() => drillManager.again(incidentCase!)} />
  {:else if drill}
    {#key drill}<DrillScreen {drill} {text} onagain={() => drillManager.again(incidentCase!)} />{/key}
  {:else if incidentCase === null}
    <IncidentList
      {cases}
      {text}
      isBegun={(slug) => drillManager.isBegun(slug)}
      isUnknown={asked !== null && asked !== REPORT}
      {error}
      onbegin={(slug) => drillManager.clear(slug)}
      onopen={(file) => page.act(openReport(file.text().then(readReportFile)))} />
  {/if}
</div>
