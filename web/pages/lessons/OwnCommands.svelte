<script lang="ts">
// The commands that run the reader's design on their computer, and how to get the program that they need.
import type { Block } from "#core/teaching/lessons/mod.ts";
import { COMMAND, IS_INSTALLED } from "#web/app/program.ts";
import GetFlotilla from "#web/shell/GetFlotilla.svelte";
import Blocks from "#web/kit/prose/Blocks.svelte";
import type { LearnStrings } from "./en.ts";

let { blocks, text }: { readonly blocks: readonly Block[]; readonly text: LearnStrings } = $props();
/** The lesson is written for a clone. An installed Flotilla has another command. */
const shown = $derived(
  blocks.map((block) =>
    block.kind === "code" ? { ...block, text: block.text.replaceAll("./flotilla", () => COMMAND) } : block,
  ),
);
const firstCommandAt = $derived(blocks.findIndex(({ kind }) => kind === "code"));
</script>

<Blocks blocks={shown.slice(0, firstCommandAt)} />
{#if !IS_INSTALLED}
  <details class="mb-8">
    <summary class="accent-text size-md">{text.getFlotilla}</summary>
    <GetFlotilla />
  </details>
{/if}
<Blocks blocks={shown.slice(firstCommandAt)} />
