<script lang="ts">
// The blocks of a plain page. It is rendered only at build time.
import type { Inline } from "#core/teaching/lessons/mod.ts";
import type { Words } from "#core/teaching/sizing/essay/figure.ts";
import { render } from "svelte/server";
import Procedure from "../kit/Procedure.svelte";
import Evidence from "../pages/lessons/Evidence.svelte";
import FaultToleranceTable from "../pages/sizing/table/FaultToleranceTable.svelte";
import type { PlainBlock } from "./documents.ts";

interface Props {
  readonly blocks: readonly PlainBlock[];
  /** The address of the playground, to which a page's `#/…` is appended. */
  readonly app: string;
  readonly figure: (name: string, words: Words) => { readonly html: string; readonly props: string };
}
let { blocks, app, figure }: Props = $props();
</script>

{#snippet piece(one: Inline)}
  {#if typeof one === "string"}{one}{:else if one.kind === "link"}
    <a href={one.address.startsWith("#/") ? app + one.address : one.address}>{one.text}</a>
  {:else if one.kind === "term"}{one.text}{:else}
    <svelte:element this={one.kind}>{one.text}</svelte:element>
  {/if}
{/snippet}
{#snippet inline(text: readonly Inline[])}{#each text as one, at (at)}{@render piece(one)}{/each}{/snippet}
{#snippet prose(blocks: readonly PlainBlock[])}
  {#each blocks as block, at (at)}
    {#if block.kind === "paragraph"}
      <p>{@render inline(block.text)}</p>
    {:else if block.kind === "heading"}
      {#if block.words?.["part"]}<p class="section mt-20 text-md bold muted">{block.words["part"]}</p>{/if}
      <h2 id={block.id}><a href="#{block.id}">{block.text}</a></h2>
    {:else if block.kind === "list"}
      <ul>
        {#each block.items as item, at (at)}<li>{@render inline(item)}</li>{/each}
      </ul>
    {:else if block.kind === "code"}
      <pre class="code-block">{block.text}</pre>
    {:else if block.kind === "table"}
      <table class="data-table text-md">
        <tbody>
          {#each block.rows as row, at (at)}
            <tr>
              {#each row as cell, column (column)}
                <svelte:element this={at === 0 ? "th" : "td"}>{@render inline(cell)}</svelte:element>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    {:else if block.kind === "evidence"}
      <Evidence evidence={block.evidence} language={block.language} />
    {:else if block.kind === "commands"}
      <Procedure name={block.procedure} language={block.language} />
    {:else if block.kind === "lesson"}
      <div class="text-md mb-4"><a href={app + block.address}>{block.text}</a></div>
    {:else if block.kind === "tolerance"}
      <figure class="mb-16" data-app={app}>
        {@html render(FaultToleranceTable, { props: { language: block.language, app } }).body}
      </figure>
    {:else if block.kind === "folded"}
      <details>
        <summary>{block.summary}</summary>
        <div data-nosnippet>{@render prose(block.blocks)}</div>
      </details>
    {:else}
      {const { html, props } = $derived(figure(block.name, block.words))}
      <div data-props={props}>{@html html}</div>
    {/if}
  {/each}
{/snippet}

{@render prose(blocks)}
