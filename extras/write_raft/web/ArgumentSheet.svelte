<script lang="ts">
// The panel next to the editor: a diagram of the call, example arguments from a real run, and the correct
// result.
import type { Exercise } from "../core/verdict.ts";
import type { WriteStrings } from "./en.ts";
import ArgumentTable from "./ArgumentTable.svelte";
import SituationPicture from "./SituationPicture.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { valueText } from "./values.ts";
import type { Language } from "#core/base/language.ts";

let {
  exercise,
  language,
  text,
}: { readonly exercise: Exercise; readonly language: Language; readonly text: WriteStrings } = $props();
const page = getPage();
const values = $derived(new Map(exercise.arguments.map(({ name, example }) => [name, example])));
</script>

<section class="sheet" aria-labelledby="gets">
  {#if !page.narrow}<SituationPicture {exercise} {text} />{/if}
  <h2 id="gets">{text.gets}</h2>
  <p class="sub mb-12">{text.getsNote}</p>
  <ArgumentTable {language} known={exercise.arguments} {values} label={text.gets} long />
  <p class="right named-row ruled-strong">
    <span>{text.right}</span> <code>{valueText(exercise.exampleReturns)}</code>
  </p>
</section>

<style>
.sheet {
  max-width: 640px;
}
.right {
  padding: 9px 0;
}
code {
  font: var(--w-bold) var(--t-sm)/20px var(--font-mono);
}
</style>
