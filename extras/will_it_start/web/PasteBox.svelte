<script lang="ts">
// A text box that shows what was read: a labelled band beside each member's lines, and the other lines dimmed.
// A textarea cannot style its lines, so the visible text is a copy behind it, which wraps in the same way.
// A long text is too slow to wrap twice. The textarea shows it unwrapped, over empty rows with the bands and marks.
import { LIMITS } from "../core/cannot_tell.ts";
import { isLogLine } from "../core/paste/logs.ts";
import type { LabelledBand } from "./names.ts";

interface Props {
  readonly value: string;
  readonly bands: readonly LabelledBand[];
  /** The lines to highlight, counted from 1. */
  readonly marked: readonly number[];
  readonly placeholder: string;
  /** The label of the first line that is in no band. */
  readonly unreadLabel: string;
  readonly onedit: (value: string, isPaste: boolean) => void;
}
let { value, bands, marked, placeholder, unreadLabel, onedit }: Props = $props();
let scroller: HTMLElement;
let box: HTMLTextAreaElement;
let isPastingLong = $state(false);

const lines = $derived(value === "" || value.length > LIMITS.log ? [] : value.split("\n"));
const isLong = $derived(value.length > LIMITS.characters || lines.length > LIMITS.lines);
// A long text without members needs no rows.
const rows = $derived(isLong && bands.length === 0 ? [] : rowsOf(lines));
const longestLine = $derived(lines.reduce((longest, { length }) => Math.max(longest, length), 0));
const firstUnread = $derived(
  rows.find(({ text, isPlain }) => isPlain && text.trim() !== "" && !isLogLine(text.slice(0, LIMITS.line))),
);

/** In a long text, which is mostly a log, the lines without a band or a mark share their rows. */
function rowsOf(texts: readonly string[]) {
  const found: { text: string; line: number; band: LabelledBand | undefined; isPlain: boolean }[] = [];
  for (const [index, text] of texts.entries()) {
    const line = index + 1;
    const band = bands.find(({ firstLine, lastLine }) => firstLine <= line && line <= lastLine);
    const isPlain = band === undefined && !marked.includes(line);
    const last = found.at(-1);
    if (isLong && isPlain && last?.isPlain) last.text += `\n${text || " "}`;
    else found.push({ text, line, band, isPlain });
  }
  return found;
}

function copyOf(text: string): string {
  return (isLong ? text.replace(/[^\n]+/g, " ") : text) || " ";
}

export function focus(): void {
  box.focus({ preventScroll: true });
}

/** Scrolls only the box, so that the page stays where it is. */
export function reveal(line: number): void {
  const row = scroller.querySelector<HTMLElement>(`[data-line="${line}"]`);
  if (row) scroller.scrollTop = row.offsetTop - scroller.clientHeight / 3;
  scroller.scrollLeft = 0;
}

/** Puts the caret at the start of the line. */
export function moveTo(line: number): void {
  const offset = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
  box.setSelectionRange(offset, offset);
  focus();
  scroller.scrollIntoView({ block: "nearest" });
  reveal(line);
}

/** The browser lays out a paste before it reports the input, so wrapping must end before that. */
function onpaste({ clipboardData }: ClipboardEvent): void {
  isPastingLong = (clipboardData?.getData("text").length ?? 0) > LIMITS.characters;
}

function oninput(): void {
  isPastingLong = false;
  // Typing adds one character at a time.
  const isPaste = box.value.length > value.length + 1;
  onedit(box.value, isPaste);
}
</script>

