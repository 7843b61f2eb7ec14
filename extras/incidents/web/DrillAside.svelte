<script lang="ts">
// Beside the terminal: what users report, the clock, the machines, when it is over, and the hints.
import { byKind } from "#core/base/by_kind.ts";
import type { DrillState } from "../jobs/drill_protocol.ts";
import { timeOfDay } from "./drill_lanes.ts";
import Blocks from "#web/kit/prose/Blocks.svelte";
import InlineText from "#web/kit/prose/InlineText.svelte";
import type { IncidentsStrings } from "./en.ts";
import { reportOfUsers } from "./case_text.ts";
import DrillRing from "./DrillRing.svelte";
import type { PageDrill } from "./page_drill.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";

interface Props {
  readonly drill: PageDrill;
  readonly state: DrillState;
  /** The machine whose flags and log are open. */
  readonly shown: string;
  readonly text: IncidentsStrings;
  readonly onshow: (machine: string) => void;
}
let { drill, state: now, shown, text, onshow }: Props = $props();
const page = getPage();
const { incident } = $derived(drill.incidentCase);
const words = $derived(drill.incidentCase.text[page.language]);
const troubleAtMs = $derived(now.troubleAtMs ?? now.openedAtMs);
// State arrives twenty times a second, so derive from strings and lists that rarely change.
const beganAt = $derived(timeOfDay(incident.clockMs + troubleAtMs).slice(0, 5));
const reported = $derived(reportOfUsers(words, beganAt));
/** "11:26": minutes and seconds, with hours before them if there are any. */
const elapsed = $derived(
  timeOfDay(Math.max(0, (now.solvedAtMs ?? now.nowMs) - troubleAtMs))
    .replace(/^00:0?/, "")
    .replace(/^0(?=\d:)/, ""),
);
const clock = $derived(timeOfDay(incident.clockMs + now.nowMs));
const hints = $derived(words.hints.slice(0, drill.hintCount));
let foot: HTMLElement | undefined = $state();

/** Reveals a hint or the solution and scrolls it into view. */
function help(show: () => void): void {
  show();
  requestAnimationFrame(() =>
    foot?.previousElementSibling
      ?.querySelector("[data-help] > :last-child")
      ?.scrollIntoView({ block: "nearest" }),
  );
}
</script>

