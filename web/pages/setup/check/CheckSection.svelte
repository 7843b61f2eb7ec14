<script lang="ts">
// "Will it start?": checks pasted configurations while they are typed.
import { tick } from "svelte";
import { SETUP_RELEASES } from "#core/etcd/setup/form.ts";
import { checkPaste, markedLines } from "#core/teaching/setup/check.ts";
import { getPage } from "#web/app/page.svelte.ts";
import CodeText from "#web/kit/CodeText.svelte";
import CheckPicture from "./CheckPicture.svelte";
import { checkEn } from "./en.ts";
import { EXAMPLE_NAMES, exampleText } from "./examples.ts";
import FaultNote from "./FaultNote.svelte";
import PasteBox from "./PasteBox.svelte";
import { pasted } from "./pasted.svelte.ts";
import { verdictOf } from "./verdict.ts";
import { checkZh } from "./zh.ts";

const page = getPage();
const text = $derived(page.language === "zh" ? checkZh : checkEn);
let box: PasteBox;

const isEmpty = $derived(pasted.text.trim() === "");
const check = $derived(checkPaste(pasted.text, pasted.release));
const lines = $derived(markedLines(pasted.text, check));
const unpicked = $derived(pasted.release === null ? check : checkPaste(pasted.text));

async function revealFault(): Promise<void> {
  await tick();
  if (lines[0]) box.reveal(lines[0]);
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
  <div class="side vstack gap-8 can-shrink">
    <div class="hstack baseline gap-8">
      <p class="grow">
        <label class="text-lg bold" for="config-box">{text.paste}</label>
        <span class="sub">{text.private}</span>
      </p>
      {#if !isEmpty}<button type="button" class="btn ghost sm" onclick={() => open("")}>
          {text.clear}
        </button>{/if}
    </div>
    <PasteBox
      bind:this={box}
      value={pasted.text}
      marked={lines}
      placeholder={text.placeholder}
      onedit={edit} />
    <div class="below vstack gap-8">
      {#if isEmpty}
        <div class="hstack wrap gap-8" role="group" aria-labelledby="config-examples">
          <span class="sub" id="config-examples">{text.example}</span>
          {#each EXAMPLE_NAMES as name (name)}
            <button type="button" class="btn sm" onclick={() => open(exampleText(name))}>
              {text.examples[name]}
            </button>
          {/each}
        </div>
      {:else}
        <FaultNote {check} {lines} {text} onreveal={(line) => box.reveal(line)} />
      {/if}
    </div>
  </div>
  <div class="side vstack gap-16 can-shrink">
    <div role="status" data-config-outcome={check.outcome} data-config-lines={lines.join()}>
      <h2 class="break-anywhere" class:muted={isEmpty}>
        <CodeText text={isEmpty ? text.empty : verdictOf(check, text)} />
      </h2>
    </div>
    <div class="rest vstack gap-12">
      {#if isEmpty || check.members.length > 0}<CheckPicture {check} {text} />{/if}
      {#if check.assumptions.length > 0}
        <p class="sub">{text.assumed(check.assumptions.map((one) => text.assumptions[one]))}</p>
      {/if}
      <label class="hstack gap-8">
        <span class="sub nowrap">{text.release}</span>
        <select
          class="field"
          value={pasted.release ?? ""}
          onchange={({ currentTarget }) =>
            (pasted.release = SETUP_RELEASES.find((one) => one === currentTarget.value) ?? null)}>
          <option value="">{(unpicked.isReleaseNamed ? text.named : text.usual)(unpicked.release)}</option>
          {#each SETUP_RELEASES as release (release)}<option value={release}>{release}</option>{/each}
        </select>
      </label>
    </div>
  </div>
</div>

<style>
.check {
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: var(--s-48);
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
  /* In one column, the verdict comes between the box and the fault. */
  .side {
    display: contents;
  }
  .below,
  .rest {
    order: 1;
  }
  h2 {
    font-size: var(--t-xl);
    line-height: var(--lh-xl);
  }
}
</style>
