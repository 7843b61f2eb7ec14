<script lang="ts">
// The typed keys and values of a shared run, with a mark on those that the store no longer has.
import { shareEn } from "./en.ts";
import { shareZh } from "./zh.ts";
import type { TypedItem } from "#core/cluster/timeline/held_values/typed_items.ts";
import { getPage } from "#web/app/page.svelte.ts";

const SHORT_LENGTH = 32;

let { items }: { readonly items: readonly TypedItem[] } = $props();
const page = getPage();
const text = $derived((page.language === "zh" ? shareZh : shareEn).typed);
let isFull = $state(false);
const hasLong = $derived(items.some(({ key, detail }) => isLong(key) || isLong(detail ?? "")));

function isLong(whole: string): boolean {
  return whole.length > SHORT_LENGTH;
}

function shown(whole: string): string {
  return isFull || !isLong(whole) ? whole : `${whole.slice(0, SHORT_LENGTH).replace(/\p{Cs}$/u, "")}…`;
}
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<ul class={["plain-list overflows", { full: isFull }]} tabindex="0" aria-label={text.list}>
  {#each items as { kind, key, detail, mark }, at (at)}
    <li class="hstack spread gap-8" data-mark={mark}>
      <span class="can-shrink break-anywhere">
        {#if kind !== "value" && kind !== "key"}<span class="sub">{text.kinds[kind]}</span>{/if}
        <bdi class="mono">{shown(key)}</bdi>
        {#if detail !== null}
          <span class="sub">{kind === "range" ? text.upTo : "="}</span>
          <bdi class="mono">{shown(detail)}</bdi>
        {/if}
      </span>
      {#if mark}<span class="chip no-shrink">{text.marks[mark]}</span>{/if}
    </li>
  {/each}
</ul>
{#if hasLong}
  <label class="hstack gap-8 touch-target">
    <input type="checkbox" bind:checked={isFull} />
    {text.inFull}
  </label>
{/if}

<style>
ul {
  /* Usually cuts a row, which shows that the list goes on where scrollbars are hidden. */
  max-height: min(15em, 28dvh);
  white-space: normal;
}
ul.full {
  max-height: 40dvh;
}
li {
  align-items: baseline;
  padding: var(--s-2) 0;
  border-bottom: 1px solid var(--line);
}
bdi {
  white-space: pre-wrap;
}
</style>
