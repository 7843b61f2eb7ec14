<script lang="ts">
// Under the code: the versions that were replaced. Each can be read, and taken back.
import { getPage } from "#web/app/page.svelte.ts";
import { type CodeVersion, VERSION_COUNT_MAX } from "./code_record.ts";
import type { Draft } from "./draft.svelte.ts";
import type { WriteStrings } from "./en.ts";

let { draft, text }: { readonly draft: Draft; readonly text: WriteStrings } = $props();
const page = getPage();
let isOpen = $state(false);

function titleOf({ code, kind, atMs }: CodeVersion): string {
  const format = { dateStyle: "medium", timeStyle: "short" } as const;
  const time = atMs === null ? [] : [new Date(atMs).toLocaleString(page.language, format)];
  return [text.versionKinds[kind], ...time, text.lineCount(code.trimEnd().split("\n").length)].join(" · ");
}

function restore(version: CodeVersion): void {
  isOpen = false;
  draft.restore(version);
  draft.focus();
}
</script>

{#if draft.earlier.length > 0}
  <button
    type="button"
    class="in-text size-xs touch-target"
    aria-expanded={isOpen}
    onclick={() => (isOpen = !isOpen)}>
    {text.earlier(draft.earlier.length)}
  </button>
  {#if isOpen}
    <p class="sub size-xs mt-4">{text.earlierNote(VERSION_COUNT_MAX.typed, VERSION_COUNT_MAX.received)}</p>
    <ol class="plain-list vstack gap-12 mt-8">
      {#each draft.earlier as version, at (version.code)}
        <li data-version={version.kind}>
          <p class="hstack spread gap-8 mb-4">
            <span class="text-sm" id="version-{at}">{titleOf(version)}</span>
            <button
              type="button"
              class="btn sm"
              aria-describedby="version-{at}"
              onclick={() => restore(version)}>
              {text.restore}
            </button>
          </p>
          <textarea
            class="field mono full-width"
            readonly
            rows="5"
            aria-labelledby="version-{at}"
            value={version.code}></textarea>
        </li>
      {/each}
    </ol>
  {/if}
{/if}

<style>
textarea {
  height: auto;
  padding: var(--s-8);
  resize: vertical;
}
</style>
