<script lang="ts">
// "Your cluster · Guide · Lessons", which heads all three. Plain pages render it at build time, so it has no
// context and no style sheet.
import type { Language } from "#core/base/language.ts";
import { ESSAY_PATH, plainPath } from "../../addresses/plain.ts";

interface Props {
  readonly current: "cluster" | "guide" | "lessons";
  readonly language: Language;
  /** From a plain page, the way to the site's folder, such as "../". */
  readonly root?: string;
}
let { current, language, root = "" }: Props = $props();
const WORDS = {
  en: { label: "Sizing", cluster: "Your cluster", guide: "Guide", lessons: "Lessons" },
  zh: { label: "集群规模", cluster: "你的集群", guide: "指南", lessons: "课程" },
};
const app = $derived(root === "" ? "" : `${root}?lang=${language}`);
const links = $derived([
  ["cluster", `${app}#/lab`],
  ["guide", root + plainPath(ESSAY_PATH, language)],
  ["lessons", `${app}#/learn?part=sizing`],
] as const);
</script>

<nav class="relative hstack gap-8 size-md nowrap" style:line-height="44px" aria-label={WORDS[language].label}>
  {#each links as [name, href], index (name)}
    {#if index > 0}<span class="muted" aria-hidden="true">·</span>{/if}
    {#if name === current}<b aria-current="true">{WORDS[language][name]}</b>
    {:else}<a class="quiet-link" {href}>{WORDS[language][name]}</a>{/if}
  {/each}
</nav>
