<script lang="ts">
// The editor on the page. Its text and history belong to the draft.
import { EditorView } from "@codemirror/view";
import { untrack } from "svelte";
import type { Draft } from "./draft.svelte.ts";

interface Props {
  readonly draft: Draft;
  /** The id of the line that tells how to leave the editor by keyboard. */ readonly note: string;
}
let { draft, note }: Props = $props();

function editor(element: HTMLElement): () => void {
  // Attaching reads the code. A change of it must not build a new editor, which would lose the focus.
  return untrack(() => draft.attach((state) => new EditorView({ state, parent: element })));
}
</script>

<div
  class="editor can-shrink clips on-panel"
  data-editor={draft.subject.key}
  aria-describedby={note}
  role="group"
  {@attach editor}>
</div>

<style>
.editor {
  border: 1px solid var(--line-strong);
  border-radius: var(--r-md);
}
.editor:focus-within {
  border-color: var(--accent);
  box-shadow: 0 0 0 1px var(--accent);
}
.editor :global(.cm-editor) {
  max-height: max(300px, 62dvh);
  outline: none;
}
.editor :global(.cm-scroller) {
  font: var(--t-sm)/21px var(--font-mono);
}
.editor :global(.cm-content) {
  padding: var(--s-12) 0;
  caret-color: var(--ink);
}
.editor :global(.cm-line) {
  padding: 0 var(--s-16) 0 var(--s-8);
}
.editor :global(.cm-gutters) {
  border: 0;
  background: none;
  color: var(--ink-3);
}
.editor :global(.cm-lineNumbers .cm-gutterElement) {
  min-width: 34px;
  padding: 0 var(--s-8) 0 var(--s-6);
}
.editor :global(.cm-cursor) {
  border-left: 2px solid var(--ink);
}
.editor :global(.cm-selectionBackground),
.editor :global(.cm-focused .cm-scroller .cm-selectionLayer .cm-selectionBackground) {
  background: var(--accent-wash);
}
.editor :global(.cm-matchingBracket) {
  background: var(--accent-wash);
  outline: 1px solid var(--accent);
}

/* Ink only: a hue on the page is always a term. */
.editor :global(.code-keyword) {
  font-weight: var(--w-bold);
}
.editor :global(.code-name) {
  color: var(--accent);
  font-weight: var(--w-bold);
}
.editor :global(.code-value) {
  color: var(--accent);
}
.editor :global(.code-comment),
.editor :global(.cm-placeholder) {
  color: var(--ink-3);
}

.editor :global(.code-wrong) {
  background: var(--violation-wash);
  box-shadow: inset 3px 0 var(--violation);
}
.editor :global(.code-stop) {
  background: var(--sunken);
  box-shadow: inset 3px 0 var(--ink);
}
.editor :global(.code-here) {
  border-bottom: 2px solid var(--ink);
}
.editor :global(.code-note) {
  padding: 2px 14px 4px 11px;
  font: var(--t-xs)/18px var(--font-ui);
  white-space: normal;
}
.editor :global(.code-note-wrong) {
  background: var(--violation-wash);
  box-shadow: inset 3px 0 var(--violation);
  color: var(--violation-ink);
  font-weight: var(--w-bold);
}
.editor :global(.code-note-stop) {
  background: var(--sunken);
  box-shadow: inset 3px 0 var(--ink);
  color: var(--ink);
}

.editor :global(.cm-tooltip) {
  z-index: 6;
  border: 1px solid var(--line-strong);
  border-radius: var(--r-md);
  background: var(--raised);
  color: var(--ink);
  box-shadow: var(--shadow-2);
  overflow: hidden;
}
.editor :global(.cm-tooltip-autocomplete > ul) {
  max-height: 12em;
  font: var(--t-sm)/21px var(--font-mono);
}
.editor :global(.cm-tooltip-autocomplete > ul > li) {
  padding: 3px 12px;
}
.editor :global(.cm-tooltip-autocomplete > ul > li[aria-selected]) {
  background: var(--accent-wash);
  color: var(--ink);
}
.editor :global(.cm-completionMatchedText) {
  text-decoration: none;
  font-weight: var(--w-bold);
}
.editor :global(.cm-completionDetail) {
  margin-left: var(--s-12);
  color: var(--ink-2);
  font-style: normal;
}
.editor :global(.cm-completionInfo) {
  max-width: 260px;
  padding: var(--s-6) var(--s-12);
  font: var(--t-xs)/18px var(--font-ui);
}
/* Smaller letters make a phone enlarge the whole page at the first touch. */
@media (max-width: 799.9px) {
  .editor :global(.cm-scroller) {
    font: var(--t-lg)/24px var(--font-mono);
  }
}
</style>
