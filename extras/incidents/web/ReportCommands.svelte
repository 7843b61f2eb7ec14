<script lang="ts">
// The commands of a drill with their results. The one that made it worse says what it cost.
import { isSshLogin } from "../core/command_kinds.ts";
import type { DrillReport, ReportedCommand } from "../core/report/report.ts";
import { timeOfDay } from "./drill_lanes.ts";
import type { IncidentsStrings } from "./en.ts";
import Icon from "#web/kit/Icon.svelte";

interface Props {
  readonly report: DrillReport;
  readonly chosen: number | null;
  readonly text: IncidentsStrings;
  readonly onchoose: (command: number) => void;
  /** Null for a drill that was not in this tab. */
  readonly ongoback: ((command: number) => void) | null;
}
let { report, chosen, text, onchoose, ongoback }: Props = $props();
const shown = $derived(
  report.commands.flatMap((command, place) => (isSshLogin(command.line) ? [] : [{ ...command, place }])),
);
const damageBy = (place: number) => report.harm?.find(({ command }) => command === place) ?? null;
const worst = $derived(report.harm?.[0]?.command ?? null);

const SUMMARY_MAX = 52;
/** Summarizes a command's output by its error line, or else its first line. */
function resultOf({ output, endedAtMs }: ReportedCommand): string {
  if (endedAtMs === null) return text.result.running;
  if (output === null) return text.result.unknown;
  // A table begins with a line without words.
  const lines = output
    .split("\n")
    .filter((line) => /[\p{L}\p{N}]/u.test(line))
    .map((line) => line.replace(/^[| ]+/, ""));
  const line = (lines.find((one) => /^error/i.test(one)) ?? lines[0] ?? text.result.nothing).replace(
    /^Error: /,
    "",
  );
  return line.length > SUMMARY_MAX ? `${line.slice(0, SUMMARY_MAX)}…` : line;
}
</script>

<section aria-labelledby="commands">
  <h2 class="mb-6" id="commands">{text.result.commandCount(shown.length)}</h2>
  <ol class="plain-list">
    {#each shown as command, at (command.place)}
      {const harm = $derived(damageBy(command.place))}
      {const isOpen = $derived(command.place === chosen || harm !== null)}
      <li class={["ruled", { bad: harm !== null }]} data-command={at + 1} data-harm={harm !== null}>
        <button
          type="button"
          class="row row-button columns middle"
          aria-expanded={isOpen}
          onclick={() => onchoose(command.place)}>
          <span class="n status-mark">{at + 1}</span><span class="time muted">
            {timeOfDay(report.clockMs + command.atMs)}
          </span><code class={["code-line", { strong: isOpen }]}>
            <span class="on muted">{command.machine}$</span>
            {command.line}
          </code><span class="said sub break-anywhere">{resultOf(command)}</span>
        </button>
        {#if isOpen}
          <div class="more">
            {#if command.place === chosen && command.output}<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
              <pre class="text-code overflows" tabindex="0">{command.output}</pre>{/if}
            <div class="deed hstack wrap spread">
              {#if harm}<p><b>{text.result.worse}</b> {text.result.because(harm.lost)}</p>{/if}
              {#if ongoback}<button
                  type="button"
                  class={["btn", { primary: command.place === worst }]}
                  onclick={() => ongoback(command.place)}>
                  <Icon name="back" size={14} />{text.result.goBack}
                </button>{/if}
            </div>
          </div>
        {/if}
      </li>
    {/each}
  </ol>
</section>

<style>
.row {
  grid-template-columns: 22px 62px minmax(0, 5fr) minmax(0, 4fr);
  gap: 0 var(--s-8);
  min-height: var(--hit);
  padding: var(--s-4) 0;
}
.n {
  --mark: 20px;
}
.strong {
  font-weight: 700;
}
.on {
  font-weight: 400;
}
.bad {
  margin-left: -15px;
  padding: 4px 12px;
  border: 0;
  border-left: 3px solid var(--ink);
  border-radius: 0 6px 6px 0;
  background: var(--sunken);
}
.more {
  padding: 0 0 var(--s-8) 104px;
}
.bad .more {
  padding-bottom: var(--s-6);
}
pre {
  max-height: 200px;
  margin: var(--s-4) 0 var(--s-8);
}
.deed {
  gap: var(--s-8) var(--s-16);
}
p {
  flex: 1 1 220px;
}
@media (max-width: 799.9px) {
  .row {
    grid-template-columns: 22px 62px minmax(0, 1fr);
    min-height: 44px;
  }
  .said {
    grid-column: 3;
  }
  .bad {
    margin-left: -12px;
    padding-inline: 9px;
  }
  .more {
    padding-left: var(--s-32);
  }
}
</style>
