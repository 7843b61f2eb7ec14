<script lang="ts">
// Lists each pasted etcd member with its own result. Pressing its name goes to its first line in the pasted text.
import type { Check } from "../core/check.ts";
import { lineFinder } from "../core/marks.ts";
import CodeText from "#web/kit/CodeText.svelte";
import type { CheckStrings } from "./en.ts";
import { labelOf, quotable } from "./names.ts";
import { pasted } from "./pasted.svelte.ts";
import { resultOf } from "./verdict.ts";

interface Props {
  readonly check: Check;
  readonly text: CheckStrings;
  readonly ongo: (line: number) => void;
}
let { check, text, ongo }: Props = $props();

const MARKS = { sound: "✓", flawed: "!", exits: "✕", unknown: "?" };
const lineAt = $derived(lineFinder(pasted.text));
</script>

<ul aria-label={text.members}>
  {#each check.members as member, index (index)}
    {const result = $derived(resultOf(member, check, text))}
    <li data-member-result={result.kind}>
      <span aria-hidden="true">{MARKS[result.kind]}</span>
      <button type="button" class="bold break-anywhere" onclick={() => ongo(lineAt(member.launch.span.from))}>
        {labelOf(member, text)}
      </button>
      <span class="break-anywhere"><CodeText text={result.sentence} /></span>
    </li>
  {/each}
  {#each check.missing as name (name)}
    <li class="muted">
      <span aria-hidden="true">–</span>
      <b class="break-anywhere">{quotable(name)}</b>
      <span>{text.results.missing}</span>
    </li>
  {/each}
</ul>

<style>
ul {
  display: grid;
  grid-template-columns: 1em fit-content(35%) minmax(0, 1fr);
  column-gap: var(--s-12);
  margin: 0;
  padding: 0;
  border-top: 1px solid var(--line);
}
li {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: baseline;
  padding-block: var(--s-6);
  border-bottom: 1px solid var(--line);
}
button {
  min-height: 24px;
  text-align: left;
  text-decoration: underline var(--line-strong);
  text-underline-offset: 3px;
}
</style>
