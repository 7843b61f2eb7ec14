<script module lang="ts">
import { hashOf, type Place } from "#web/addresses/place.ts";
import type { Session } from "#web/watch/state/session.ts";
import { FIRST_FORM, formToQuery } from "./form.ts";
import { type Section, SECTIONS, setupHash } from "./sections.ts";
import { setSetup, Setup } from "./setup.svelte.ts";

export { addressForm } from "./address_form.ts";

// The form's values outlive a visit to another page.
const setup = new Setup();

export function load(place: Place, { page }: Session) {
  const section = sectionOf(place);
  const [named = section] = place.path;
  return {
    props: { section },
    enter: () => {
      if (named !== section) page.reportUnknown();
    },
  };
}

/** A link that describes a cluster is for the form, even without the section's name. */
function sectionOf({ path, query }: Place): Section {
  const describes =
    [...query.keys()].some((key) => key !== "lang") && `${query}` !== `${formToQuery(FIRST_FORM)}`;
  return SECTIONS.find((section) => section === path[0]) ?? (describes ? "machines" : "quick");
}
</script>

<script lang="ts">
// "Real cluster": the first commands, the generator of files, and the way to the live view.
import { untrack } from "svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { setupEn } from "./en.ts";
import { CHECK_HASH } from "./files_to_check.ts";
import Generator from "./Generator.svelte";
import QuickStart from "./QuickStart.svelte";
import { setupZh } from "./zh.ts";

let { section }: { readonly section: Section } = $props();
const page = getPage();
const text = $derived(page.language === "zh" ? setupZh : setupEn);
const { query } = $derived(page.router.place);
/** A cluster from Sizing goes along to the other section. */
const isDesigned = $derived(query.has("sizing"));
setSetup(setup);

$effect.pre(() => {
  const { query } = page.router.place;
  if (query.size > 0) untrack(() => setup.open(query));
});
</script>

{#snippet link(href: string, { title, note }: { title: string; note: string }, isCurrent: boolean)}
  <a class="flex-column" {href} aria-current={isCurrent ? "page" : undefined}>
    <span class="text-lg">{title}</span>
    <span class="note sub">{note}</span>
  </a>
{/snippet}

<div class="page-layout grows">
  <main class="relative">
    <header>
      <h1 class="page-title">{text.title}</h1>
      <nav class="hstack stretch mt-12" aria-label={text.title}>
        {#each SECTIONS as one (one)}
          {@render link(
            setupHash(one, isDesigned ? setup.query : undefined),
            text.sections[one],
            one === section,
          )}
        {/each}
        {@render link(hashOf("attach"), text.sections.view, false)}
        {#if CHECK_HASH}{@render link(CHECK_HASH, text.sections.check, false)}{/if}
      </nav>
    </header>
    {#if section === "machines"}
      <Generator {text} />
    {:else}
      <div class="body">
        <QuickStart text={text.quick} {isDesigned} />
      </div>
    {/if}
  </main>
</div>

<style>
main {
  --side: var(--s-40);
  min-height: 0;
  overflow: auto;
}
header {
  padding: var(--s-20) var(--side) 0;
  border-bottom: 1px solid var(--line-strong);
}
nav {
  gap: var(--s-48);
}
a {
  margin-bottom: -1px;
  padding-bottom: var(--s-8);
  border-bottom: 3px solid transparent;
  text-decoration: none;
}
a[aria-current] {
  border-color: var(--accent);
  color: var(--ink);
}
a[aria-current] .text-lg {
  font-weight: var(--w-bold);
}
.body {
  padding: var(--s-20) var(--side) var(--s-24);
}
@media (max-width: 1199.9px) {
  main {
    --side: var(--s-24);
  }
}
@media (max-width: 959.9px) {
  main {
    overflow: visible;
  }
  .note {
    display: none;
  }
}
@media (max-width: 799.9px) {
  main {
    --side: var(--s-16);
  }
  nav {
    gap: var(--s-16);
    justify-content: space-between;
  }
  :global(:lang(zh)) nav {
    gap: var(--s-4);
  }
  a {
    justify-content: end;
    min-height: var(--hit);
  }
  a .text-lg {
    font-size: var(--t-sm);
  }
}
</style>
