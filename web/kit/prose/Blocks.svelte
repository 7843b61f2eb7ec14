<script lang="ts">
// A step's prose: paragraphs, lists, commands, tables.
import type { Block } from "#core/teaching/lessons/mod.ts";
import { panelStrings } from "../../text/panels.ts";
import CommandText from "../CommandText.svelte";
import CopyButton from "../CopyButton.svelte";
import InlineText from "./InlineText.svelte";
import { getPage } from "#web/app/page.svelte.ts";

let { blocks }: { readonly blocks: readonly Block[] } = $props();
const page = getPage();
const copy = $derived(panelStrings(page.language).copy);
</script>

{#each blocks as block, index (index)}
  {#if block.kind === "paragraph"}<p class="mb-8">
      <InlineText text={block.text} />
    </p>
  {:else if block.kind === "list"}<ul class="mb-8">
      {#each block.items as item, at (at)}<li><InlineText text={item} /></li>{/each}
    </ul>
  {:else if block.kind === "code"}<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <pre class="mono code-block mb-8" tabindex="0"><CommandText text={block.text} /></pre>
    <div class="copy hstack gap-8">
      <CopyButton copied={block.text} text={copy} />
    </div>
  {:else}
    <div class="scroll scrolls-x mb-8">
      <table class="data-table text-sm">
        <thead>
          <tr>
            {#each block.rows[0] ?? [] as cell, at (at)}<th class="sub" scope="col">
                <InlineText text={cell} />
              </th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each block.rows.slice(1) as row, at (at)}<tr>
              {#each row as cell, column (column)}<td><InlineText text={cell} /></td>{/each}
            </tr>{/each}
        </tbody>
      </table>
    </div>
  {/if}
{/each}

<style>
ul {
  padding-left: var(--s-20);
}
.copy {
  margin: -4px 0 12px;
}
</style>
