<script lang="ts">
// "Will it start?": checks pasted configurations while they are typed.
import { tick } from "svelte";
import { SETUP_RELEASES } from "#core/etcd/setup/form.ts";
import { checkPaste } from "../core/check.ts";
import { correctionOf } from "../core/correction/correction.ts";
import { linesAt, markedLines } from "../core/marks.ts";
import CodeText from "#web/kit/CodeText.svelte";
import CheckPicture from "./CheckPicture.svelte";
import DoubtNote from "./DoubtNote.svelte";
import type { CheckStrings } from "./en.ts";
import { EXAMPLE_NAMES, exampleText } from "./examples.ts";
import FaultNote from "./FaultNote.svelte";
import MemberResults from "./MemberResults.svelte";
import { labelledBands } from "./names.ts";
import NextSteps from "./NextSteps.svelte";
import NotChecked from "./NotChecked.svelte";
import PasteBox from "./PasteBox.svelte";
import { pasted } from "./pasted.svelte.ts";
import { verdictOf } from "./verdict.ts";

let { text }: { readonly text: CheckStrings } = $props();
let box: PasteBox;

const isEmpty = $derived(pasted.text.trim() === "");
const check = $derived(checkPaste(pasted.text, pasted.release));
const lines = $derived(markedLines(pasted.text, check));
const correction = $derived(correctionOf(pasted.text, check, pasted.release));
const bands = $derived(labelledBands(pasted.text, check, text));
// A clue is a line of a pasted log that shows a cause which the settings cannot show.
const clue = $derived(check.clue);
const areFatesKnown = $derived(check.doubt === null || check.doubt.kind === "missing");
const clueLines = $derived(linesAt(pasted.text, clue ? [clue.at] : []));
// The first option of the menu names the release that applies if the user picks none.
const automaticCheck = $derived(pasted.release === null ? check : checkPaste(pasted.text));
const automaticReleaseLabel = $derived.by(() => {
  const { release, isReleaseNamed } = automaticCheck;
  return isReleaseNamed ? text.named(release) : text.usual(release);
});

async function revealFault(): Promise<void> {
  await tick();
  box.reveal(lines[0] ?? clueLines[0] ?? bands[0]?.firstLine ?? 1);
}

async function goTo(line: number): Promise<void> {
  await tick();
  box.moveTo(line);
}

function edit(value: string, isPaste: boolean): void {
  const wasEmpty = isEmpty;
  pasted.edit(value);
  if (isPaste && wasEmpty) void revealFault();
}

function open(example: string): void {
  pasted.open(example);
  box.focus();
  void revealFault();
}
</script>

<div class="check columns">
  <div class="vstack gap-8 can-shrink">
    <div class="hstack baseline gap-8">
      <p class="grow">
        <label class="text-lg bold" for="config-box">{text.paste}</label>
        <span class="sub">{text.separator}</span>
      </p>
      {#if !isEmpty}<button type="button" class="btn ghost sm" onclick={() => open("")}>
          {text.clear}
        </button>{/if}
    </div>
    <PasteBox
      bind:this={box}
      value={pasted.text}
      {bands}
      marked={[...lines, ...(correction?.oldLines ?? []), ...clueLines]}
      unreadLabel={text.bands.unread}
      placeholder={text.placeholder}
      onedit={edit} />
    <div class="vstack gap-8">
      {#if isEmpty}
        <div class="hstack wrap gap-8" role="group" aria-labelledby="config-examples">
          <span class="sub" id="config-examples">{text.example}</span>
          {#each EXAMPLE_NAMES as name (name)}
            <button type="button" class="btn sm" onclick={() => open(exampleText(name))}>
              {text.examples[name]}
            </button>
          {/each}
        </div>
      {/if}
      <p class="sub">{text.private}</p>
    </div>
  </div>
  <div class="vstack gap-16 can-shrink">
    <div
      class="vstack gap-8"
      role="status"
      data-config-outcome={check.outcome}
      data-config-lines={lines.join()}>
      {#if clue}
        <h2>{text.clues[clue.kind].title}</h2>
        <p><CodeText text={text.clues[clue.kind].advice} /></p>
        <p class="bold break-anywhere">
          <CodeText text={check.outcome === "forms" ? text.verdict.despiteLog : verdictOf(check, text)} />
        </p>
      {:else}
        <h2 class={["break-anywhere", { muted: isEmpty }]}>
          <CodeText text={isEmpty ? text.empty : verdictOf(check, text)} />
        </h2>
      {/if}
    </div>
    <div class="vstack gap-12">
      {#if check.doubt}<DoubtNote doubt={check.doubt} {text} ongo={goTo} />{/if}
      {#if check.members.length > 0}<MemberResults {check} {text} ongo={goTo} />{/if}
      <FaultNote {check} {correction} {text} onreveal={(line) => box.reveal(line)} ongo={goTo} />
      {#if check.outcome === "forms" && !clue}<NextSteps {check} {text} />{/if}
      {#if isEmpty || (areFatesKnown && !clue)}<CheckPicture {check} {text} />{/if}
      <NotChecked {check} {text} />
      <label class="hstack gap-8">
        <span class="sub nowrap">{text.release}</span>
        <select
          class="field"
          value={pasted.release ?? ""}
          onchange={({ currentTarget }) =>
            (pasted.release = SETUP_RELEASES.find((one) => one === currentTarget.value) ?? null)}>
          <option value="">{automaticReleaseLabel}</option>
          {#each SETUP_RELEASES as release (release)}<option value={release}>{release}</option>{/each}
        </select>
      </label>
    </div>
  </div>
</div>

<style>
.check {
  grid-template-columns: minmax(0, 7fr) minmax(0, 5fr);
  gap: var(--s-32);
  align-items: start;
}
h2 {
  font-size: var(--t-head);
  line-height: var(--lh-head);
}
select {
  width: auto;
  min-width: 0;
}
@media (max-width: 959.9px) {
  .check {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-12);
  }
  h2 {
    font-size: var(--t-xl);
    line-height: var(--lh-xl);
  }
}
</style>
