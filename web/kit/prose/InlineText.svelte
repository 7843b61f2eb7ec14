<script lang="ts">
// Renders inline markup: strong text, code, links, and glossary terms that show their definition when
// clicked.
import type { Inline } from "#core/teaching/lessons/mod.ts";
import { unbroken } from "../../text/rich.ts";
import { getExplain } from "./explain.svelte.ts";

/** @param plain without buttons for terms: for use inside another button. */
let { text, plain = false }: { readonly text: readonly Inline[]; readonly plain?: boolean } = $props();
const explain = getExplain();
/** A line may break on either side of a button and of a flag. A full stop after one stays on its line. */
const isBox = (piece: Inline | undefined) =>
  typeof piece === "object" && (piece.kind === "code" || (piece.kind === "term" && !plain));
const marksOf = (piece: Inline | undefined) =>
  typeof piece === "string" ? /^[\p{Pe}\p{Pf}\p{Po}]*/u.exec(piece)![0] : "";
const pieces = $derived(
  text.map((piece, at) => ({
    piece: typeof piece === "string" && isBox(text[at - 1]) ? piece.slice(marksOf(piece).length) : piece,
    marks: isBox(piece) ? marksOf(text[at + 1]) : "",
  })),
);
</script>

{#snippet box(piece: Exclude<Inline, string>)}{#if piece.kind === "term"}<button
      type="button"
      class="term-word"
      data-explains
      data-once
      title={explain.means(piece.term)}
      onclick={() => explain.show(piece.term)}>
      {piece.text}
    </button>{:else}<code class="mono">
      {#each piece.text.split(/( )/) as word, at (at)}{#if word.startsWith("-")}<span>
            {word}
          </span>{:else}{word}{/if}{/each}
    </code>{/if}{/snippet}
{#each pieces as { piece, marks }, index (index)}{#if typeof piece === "string"}{unbroken(
      piece,
    )}{:else if isBox(piece)}{#if marks}<span class="together nowrap">
        {@render box(piece)}{marks}
      </span>{:else}{@render box(piece)}{/if}{:else if piece.kind === "link" && !plain}<a
      href={piece.address}>
      {piece.text}
    </a>{:else if piece.kind !== "strong"}{piece.text}{:else}<strong class="ink-text">
      {piece.text}
    </strong>{/if}{/each}

<style>
.together > * {
  white-space: normal;
}
code {
  display: inline-block;
  max-width: 100%;
  font-size: 0.92em;
}
code span {
  display: inline-block;
  max-width: 100%;
}
.term-word {
  display: inline;
  color: inherit;
  text-decoration: underline dotted var(--ink-4);
  text-underline-offset: 3px;
  cursor: help;
}
.term-word:hover {
  color: var(--accent);
}
</style>
