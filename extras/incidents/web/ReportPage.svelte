<script lang="ts">
// A drill afterwards, from its report alone: the time line, the commands, the shortest way, and what to
// change.
import { byKind } from "#core/base/by_kind.ts";
import { isSshLogin } from "../core/command_kinds.ts";
import { allOnLoopback } from "../core/loopback_text.ts";
import { remarksOfTimeline } from "../core/report/remarks.ts";
import type { IncidentCase } from "../core/case.ts";
import type { DrillReport } from "../core/report/report.ts";
import { reportFileText } from "../core/report/report_file.ts";
import Blocks from "#web/kit/prose/Blocks.svelte";
import InlineText from "#web/kit/prose/InlineText.svelte";
import { hashOf } from "#web/addresses/place.ts";
import { saveFile } from "#web/kit/save_file.ts";
import type { IncidentsStrings } from "./en.ts";
import DrillTimeline from "./DrillTimeline.svelte";
import ReportAlert from "./ReportAlert.svelte";
import ReportCommands from "./ReportCommands.svelte";
import { getPage } from "#web/app/page.svelte.ts";

interface Props {
  readonly report: DrillReport;
  /** Null for an incident that this site does not have. */
  readonly incidentCase: IncidentCase | null;
  readonly next: IncidentCase | null;
  readonly measuring: { readonly done: number; readonly of: number } | null;
  readonly text: IncidentsStrings;
  readonly ongoback: ((command: number) => void) | null;
  readonly onagain: () => void;
}
let { report, incidentCase, next, measuring, text, ongoback, onagain }: Props = $props();
const page = getPage();
const written = $derived(incidentCase?.text[page.language] ?? null);
const words = $derived(report.isOnLoopback ? allOnLoopback(written) : written);
const remarks = $derived([...report.remarks, ...remarksOfTimeline(report)]);
const isHarmless = $derived(
  report.harm?.length === 0 &&
    report.commands.length > 0 &&
    report.lost.gone === 0 &&
    !remarks.some(({ kind }) => kind === "standstill"),
);
/** Names a command by its number in the list, which omits bare ssh logins. */
const named = (place: number) =>
  text.result.command(report.commands.slice(0, place + 1).filter(({ line }) => !isSshLogin(line)).length);
let chosen: number | null = $state(null);
const worst = $derived(report.harm?.[0]?.command ?? null);
const tookMs = $derived((report.solvedAtMs ?? report.toMs) - (report.troubleAtMs ?? report.openedAtMs));
const { hints, ring, solution } = $derived(report.help);
let heading: HTMLElement | undefined = $state();
$effect(() => heading?.focus({ preventScroll: true }));
</script>

<main class="page-main" data-report={report.incident} data-solved={report.solvedAtMs !== null}>
  <header class="wrap spread mb-12">
    <div>
      {#if words}<p class="sub">{words.title}</p>{/if}
      <h1 class="page-title" tabindex="-1" bind:this={heading}>
        {report.solvedAtMs === null ? text.result.givenUp(tookMs) : text.result.solved(tookMs)}
      </h1>
      <p class="lede">{text.result.lost(report.lost)}{text.result.help(hints, ring, solution)}</p>
    </div>
    <div class="deeds hstack wrap gap-8">
      <button
        type="button"
        class="btn"
        onclick={() =>
          saveFile(
            `flotilla-${report.incident.replace(/[^\w-]/g, "")}.json`,
            "application/json",
            reportFileText(report),
          )}>
        {text.result.save}
      </button>
      {#if incidentCase}<button type="button" class="btn" onclick={onagain}>{text.result.again}</button>{/if}
      <a
        class={["btn", { primary: worst === null && measuring === null }]}
        href={hashOf("incidents", undefined, next ? [next.slug] : [])}>
        {next ? text.result.next : text.result.all}
      </a>
    </div>
  </header>
  <DrillTimeline {report} {chosen} {worst} {text} onchoose={(command) => (chosen = command)} />
  <div class="measured" role="status">
    {#if measuring}<label class="hstack wrap sub">
        {text.result.measuring(measuring.done, measuring.of)}
        <progress max={Math.max(1, measuring.of)} value={measuring.done}></progress>
      </label>
    {:else if isHarmless}<p class="sub" data-harmless>
        {text.result.noHarm}
      </p>{/if}
  </div>
  {#if remarks.length > 0}
    <section class="remarks">
      <h2 class="mb-6">{text.result.remarksHead}</h2>
      <ul class="marked-list">
        {#each remarks as remark, at (at)}
          <li class="break-anywhere" data-remark={remark.kind}>
            {byKind(text.result.remarks, remark, named)}
          </li>
        {/each}
      </ul>
    </section>
  {/if}
  <div class="columns mt-12">
    <ReportCommands
      {report}
      {chosen}
      {text}
      {ongoback}
      onchoose={(command) => (chosen = chosen === command ? null : command)} />
    {#if words}
      <div class="learn vstack gap-16 pack-start">
        <section>
          <h2 class="mb-6">{text.result.way}</h2>
          <ol class="step-list mt-12">
            {#each words.way as step, at (at)}<li>
                <span class="n step-number" aria-hidden="true">{at + 1}</span>
                <p><InlineText text={step} /></p>
              </li>{/each}
          </ol>
        </section>
        <section>
          <h2 class="mb-6">{text.result.learnt}</h2>
          <p><InlineText text={words.learnt} /></p>
        </section>
        <section>
          <h2 class="mb-6">{text.result.prevention}</h2>
          <Blocks blocks={words.prevention} />
        </section>
        {#if report.alert}
          <section>
            <h2 class="mb-6">{text.result.alert.head}</h2>
            <ReportAlert {report} alert={report.alert} text={text.result.alert} />
          </section>
        {/if}
      </div>
    {/if}
  </div>
</main>

<style>
header {
  display: flex;
  align-items: flex-end;
  gap: var(--s-12) var(--s-24);
}
.measured {
  min-height: 28px;
}
label {
  gap: var(--s-4) var(--s-12);
}
progress {
  width: 160px;
}
.remarks {
  margin-bottom: var(--s-20);
  padding: var(--s-12) var(--s-16);
  border: 2px solid var(--ink);
  border-radius: var(--r-md);
}
.columns {
  grid-template-columns: minmax(0, 868fr) minmax(0, 420fr);
  gap: var(--s-32) 56px;
}
.learn section + section {
  padding-top: var(--s-16);
  border-top: 1px solid var(--line);
}
li :global(code) {
  font-weight: 600;
}
@media (max-width: 1099.9px) {
  .columns {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
