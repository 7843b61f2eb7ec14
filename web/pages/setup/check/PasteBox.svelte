<script lang="ts">
// A text box with line numbers and marked lines. They are drawn on an invisible copy of the text behind it, which
// wraps in the same way.
import { LIMITS } from "#core/teaching/setup/cannot_tell.ts";

interface Props {
  readonly value: string;
  /** Counted from 1. */
  readonly marked: readonly number[];
  readonly placeholder: string;
  readonly onedit: (value: string, isPaste: boolean) => void;
}
let { value, marked, placeholder, onedit }: Props = $props();
let scroller: HTMLElement, box: HTMLTextAreaElement;

const all = $derived(value.length > LIMITS.characters ? [] : value.split("\n"));
const lines = $derived(all.length > LIMITS.lines ? [] : all);

export function focus(): void {
  box.focus({ preventScroll: true });
}

/** Scrolls only the box, so that the page stays where it is. */
export function reveal(line: number): void {
  const row = scroller.querySelector<HTMLElement>(`[data-line="${line}"]`);
  if (row) scroller.scrollTop = row.offsetTop - scroller.clientHeight / 2;
}
</script>

<div class="scroller" bind:this={scroller}>
  <div class="layers mono text-code relative">
    <div aria-hidden="true">
      {#each lines as line, at (at)}
        <div class="line" class:marked={marked.includes(at + 1)} data-line={at + 1}>
          <span>{line || " "}</span>
        </div>
      {/each}
    </div>
    <textarea
      id="config-box"
      data-config-box
      bind:this={box}
      {value}
      {placeholder}
      class:scrolls={lines.length === 0}
      spellcheck="false"
      autocomplete="off"
      autocapitalize="off"
      translate="no"
      oninput={({ currentTarget }) =>
        onedit(currentTarget.value, currentTarget.value.length > value.length + 1)}></textarea>
  </div>
</div>

<style>
.scroller {
  height: clamp(200px, 100dvh - 460px, 640px);
  overflow: auto;
  border: 1px solid var(--line-strong);
  border-radius: var(--r-md);
}
.scroller:focus-within {
  outline: 2px solid var(--accent);
}
.layers {
  --gutter: 3.5em;
  min-height: 100%;
  padding-block: var(--s-8);
  line-height: 1.65;
}
.line,
textarea {
  padding: 0 var(--s-8) 0 var(--gutter);
  white-space: pre-wrap;
  word-break: break-all;
  tab-size: 4;
}
.line span {
  visibility: hidden;
}
.line::before {
  content: attr(data-line);
  position: absolute;
  left: 0;
  width: calc(var(--gutter) - 1em);
  color: var(--ink-3);
  text-align: right;
}
.marked {
  background: var(--accent-wash);
  box-shadow: inset 3px 0 var(--accent);
}
.marked::before {
  color: var(--ink);
  font-weight: var(--w-bold);
}
textarea {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  padding-block: var(--s-8);
  overflow: hidden;
  border: 0;
  outline: 0;
  box-shadow: none;
  background: none;
  color: var(--ink);
  font: inherit;
  resize: none;
}
textarea.scrolls {
  overflow: auto;
}
textarea::placeholder {
  word-break: normal;
}
@media (max-width: 959.9px) {
  .scroller {
    height: 220px;
  }
}
</style>
