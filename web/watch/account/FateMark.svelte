<script lang="ts">
// What has become of a section's request by the playhead. Other sections have no mark.
import { fateAt } from "#core/cluster/account/fates.ts";
import type { Fate, Section } from "#core/cluster/account/lines.ts";
import type { AccountWords } from "./words.ts";

interface Props {
  readonly section: Section;
  readonly shownMs: number;
  readonly words: AccountWords;
}
let { section, shownMs, words }: Props = $props();

const fate = $derived(fateAt(section, shownMs));

function lookOf(fate: Fate): "good" | "bad" | "undecided" {
  if (fate.kind === "read") return fate.isStale ? "bad" : "good";
  if (fate.kind === "committed" || fate.kind === "done") return "good";
  return fate.kind === "open" || fate.kind === "unanswered" ? "undecided" : "bad";
}
</script>

{#if fate !== null}<span class="fate size-sm {lookOf(fate)}" data-fate={fate.kind}>
    {words.fate(fate)}
  </span>{/if}

<style>
.fate {
  display: inline-block;
  padding: 0 var(--s-6);
  border: 1px solid var(--line-strong);
  border-radius: var(--r-sm);
  font-weight: var(--w-bold);
  color: var(--ink-2);
}
.undecided {
  border-style: dashed;
}
.bad {
  border-color: var(--ink);
  background: var(--ink);
  color: var(--panel);
}
</style>
