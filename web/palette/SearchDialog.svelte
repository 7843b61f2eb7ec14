<script lang="ts">
// The search field and its results: pages, texts, and whatever entries its owner adds. Disabled actions show
// their reason.
import { onDestroy, type Snippet, tick, untrack } from "svelte";
import { download } from "../base/download.ts";
import Popover from "../kit/Popover.svelte";
import Icon from "../kit/Icon.svelte";
import { takesFocus, typesIntoItsField } from "../kit/typing.ts";
import type { LanguageCode } from "../addresses/place.ts";
import { paletteEn } from "./en.ts";
import type { Entry } from "./kinds.ts";
import { resultsFor } from "./results.ts";
import type { TextSearch } from "./text_search.ts";
import { paletteZh } from "./zh.ts";

interface Props {
  /** The text of the search field. */
  question: string;
  readonly language: LanguageCode;
  readonly entries?: () => readonly Entry[];
  /** The element that receives the focus when the list closes. */
  readonly opener: Element | null;
  /** Opens an address, which is relative to the app. */
  readonly go: (address: string) => void;
  readonly onclose: () => void;
  readonly failed: Snippet<[error: unknown, retry: () => Promise<void>]>;
}
let { question = $bindable(), language, entries = () => [], opener, go, onclose, failed }: Props = $props();
const text = $derived(language === "zh" ? paletteZh : paletteEn);

let chosen = $state(0);
let texts = $state.raw<TextSearch | null>(null);
let failure: unknown = $state.raw(null);
let list: HTMLElement | undefined = $state();
onDestroy(() => (question = ""));

// If these cannot be loaded, the rest of the list still works.
async function loadTexts(): Promise<void> {
  try {
    texts = (await download(() => import("./site_texts.ts"))).default;
    failure = null;
  } catch (error) {
    failure = error;
  }
}
void loadTexts();

// The entries are updated only when the search text changes: the cluster changes too fast for a list that is
// being read.
const found = $derived(resultsFor(question, { language, texts, entries: untrack(entries) }));
const active = $derived(Math.min(chosen, found.length - 1));

function run(entry: Entry): void {
  if (entry.isOff) return;
  onclose();
  if (entry.address !== undefined) go(entry.address);
  entry.run?.();
}

async function press(event: KeyboardEvent): Promise<void> {
  const by = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
  if (by !== 0) chosen = (active + by + found.length) % Math.max(found.length, 1);
  else if (event.key === "Enter" && found[active] !== undefined) run(found[active]);
  else return;
  event.preventDefault();
  event.stopPropagation();
  await tick();
  list?.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest" });
}
</script>

<Popover class="palette float" label={text.title} {opener} {onclose} {@attach typesIntoItsField}>
  <label class="hstack gap-8">
    <Icon name="find" />
    <input
      type="text"
      {@attach takesFocus}
      role="combobox"
      aria-label={text.ask}
      placeholder={text.ask}
      aria-expanded="true"
      aria-controls="palette-list"
      aria-autocomplete="list"
      aria-activedescendant={found.length > 0 ? `found-${active}` : undefined}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      bind:value={question}
      oninput={() => (chosen = 0)}
      onkeydown={press} />
  </label>
  {#if failure !== null}<div class="none">{@render failed(failure, loadTexts)}</div>
  {:else if found.length === 0}
    <p class="sub none" role="status">{texts === null ? text.loading : text.none(question)}</p>
  {/if}
  <div class="list" id="palette-list" role="listbox" aria-label={text.title} bind:this={list}>
    {#each found as entry, at (`${entry.kind} ${entry.id}`)}
      {#if entry.kind !== found[at - 1]?.kind}<div class="kind text-xs" role="presentation">
          {text.kinds[entry.kind]}
        </div>{/if}
      <!-- svelte-ignore a11y_click_events_have_key_events -->
      <div
        class="entry"
        id="found-{at}"
        role="option"
        tabindex="-1"
        aria-selected={at === active}
        aria-disabled={entry.isOff}
        data-found={entry.kind}
        onclick={() => run(entry)}
        onpointermove={() => (chosen = at)}>
        <span class="title">{entry.title}</span><span class="hint truncate sub r size-xs">{entry.hint}</span>
        {#if entry.note}<small class="text-xs">{entry.note}</small>{/if}
      </div>
    {/each}
  </div>
  <p class="foot text-xs">{text.keys}</p>
</Popover>

<style>
:global(.palette.float) {
  position: fixed;
  z-index: 30;
  top: 56px;
  left: 50%;
  transform: translateX(-50%);
  display: grid;
  grid-template-rows: auto auto minmax(0, 1fr) auto;
  width: min(600px, calc(100vw - 16px));
  max-height: min(620px, calc(100dvh - 72px));
  overflow: hidden;
}
label {
  padding: 0 var(--s-12);
  border-bottom: 1px solid var(--line);
  color: var(--ink-2);
}
input {
  flex: 1;
  height: 46px;
  border: 0;
  background: none;
  color: var(--ink);
  font: inherit;
  font-size: var(--t-lg);
  outline: none;
}
.list {
  grid-row: 3;
  overflow: auto;
  padding: var(--s-4) var(--s-6) var(--s-8);
}
.kind {
  padding: 10px 10px 3px;
  color: var(--ink-2);
}
.entry {
  display: grid;
  grid-template-columns: minmax(0, auto) minmax(0, 1fr);
  gap: 0 var(--s-12);
  align-items: baseline;
  padding: 5px 10px;
  border-radius: var(--r-sm);
  cursor: pointer;
}
.entry[aria-selected="true"] {
  background: var(--accent-wash);
}
.entry[aria-disabled="true"] {
  color: var(--ink-3);
  cursor: default;
}
small {
  grid-column: 1 / 3;
  color: var(--ink-2);
}
.none {
  padding: var(--s-12) var(--s-16);
}
.foot {
  grid-row: 4;
  padding: var(--s-6) var(--s-16);
  border-top: 1px solid var(--line);
  color: var(--ink-2);
}
@media (pointer: coarse) {
  .entry {
    min-height: 44px;
    align-content: center;
  }
  .foot {
    display: none;
  }
}
@media (max-width: 799.9px) {
  :global(.palette.float) {
    top: 8px;
    max-height: min(620px, calc(100dvh - 16px));
  }
}
</style>
