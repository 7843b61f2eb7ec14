<script lang="ts">
// What the verdict does not cover: the settings that etcd ignores, the lines that were left out, and the assumptions.
import type { Check } from "../core/check.ts";
import { linesAt } from "../core/marks.ts";
import { startOf } from "../core/paste/traced.ts";
import CodeText from "#web/kit/CodeText.svelte";
import type { CheckStrings } from "./en.ts";
import { quotable } from "./names.ts";
import { pasted } from "./pasted.svelte.ts";
import { lineRanges } from "./verdict.ts";

let { check, text }: { readonly check: Check; readonly text: CheckStrings } = $props();

const NAMES_MAX = 6;
const ignored = $derived(check.members.flatMap((member) => member.ignored));
const ignoredNames = $derived([...new Set(ignored.map((name) => `\`${quotable(name.text)}\``))]);
const ignoredLines = $derived(linesAt(pasted.text, ignored.map(startOf)));
const skippedLines = $derived(linesAt(pasted.text, check.skipped));
</script>

{#if ignoredLines.length > 0}
  {const names = $derived([
    ...ignoredNames.slice(0, NAMES_MAX),
    ...(ignoredNames.length > NAMES_MAX ? ["…"] : []),
  ])}
  <p class="sub break-anywhere">
    <CodeText text={text.ignored(names.join(", "), lineRanges(ignoredLines), ignoredLines.length)} />
  </p>
{/if}
{#if skippedLines.length > 0 && check.members.length > 0}
  <p class="sub">{text.skipped(lineRanges(skippedLines), skippedLines.length)}</p>
{/if}
{#if check.assumptions.length > 0}
  <p class="sub">{text.assumed(check.assumptions.map((one) => text.assumptions[one]))}</p>
{/if}
