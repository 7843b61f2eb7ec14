<script lang="ts">
// Shows a passing verdict: how much was tested, which faults were injected, and that this is not a proof.
import { isSolved, type PassVerdict } from "../core/verdict.ts";
import type { WriteStrings } from "./en.ts";
import { getPage } from "#web/app/page.svelte.ts";

interface Props {
  readonly answer: PassVerdict;
  readonly text: WriteStrings;
  readonly next: { readonly href: string; readonly title: string } | null;
}
let { answer, text, next }: Props = $props();
const page = getPage();
const faults = $derived(
  Object.entries(answer.faults)
    .filter(([name, times]) => name in text.faultNames && times > 0)
    .sort(([, a], [, b]) => b - a),
);
const differs = $derived.by(() => {
  if (answer.differs === null) return null;
  const { functionName, arguments: values, returned, expected } = answer.differs;
  const call = `${functionName}(${values
    .map(({ name, value }) => `${name}: ${JSON.stringify(value)}`)
    .join(", ")})`;
  return text.differs(call, JSON.stringify(returned), JSON.stringify(expected));
});
const time = $derived(text.duration(answer.virtualMs / 1000));
</script>

<section class="answer vstack gap-8" data-answer={isSolved(answer) ? "held" : "unsolved"}>
  {#if isSolved(answer)}<h2 class="hstack gap-8">
      <span class="mark status-mark" aria-hidden="true">✓</span>{answer.isCutShort
        ? text.heldSoFar
        : text.held}
    </h2>
  {:else}
    <h2 class="hstack gap-8">{text.unsolved}</h2>
    <p class="what leading-md" data-differs>{differs}</p>
    <p class="what leading-md">{text.unsolvedNote}</p>
  {/if}
  <p class="what leading-md">{text.heldNote(answer, time)}</p>
  {#if next && isSolved(answer)}<p>
      <a class="btn primary multiline" data-next href={next.href}>{page.text.about(text.next, next.title)}</a>
    </p>{/if}
  {#if faults.length > 0}
    <h3 class="text-sm mt-6">{text.faults}</h3>
    <dl class="fact-rows columns">
      {#each faults as [name, times] (name)}<div>
          <dt>{text.faultNames[name]}</dt>
          <dd class="nowrap">{text.times(times)}</dd>
        </div>{/each}
    </dl>
  {/if}
  {#if answer.complete}<p class="what leading-md">{text.complete(answer.complete)}</p>{/if}
  {#if differs && isSolved(answer)}<p class="what leading-md" data-differs>{differs}</p>{/if}
  <p class="sub">{text.noProof}</p>
</section>

<style>
dl {
  grid-template-columns: repeat(auto-fill, minmax(190px, 1fr));
  gap: 0 var(--s-24);
}
</style>
