<script lang="ts">
// Says that the reader's answers are not being stored, and why.
import { getPage } from "#web/app/page.svelte.ts";
import { learnEn } from "./en.ts";
import type { CourseProgress } from "./progress.svelte.ts";
import { learnZh } from "./zh.ts";

let { progress }: { readonly progress: CourseProgress | null } = $props();
const page = getPage();
const text = $derived(page.language === "zh" ? learnZh : learnEn);
</script>

{#if progress?.error}<p class="warn text-sm mt-8 mb-8" data-not-kept>
    {text.notKept(page.text.reason(progress.error))}
  </p>{/if}
