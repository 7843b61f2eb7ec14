<script lang="ts">
// A link's fields that cannot be read, for when their editors are out of sight. The answers use assumed values
// instead.
import { invalidFields } from "#core/teaching/sizing/model/description.ts";
import type { SizingStrings } from "../en.ts";
import { getSizing } from "../sizing.svelte.ts";

let { text }: { text: SizingStrings } = $props();
const sizing = getSizing();
const labels: Readonly<Record<string, string>> = $derived(text.fields);
// A leader whose site has been edited away is simply assumed again.
const names = $derived(invalidFields(sizing.asked.stated).filter((name) => name !== "leader"));
</script>

{#each names as name (name)}
  <p class="warn text-xs mt-8">{text.editor.ignored(labels[name] ?? name)} {text.answers.invalid[name]}</p>
{/each}
