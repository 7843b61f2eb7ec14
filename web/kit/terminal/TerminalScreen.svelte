<script lang="ts" generics="Line extends { readonly id: number }">
// A terminal's output and input line, shared by the playground and the incidents.
import { shortcutKey } from "../shortcuts.ts";
import type { Snippet } from "svelte";
import type { LineInput } from "./line_input.svelte.ts";
import Completion from "./Completion.svelte";
import { announcedOutput } from "./announced_output.ts";

interface Props {
  terminal: LineInput & {
    readonly lines: readonly Line[];
    submit(): void;
    /** Runs pasted text line by line. */
    paste(text: string): void;
    interrupt(): void;
    clear(): void;
  };
  /** How a line is drawn. */
  row: Snippet<[Line]>;
  /** Renders the prompt. */
  prompt: Snippet;
  /** Shown under the output, and at the end of the input line. */
  below?: Snippet;
  beside?: Snippet;
  text: {
    readonly output: string;
    readonly line: string;
    readonly completion: string;
    readonly moreLines: (count: number) => string;
  };
  /** Looks for completions at Tab. */
  oncomplete: () => void;
  /** Called on Escape to move the focus away. If absent, the page handles Escape. */
  onleave?: () => void;
}
let { terminal, row, prompt, below, beside, text, oncomplete, onleave }: Props = $props();

/** The room that a list of completions needs above the line. */
const LIST_HEIGHT = 244;
let field: HTMLInputElement | undefined = $state();
let screen: HTMLElement | undefined = $state();
let followed = true;
const isBelow = $derived(
  terminal.completion !== null &&
    field !== undefined &&
    screen !== undefined &&
    field.getBoundingClientRect().top - screen.getBoundingClientRect().top < LIST_HEIGHT,
);

export function focus(): void {
  field?.focus({ preventScroll: true });
}

$effect(() => {
  void terminal.lines;
  void prompt;
  void terminal.input;
  if (followed && screen) screen.scrollTop = screen.scrollHeight;
});
$effect(() => field?.focus({ preventScroll: true }));

function press(event: KeyboardEvent): void {
  const menu = terminal.completion !== null;
  if (event.key === "Enter") {
    // Enter also ends the input of a Chinese word.
    if (menu) terminal.accept();
    else terminal.submit();
    followed = true;
  } else if (event.key === "Tab" && !event.shiftKey && (terminal.input !== "" || menu)) {
    menu ? terminal.accept() : oncomplete();
  } else if (event.key === "ArrowUp") menu ? terminal.moveChoice(-1) : terminal.recallLine(-1);
  else if (event.key === "ArrowDown") menu ? terminal.moveChoice(1) : terminal.recallLine(1);
  else if (event.key === "Escape" && menu) terminal.completion = null;
  else if (event.key === "Escape" && onleave) onleave();
  else if (shortcutKey(event) === "c" && event.ctrlKey && field?.selectionStart === field?.selectionEnd) {
    terminal.interrupt();
  } else if (shortcutKey(event) === "l" && event.ctrlKey) terminal.clear();
  else if (shortcutKey(event) === "r" && event.ctrlKey) terminal.searchHistory();
  else if (shortcutKey(event) === "u" && event.ctrlKey) {
    terminal.input = terminal.input.slice(field?.selectionStart ?? 0);
  } else {
    if (menu && event.key.length === 1) terminal.completion = null;
    return;
  }
  event.preventDefault();
}

function paste(event: ClipboardEvent): void {
  const pasted = event.clipboardData?.getData("text") ?? "";
  if (!/[\r\n]/.test(pasted)) return;
  event.preventDefault();
  terminal.paste(pasted);
}
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions, a11y_click_events_have_key_events -->
<div
  class="screen mono overflows"
  role="log"
  aria-live="off"
  aria-label={text.output}
  bind:this={screen}
  {@attach announcedOutput((count) => text.moreLines(count))}
  onscroll={(event) =>
    (followed =
      event.currentTarget.scrollTop + event.currentTarget.clientHeight >=
      event.currentTarget.scrollHeight - 30)}
  onclick={() => getSelection()?.isCollapsed !== false && focus()}>
  {#each terminal.lines as line (line.id)}{@render row(line)}{/each}
  {@render below?.()}
  <form class="input hstack stretch gap-8 relative" onsubmit={(event) => event.preventDefault()}>
    <label for="terminal-line">{@render prompt()}</label>
    <input
      class="extra-bold can-shrink"
      id="terminal-line"
      bind:this={field}
      bind:value={terminal.input}
      onkeydown={press}
      onpaste={paste}
      aria-label={text.line}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      enterkeyhint="go"
      role="combobox"
      aria-expanded={terminal.completion !== null}
      aria-controls="terminal-completion"
      aria-autocomplete="list"
      aria-activedescendant={terminal.completion === null ? undefined : `completion-${terminal.chosen}`} />
    {@render beside?.()}
    {#if terminal.completion}<Completion
        completion={terminal.completion}
        chosen={terminal.chosen}
        left={terminal.completion.from}
        label={text.completion}
        {isBelow}
        onpick={(at) => {
          terminal.accept(at);
          focus();
        }} />{/if}
  </form>
</div>

<style>
.screen {
  padding: var(--s-8) var(--s-20) var(--s-16);
  background: var(--sunken);
  line-height: 18px;
}
.screen :global(pre) {
  font: inherit;
  white-space: pre;
}
.screen :global(:is(.error, .note, .typed)) {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.screen :global(.typed) {
  font-weight: 700;
}
.screen :global(.typed i),
label {
  font-style: normal;
  font-weight: 700;
  color: var(--accent);
}
.screen :global(.note) {
  color: var(--ink-3);
}
.input {
  min-height: 24px;
}
input {
  flex: 1;
  padding: 0;
  border: 0;
  background: none;
  line-height: 22px;
  caret-color: var(--accent);
}
/* The caret and the prompt beside it mark the focused field. */
input:focus-visible {
  outline: none;
  caret-shape: block;
}
.input:focus-within label {
  text-decoration: underline;
  text-underline-offset: 3px;
}
label {
  line-height: 22px;
}
</style>
