<script lang="ts">
// Undo, Start over and the hint, for a goal or a brief. They are drawn small, so that the reader tries first.
import type { Snippet } from "svelte";
import type { LearnStrings } from "./en.ts";
import { takesFocus } from "./takes_focus.ts";
import Spoken from "#web/kit/Spoken.svelte";
import { createVoice } from "#web/kit/voice.ts";

interface Props {
  /** Null until the reader asks for it. */
  readonly hint: string | null;
  readonly canUndo: boolean;
  readonly canReset: boolean;
  /** The reader can continue only by undoing. */
  readonly isStuck?: boolean;
  readonly onundo: () => void;
  readonly onreset: () => void;
  /** The first press shows the hint, and later ones apply it. Null if there is no hint. */
  readonly onhelp: (() => void) | null;
  readonly text: LearnStrings;
  /** More controls for the same row. */
  readonly children: Snippet;
}
let { hint, canUndo, canReset, isStuck = false, onundo, onreset, onhelp, text, children }: Props = $props();
const say = createVoice();

function undo(): void {
  if (canUndo) say(text.moves.undone);
  onundo();
}
</script>

<p class="hint sub" data-hint>{hint}</p>
<Spoken text={hint ?? ""} topic="comment" />
<div class="hstack wrap">
  <button
    type="button"
    class={["minor", { bold: isStuck }]}
    data-act="undo"
    aria-disabled={!canUndo}
    onclick={undo}
    {@attach isStuck && takesFocus}>
    {text.moves.undo}
  </button>
  <button
    type="button"
    class={["minor", { bold: isStuck }]}
    data-act="reset"
    aria-disabled={!canReset}
    onclick={onreset}>
    {text.reset}
  </button>
  {#if onhelp}
    <!-- "Hint" and "Show me" are one element, so that it keeps the focus. -->
    <button type="button" class="minor" data-act={hint ? "show" : "hint"} onclick={onhelp}>
      {hint ? text.showMe : text.hint}
    </button>
  {/if}
  {@render children()}
</div>

<style>
.hint {
  font-size: var(--t-md);
  line-height: 1.35;
}
/* The hint appears on the side where it does not push the buttons away. */
@media (min-width: 800px) {
  .hint {
    order: 1;
  }
}
div {
  gap: 0 min(var(--s-20), 3.5vw);
}
div > .minor[aria-disabled="true"] {
  color: var(--ink-3);
  text-decoration: none;
}
</style>
