<script lang="ts">
// The site navigation: the main pages, and a menu of the others. They are links, so that they can be opened
// in another tab.
import Popover from "#web/kit/Popover.svelte";
import { FOLDED_PAGES, hashOf, MAIN_PAGES, MORE_PAGES, type PageName } from "../addresses/place.ts";
import type { SourceLinks } from "#web/addresses/source.ts";
import Icon from "#web/kit/Icon.svelte";
import type { Strings } from "#web/text/en.ts";

interface Props {
  readonly text: Strings["nav"];
  readonly current: PageName;
  /** The app's address, on a static page. */
  readonly app?: string;
  /** The glossary's address: it is a static page. */
  readonly glossary: string;
  /** The repository that the site's publisher named. */
  readonly links?: SourceLinks | null;
  isOpen?: boolean;
}
let { text, current, app = "", glossary, links = null, isOpen = $bindable(false) }: Props = $props();
/** A recording is part of Watch, and the live view is part of "Real cluster". */
const section = $derived(current === "run" ? "playground" : current === "attach" ? "setup" : current);
const isInMore = $derived(!(MAIN_PAGES as readonly PageName[]).includes(section));
const id = $props.id();
let more: HTMLElement | undefined = $state();
</script>

<nav class="pages hstack stretch gap-20 no-shrink relative" aria-label={text.label}>
  {#each MAIN_PAGES as pageName (pageName)}
    <a
      class="entry hstack inline sub relative"
      href={app + hashOf(pageName)}
      aria-current={pageName === section ? "page" : undefined}>
      {#if pageName === "setup"}<span class="long">{text.runReal}</span><span class="short">
          {text.main.setup}
        </span>{:else}{text.main[pageName]}{/if}
    </a>
  {/each}
  <button
    type="button"
    class="entry hstack inline gap-2 sub relative"
    aria-haspopup="dialog"
    aria-expanded={isOpen}
    aria-current={isInMore || undefined}
    bind:this={more}
    onclick={() => (isOpen = !isOpen)}>
    {text.more}<Icon name="down" size={12} />
  </button>
  {#if isOpen}
    <Popover class="more float" label={text.more} opener={more} onclose={() => (isOpen = false)}>
      {#each MORE_PAGES as pageName (pageName)}{@render entry(pageName, app + hashOf(pageName))}{/each}
      {@render entry("glossary", glossary)}
      <details class="ruled mt-4" open={FOLDED_PAGES.includes(section)}>
        <summary class="size-md">{text.extras}</summary>
        <div class="folded">
          {#each FOLDED_PAGES as pageName (pageName)}{@render entry(pageName, app + hashOf(pageName))}{/each}
        </div>
      </details>
      {#if links}
        <p class="program hstack gap-20 ruled">
          <a class="hstack sub" href={links.source}>{text.source}</a>
          <a class="hstack sub" href={links.manual}>{text.manual}</a>
        </p>
      {/if}
    </Popover>
  {/if}
</nav>

{#snippet entry(name: string, href: string)}
  <div class="item vstack relative">
    <a
      class="cover-link"
      {href}
      aria-describedby="{id}-{name}"
      aria-current={name === section ? "page" : undefined}
      onclick={() => (isOpen = false)}>
      {text.pages[name]}
    </a>
    <span class="size-xs sub" id="{id}-{name}">{text.about[name]}</span>
  </div>
{/snippet}

<style>
.pages {
  align-self: stretch;
}
a,
.entry {
  min-height: var(--hit);
  font-size: var(--t-md);
  text-decoration: none;
}
a:hover,
.entry:hover {
  color: var(--ink);
}
[aria-current] {
  color: var(--ink);
  font-weight: var(--w-bold);
}
.entry[aria-current]::after {
  content: "";
  position: absolute;
  left: 0;
  right: 0;
  bottom: 0;
  height: 2px;
  background: var(--accent);
}
.pages > :global(.more) {
  position: absolute;
  z-index: 20;
  top: 100%;
  left: 0;
  width: max-content;
  max-width: min(860px, 100vw - 160px);
  max-height: calc(100dvh - 110px);
  overflow-y: auto;
  padding: var(--s-12) var(--s-20);
}
.item {
  gap: 0;
  padding: var(--s-6) 0;
  min-height: 44px;
}
.item a {
  min-height: 0;
  color: var(--ink);
}
.item a:hover {
  color: var(--accent);
}
summary {
  line-height: 44px;
}
.folded {
  display: grid;
  grid-template-columns: repeat(2, auto);
  column-gap: var(--s-40);
}
.short {
  display: none;
}
@media (max-width: 1399.9px) {
  .long {
    display: none;
  }
  .short {
    display: inline;
  }
  .pages {
    gap: var(--s-12);
  }
}
@media (max-width: 1099.9px) {
  .entry {
    font-size: var(--t-sm);
  }
}
@media (max-width: 799.9px) {
  .pages {
    flex: 1 0 100%;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--s-4);
    max-width: 100%;
  }
  a,
  .entry {
    min-height: 44px;
    font-size: var(--t-md);
  }
  .pages > :global(.more) {
    position: static;
    flex-basis: 100%;
    max-width: none;
    margin-bottom: var(--s-8);
    box-shadow: none;
  }
  .folded {
    grid-template-columns: auto;
  }
}
</style>
