<script lang="ts">
// Shows the first fault in a pasted etcd configuration: its line, the reason, and a correction with a preview of the
// lines that it would write. After a correction, it offers to undo it or to copy the result.
import { changesIdentity, type Correction } from "../core/correction/correction.ts";
import { isUndecided } from "../core/correction/disputes.ts";
import type { Check } from "../core/check.ts";
import { linesAt } from "../core/marks.ts";
import { getPage } from "#web/app/page.svelte.ts";
import CodeText from "#web/kit/CodeText.svelte";
import CopyButton from "#web/kit/CopyButton.svelte";
import { panelStrings } from "#web/text/panels.ts";
import { tick } from "svelte";
import type { CheckStrings } from "./en.ts";
import { quotable } from "./names.ts";
import { pasted } from "./pasted.svelte.ts";
import { changedFile } from "./scene.ts";
import { afterCorrection, isWarning, lineRanges, reasonOf } from "./verdict.ts";

interface Props {
  readonly check: Check;
  readonly correction: Correction | null;
  readonly text: CheckStrings;
  readonly onreveal: (line: number) => void;
  readonly ongo: (line: number) => void;
}
let { check, correction, text, onreveal, ongo }: Props = $props();
const page = getPage();
let undoButton: HTMLElement | undefined = $state();
let correctButton: HTMLElement | undefined = $state();

const PREVIEW_LINES_MAX = 3;
const faultPlaces = $derived(check.culprits.flatMap(({ fault }) => fault!.places));
const lines = $derived(linesAt(pasted.text, faultPlaces));
const reason = $derived(reasonOf(check, text));
const newLines = $derived(correction ? addedLines(pasted.text, correction.text) : []);
const newListenersAsCode = $derived(correction?.newListeners.map((url) => `\`${quotable(url)}\``) ?? []);
const file = $derived(pasted.corrected && changedFile(pasted.corrected.before, pasted.text, check));

/** Empty data directories would cost a cluster that already serves its keys. */
function dataAdvice(about: Correction | null): string {
  return about?.changesServingCluster ? text.keepsData : text.emptyData;
}

/** The distinct lines that occur more often in `after` than in `before`, without their indentation. */
function addedLines(before: string, after: string): string[] {
  const unmatchedCopies = Map.groupBy(before.split("\n"), (line) => line);
  const added = new Set<string>();
  for (const line of after.split("\n")) {
    const oldCopy = unmatchedCopies.get(line)?.pop();
    if (oldCopy === undefined) added.add(line.trim());
  }
  return [...added];
}

// Each of the two buttons removes itself, so it hands the focus to the other.
async function correct(): Promise<void> {
  pasted.correct(correction!);
  await tick();
  undoButton?.focus();
  if (lines[0]) onreveal(lines[0]);
}

async function undo(): Promise<void> {
  pasted.edit(pasted.corrected!.before);
  await tick();
  correctButton?.focus();
  if (lines[0]) onreveal(lines[0]);
}
</script>

{#if pasted.corrected}
  {const applied = $derived(pasted.corrected.correction)}
  {const said = $derived(afterCorrection(applied, check, text))}
  <div class="note vstack gap-8" data-correction>
    <p><b>{said.done}</b> {said.remains}</p>
    {#if applied.needsEmptyData || applied.changesServingCluster}<p>
        <CodeText text={dataAdvice(applied)} />
      </p>{/if}
    <div class="hstack wrap gap-8">
      <button type="button" class="btn sm" bind:this={undoButton} onclick={undo}>{text.undo}</button>
      <CopyButton
        copied={file ?? pasted.text}
        text={{ ...panelStrings(page.language).copy, copy: file ? text.copyFile : text.copyAll }} />
    </div>
  </div>
{/if}
{#if reason !== "" && lines[0]}
  <div class="note fault vstack gap-6 items-left break-anywhere" data-fault>
    <p>
      <button type="button" class="accent-text bold" onclick={() => ongo(lines[0]!)}>
        {(isWarning(check) ? text.warning : text.line)(lines[0])}
      </button>
      {#if lines.length > 1}<span class="sub">
          {text.alsoLines(lineRanges(lines.slice(1)))}
        </span>{/if}
    </p>
    <p class="bold text-md"><CodeText text={reason} /></p>
    {#if changesIdentity(check) && !pasted.corrected?.correction.needsEmptyData}<p class="sub">
        <CodeText text={dataAdvice(correction)} />
      </p>{/if}
    {#if correction}
      <p>{text.evidence[correction.evidence]}</p>
      {#if correction.oldLines.length > 0}
        <p>{text.changes(lineRanges(correction.oldLines), correction.oldLines.length)}</p>
      {/if}
      {#if correction.newListeners.length > 0}
        <p>
          <CodeText text={text.listensMore(text.list(newListenersAsCode))} />
        </p>
      {/if}
      <button type="button" class="btn primary" bind:this={correctButton} onclick={correct}>
        {text.correct}
      </button>
      {#each newLines.slice(0, PREVIEW_LINES_MAX) as line (line)}<ins class="mono text-code">
          {line}
        </ins>{/each}
    {:else if check.culprits[0]?.doubt?.kind === "data"}
      <p class="sub">{text.onlyWhenEmpty}</p>
    {:else}
      <p class="sub">{isUndecided(check.culprits[0]!, check) ? text.undecided : text.noCorrection}</p>
    {/if}
  </div>
{/if}

<style>
.note {
  padding: var(--s-12) var(--s-16);
  border-radius: var(--r-md);
  background: var(--page);
}
.fault {
  box-shadow: inset 3px 0 var(--accent);
}
.accent-text {
  margin-right: var(--s-8);
  text-decoration: underline;
}
ins {
  text-decoration: none;
}
ins::before {
  content: "+ ";
  color: var(--ink-3);
}
</style>
