<script lang="ts">
// The box of a member's clients, where the stage has placed it. Pressing it lists all of its rows.
import { type ClientRows, isTroubled, sizeOf, summaryOf } from "#core/cluster/clients/client_rows.ts";
import { getPage } from "#web/app/page.svelte.ts";
import ClientBox, { type BoxRow } from "#web/kit/ClientBox.svelte";
import { fitEnd } from "#web/kit/geometry/text_fit.ts";
import Popover from "#web/kit/Popover.svelte";
import type { Word } from "#web/watch/drawings/words/word.ts";

interface Props {
  readonly clients: ClientRows;
  readonly member: string;
  readonly word: Word;
}
let { clients, member, word }: Props = $props();

const LIST_WIDTH = 340;
const NAME_UNITS_MAX = 15;

const page = getPage();
const text = $derived(page.text.stage.clients);
const { box, detail } = $derived(word);
const { rows, isOld } = $derived(clients);
const { shown, moreCount } = $derived(summaryOf(rows));
const troubledCount = $derived(sizeOf(rows.filter(isTroubled)));
const name = $derived(isOld ? text.old : text.name);
const title = $derived(text.of(member, isOld));
const drawn = $derived.by((): readonly BoxRow[] => {
  if (detail === "count") {
    const state = troubledCount > 0 ? `✕ ${troubledCount}` : String(sizeOf(rows));
    return [{ what: "", state, isTroubled: troubledCount > 0 }];
  }
  const more = moreCount > 0 ? [{ what: text.more(moreCount), state: "", isTroubled: false }] : [];
  return [...shown.map((row) => wordsOf(row, shortened)), ...more];
});
const label = $derived(
  page.text.about(
    title,
    page.text.list([
      ...shown.map((row) => wordsOf(row)).map(({ what, state }) => page.text.pair(what, state)),
      ...(moreCount > 0 ? [text.others(moreCount)] : []),
    ]),
  ),
);
let opened: { x: number; y: number } | null = $state(null);

/** Keeps the end of a key, which tells it from its neighbours: "…/api/api1". */
function shortened(key: string): string {
  return fitEnd(key, NAME_UNITS_MAX).replace(/^…[^/]*(?=\/.)/, "…");
}

function wordsOf(row: ClientRows["rows"][number], fit = (key: string) => key): BoxRow {
  const what = text.activity(row.activity, row.name === null ? null : fit(row.name), row.count);
  return { what, state: text.states[row.state.kind](row.state.amount), isTroubled: isTroubled(row) };
}

function toggle({ currentTarget }: { currentTarget: HTMLElement }): void {
  const { left, top } = currentTarget.getBoundingClientRect();
  opened = opened ? null : { x: left, y: top };
}
</script>

<ClientBox
  name={detail === "count" ? text.name : name}
  rows={drawn}
  isFaint={isOld}
  isStacked={detail === "count"}
  data-clients-of={member}
  style="left: {box.left}px; top: {box.top + 6}px; width: {box.right - box.left}px; height: {box.bottom -
    box.top -
    6}px; font-size: {word.lines[0]!.fontSize}px">
  <button
    type="button"
    aria-label={label}
    aria-haspopup="dialog"
    aria-expanded={opened !== null}
    onclick={toggle}></button>
</ClientBox>
{#if opened}
  <Popover
    class="float"
    label={title}
    at={opened}
    width={Math.min(LIST_WIDTH, innerWidth - 16)}
    onclose={() => (opened = null)}>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="list scrolls size-sm" role="group" aria-label={title} tabindex="0">
      <h2 class="size-md mb-4">{title}</h2>
      <ul class="plain-list">
        {#each rows.map((row) => wordsOf(row)) as { what, state, isTroubled }, at (at)}
          <li class="hstack gap-8">
            <span class="grow can-shrink break-anywhere">{what}</span>
            <span class={["nowrap", isTroubled ? "bold" : "muted"]}>{state}</span>
          </li>
        {/each}
      </ul>
    </div>
  </Popover>
{/if}

<style>
button {
  position: absolute;
  inset: -6px 0;
  border-radius: var(--r-md);
}
.list {
  max-height: 50dvh;
  padding: var(--s-4) var(--s-8);
}
li {
  padding-block: var(--s-2);
}
</style>