<aside class="region" data-clock={Math.floor(now.nowMs / 1000)}>
  <div class="scroll scrolls">
    <section>
      <p class="small-label">{text.reported(timeOfDay(incident.clockMs + now.openedAtMs).slice(0, 5))}</p>
      <h1 class="text-xl mt-6"><InlineText text={reported.headline} /></h1>
      {#each reported.rest as block, at (at)}{#if block.kind === "code"}<pre
            class="said">{block.text}</pre>{:else}<Blocks blocks={[block]} />{/if}{/each}
    </section>
    <section class="clock hstack gap-12">
      <b class="extra-bold">{elapsed}</b><span class="sub">{text.since}<br />{text.clock(clock)}</span>
    </section>
    <section>
      <h2 class="small-label">{text.machines}</h2>
      <ul class="plain-list">
        {#each now.machines as machine (machine.name)}
          <li>
            <button
              type="button"
              class="row-button columns middle"
              aria-pressed={machine.name === shown}
              data-machine={machine.name}
              data-state={machine.state}
              onclick={() => onshow(machine.name)}>
              <i class={{ down: machine.state !== "runs" }}></i><b class="text-md">{machine.name}</b><span
                class="mono">
                {machine.address}
              </span><span class="sub">{text.states[machine.state](machine.service)}</span>
            </button>
          </li>
        {/each}
      </ul>
    </section>
    <section>
      <h2 class="text-md">{text.solvedWhen}</h2>
      <p class="sub">{text.conditions(incident.solved)}</p>
    </section>
    <section>
      <div class="head hstack spread gap-12">
        <h2 class="text-md" id="ring-of-members">{text.ring}</h2>
        <span class="seg" role="group" aria-labelledby="ring-of-members">
          <button type="button" aria-pressed={!drill.isRingShown} onclick={() => drill.showRing(false)}>
            {text.ringHidden}
          </button>
          <button type="button" aria-pressed={drill.isRingShown} onclick={() => drill.showRing(true)}>
            {text.ringShown}
          </button>
        </span>
      </div>
      {#if drill.isRingShown && now.ring}<DrillRing members={now.ring} {text} />{:else}<p class="sub">
          {text.ringNote}
        </p>{/if}
    </section>
    <div role="status" data-help>
      {#if hints.length > 0}
        <section>
          <h2 class="text-md">{text.hints}</h2>
          <ol class="plain-list vstack gap-8 mt-6">
            {#each hints as hint, at (at)}<li data-hint><InlineText text={hint} /></li>{/each}
          </ol>
        </section>
      {/if}
      {#if drill.isSolutionShown}
        <section>
          <h2 class="text-md">{text.solutionHead}</h2>
          <ol class="plain-list vstack gap-8 mt-6">
            {#each words.way as step, at (at)}<li><InlineText text={step} /></li>{/each}
          </ol>
          <p class="sub">{text.solutionNote}</p>
        </section>
      {/if}
    </div>
  </div>
  <footer class="hstack wrap gap-8 ruled" bind:this={foot}>
    <p role="status">
      {#if now.solvedAtMs !== null}<span data-solved>
          <b>{text.solved}</b>
          {text.solvedNote(now.solvedAtMs - troubleAtMs)}
          {#each now.remarks as remark, at (at)}{byKind(
              text.result.remarks,
              remark,
              text.result.command,
            )}{/each}
        </span>{/if}
    </p>
    {#if now.solvedAtMs !== null}
      <button type="button" class="btn primary" onclick={() => drill.finish()}>{text.report}</button>
    {:else}
      {#if drill.hintCount < words.hints.length}<button
          type="button"
          class="btn"
          onclick={() => help(() => (drill.hintCount += 1))}>
          {drill.hintCount === 0 ? text.hint : text.nextHint}
        </button>{/if}
      {#if drill.isSolutionShown}<button type="button" class="btn" onclick={() => drill.finish()}>
          {text.end}
        </button>
      {:else}<button
          type="button"
          class="btn ghost"
          onclick={() => help(() => (drill.isSolutionShown = true))}>
          {text.solution}
        </button>{/if}
    {/if}
  </footer>
</aside>

<style>
aside {
  grid-template-rows: minmax(0, 1fr) auto;
  border-right: 1px solid var(--line-strong);
}
section {
  padding: var(--s-16) var(--s-24);
  border-bottom: 1px solid var(--line);
}
section:first-child {
  padding-top: var(--s-20);
}
h1 {
  letter-spacing: -0.005em;
  text-wrap: pretty;
}
h1 + :global(p) {
  margin-top: var(--s-4);
}
.said {
  margin: var(--s-4) 0 var(--s-8);
  font: 600 var(--t-sm)/22px var(--font-mono);
}
section > :global(p:last-child) {
  margin-bottom: 0;
}
/* In Chinese the words come before their figure. */
.clock:lang(zh) {
  flex-direction: row-reverse;
  justify-content: start;
}
.clock b {
  font-size: var(--t-4xl);
  line-height: var(--lh-4xl);
  letter-spacing: -0.02em;
}
ul {
  margin: 4px -12px 0;
}
ul button {
  grid-template-columns: 18px minmax(64px, auto) minmax(0, 1fr) auto;
  gap: 0 var(--s-4);
  min-height: 40px;
  padding: 0 var(--s-12);
}
i {
  width: 9px;
  height: 9px;
  border: 1.5px solid var(--ink);
  border-radius: 50%;
  background: var(--ink);
}
i.down {
  background: none;
}
@media (forced-colors: active) {
  ul [aria-pressed="true"] * {
    color: inherit;
  }
  ul [aria-pressed="true"] i {
    border-color: currentColor;
  }
}
ol {
  padding-left: var(--s-20);
  list-style: decimal;
}
/* The number stands at the first line of a long command. */
ol :global(code) {
  display: inline;
}
ol + p {
  margin-top: var(--s-8);
}
footer {
  padding: var(--s-12) var(--s-24);
}
footer p:empty {
  position: absolute;
}
footer p:not(:empty) {
  flex: 1 1 160px;
}
@media (max-width: 1099.9px) {
  section,
  footer {
    padding-inline: var(--s-16);
  }
  .clock b {
    font-size: var(--t-3xl);
  }
}
@media (max-width: 799.9px) {
  aside {
    border: 0;
  }
  section {
    padding-block: var(--s-16);
  }
  ul button {
    min-height: 44px;
  }
}
</style>