<div class="scroller" bind:this={scroller}>
  <div
    class={["layers mono text-code relative", { wide: isLong && rows.length > 0 }]}
    style:--longest-line="{Math.min(longestLine, LIMITS.line)}ch">
    <div aria-hidden="true" translate="no">
      {#each rows as row (row.line)}
        <div
          class={[
            "line relative",
            {
              marked: marked.includes(row.line),
              read: row.band !== undefined,
              shared: row.band?.members.length === 0,
              first: row.band?.firstLine === row.line,
            },
          ]}
          data-line={row.line}>
          {#if row.band?.firstLine === row.line}<b class="label" data-band>{row.band.label}</b>
          {:else if row === firstUnread}<b class="label">{unreadLabel}</b>{/if}<span>{copyOf(row.text)}</span>
        </div>
      {/each}
    </div>
    <textarea
      id="config-box"
      data-config-box
      bind:this={box}
      {value}
      {placeholder}
      class={{ "has-copy": rows.length > 0, unwrapped: isLong || isPastingLong }}
      spellcheck="false"
      autocomplete="off"
      autocapitalize="off"
      translate="no"
      {onpaste}
      {oninput}></textarea>
  </div>
</div>

<style>
.scroller {
  height: clamp(280px, 100dvh - 330px, 760px);
  overflow: auto;
  border: 1px solid var(--line-strong);
  border-radius: var(--r-md);
}
.scroller:focus-within {
  outline: 2px solid var(--accent);
}
.layers {
  /* From the left: the label, the band, and the line's number. */
  --label-width: 84px;
  --gutter: calc(var(--label-width) + 40px);
  --inset: var(--s-8);
  min-height: 100%;
  padding-block: var(--inset);
  line-height: 1.65;
}
.line,
textarea {
  padding: 0 var(--s-8) 0 var(--gutter);
  white-space: pre-wrap;
  word-break: break-all;
  tab-size: 4;
}
.line {
  color: var(--ink-3);
}
.read {
  color: var(--ink);
}
.line::before {
  content: attr(data-line);
  position: absolute;
  left: 0;
  width: calc(var(--gutter) - var(--s-8));
  color: var(--ink-3);
  text-align: right;
}
.read::after {
  content: "";
  position: absolute;
  inset: 0 auto 0 var(--label-width);
  border-left: 4px solid var(--ink-2);
}
.shared::after {
  border-left-color: var(--line-strong);
}
/* Bands that touch stay apart. */
.first::after {
  top: 3px;
}
.label {
  position: absolute;
  left: 0;
  width: var(--label-width);
  padding-inline: var(--s-4) var(--s-8);
  overflow: hidden;
  font-family: var(--font-ui);
  text-align: right;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.line:not(.read) .label,
.shared .label {
  color: var(--ink-3);
  font-weight: var(--w-regular);
}
.marked {
  background: var(--accent-wash);
  color: var(--ink);
}
.marked::before {
  color: var(--ink);
  font-weight: var(--w-bold);
  text-decoration: underline;
}
textarea {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  padding-block: var(--inset);
  border: 0;
  outline: 0;
  box-shadow: none;
  background: none;
  color: var(--ink);
  caret-color: var(--ink);
  font: inherit;
  resize: none;
}
.has-copy {
  overflow: hidden;
  color: transparent;
}
.wide {
  min-width: calc(var(--gutter) + var(--longest-line) + var(--s-16));
}
.unwrapped {
  color: var(--ink);
  white-space: pre;
}
.has-copy::selection {
  background: color-mix(in srgb, var(--accent) 25%, transparent);
}
textarea:placeholder-shown {
  padding-left: var(--s-12);
}
textarea::placeholder {
  word-break: normal;
}
/* The system gives the box's own text a colour again, so the copy must go. */
@media (forced-colors: active) {
  .line span {
    visibility: hidden;
  }
}
@media (max-width: 959.9px) {
  .scroller {
    height: 300px;
  }
}
/* On a phone, the label stands above its band, in the room between two lines. */
@media (max-width: 799.9px) {
  .layers {
    --label-width: 6px;
    --inset: var(--s-16);
    line-height: 2.2;
  }
  .label {
    top: -8px;
    left: var(--label-width);
    width: auto;
    max-width: 90%;
    padding: 0;
    font-size: var(--t-xs);
    line-height: 14px;
  }
  .first::after {
    top: 7px;
  }
}
</style>
