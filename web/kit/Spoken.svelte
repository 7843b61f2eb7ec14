<script lang="ts">
// A polite live region for screen readers. It says the newest text, at most once in two seconds.
import { onDestroy } from "svelte";

let { text }: { readonly text: string } = $props();

const INTERVAL_MS = 2_000;
let spoken = $state("");
let isResting = $state(false);
let timer: ReturnType<typeof setTimeout> | undefined;

$effect(() => {
  if (isResting || text === "" || text === spoken) return;
  spoken = text;
  isResting = true;
  timer = setTimeout(() => (isResting = false), INTERVAL_MS);
});
onDestroy(() => clearTimeout(timer));
</script>

<div class="visually-hidden" aria-live="polite" data-narration>{spoken}</div>
