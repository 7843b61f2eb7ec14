<script module lang="ts">
import { inNextTask } from "../base/next_task.ts";

// A first visit is drawn in several short tasks instead of one long one, so that a slow phone can react to
// touches in between. The content of each `Later` is drawn in a task of its own, in the order of the page.
// Once all of them are drawn, later content is drawn at once.
const waiting: (() => void)[] = [];
let isSettled = false;

function next(): void {
  waiting.shift()?.();
  if (waiting.length > 0) inNextTask(next);
  else isSettled = true;
}

function queue(come: () => void): void {
  if (waiting.push(come) === 1) inNextTask(next);
}
</script>

<script lang="ts">
import type { Snippet } from "svelte";

let { children }: { readonly children: Snippet } = $props();
let isHere = $state(isSettled);
if (!isSettled) queue(() => (isHere = true));
</script>

{#if isHere}{@render children()}{/if}
