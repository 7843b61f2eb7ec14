<script lang="ts">
// Ends a bootstrap lesson with the commands that do the same with real members.
import CodeText from "#web/kit/CodeText.svelte";
import CopyBlock from "#web/kit/CopyBlock.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { panelStrings } from "#web/text/panels.ts";
import type { StartStrings } from "./en.ts";
import { realCommandsOf } from "./real_commands.ts";

let { slug, text }: { readonly slug: string; readonly text: StartStrings["real"] } = $props();
const page = getPage();
const commands = $derived(realCommandsOf(slug));
</script>

{#if commands !== null}
  <section class="text-md mt-24" data-real-commands>
    <h2 class="text-xl">{text.title}</h2>
    <p class="sub">{text.lede}</p>
    <ol class="plain-list">
      {#each commands.steps as { kind, name, command, prints }, at (at)}
        <li class="mt-16">
          <h3 class="text-md mb-4">{at + 1}. {text.steps[kind](name)}</h3>
          <CopyBlock {command} text={panelStrings(page.language).copy}>
            <p class="sub text-sm">{text.prints} <span class="ink-text" lang="en">{prints}</span></p>
          </CopyBlock>
        </li>
      {/each}
    </ol>
    <p class="sub mt-16">
      <CodeText text={text.end(commands.folders)} />
    </p>
  </section>
{/if}
