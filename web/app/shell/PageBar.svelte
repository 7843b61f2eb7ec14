<script lang="ts">
// The bar at the top of the pages other than the playground: the name of the product, the pages, the page's
// own part, language and theme. On a phone the pages have a row of their own; inside a page, at an exercise
// or an incident, the bar has only the way back to its list, since the height belongs to the terminal and the
// code.
import type { Snippet } from "svelte";
import { hashOf } from "../router.ts";
import BrandMark from "#web/kit/BrandMark.svelte";
import Icon from "#web/kit/Icon.svelte";
import FindButton from "./FindButton.svelte";
import LanguageSwitch from "./LanguageSwitch.svelte";
import Notice from "./Notice.svelte";
import PageNav from "./PageNav.svelte";
import ThemeSwitch from "./ThemeSwitch.svelte";
import { getPage } from "../page.svelte.ts";

let { children }: { children?: Snippet | undefined } = $props();
const page = getPage();
const { router } = page;
const isInside = $derived(page.phone && router.place.path.length > 0);
</script>

<header class="bar top-bar hstack wrap">
  {#if isInside}
    <a class="brand back" href={hashOf(router.place.pageName)}>
      <Icon name="down" />{page.text.nav.pages[router.place.pageName]}
    </a>
  {:else}
    <span class="brand"><BrandMark />Flotilla</span>
    <PageNav />
  {/if}
  {#if children && !isInside}<span class="said hstack gap-12 can-shrink ruled-left">
      {@render children()}
    </span>{:else}<span class="grow"></span>{/if}
  <LanguageSwitch />
  <span class="hstack"><FindButton /><ThemeSwitch /></span>
</header>
<!-- A stage in the page shows the notice itself. -->
{#if !page.hasStage}<Notice fixed />{/if}

<style>
.bar {
  position: sticky;
  left: 0;
  /* The menu of the other pages opens over the page. */
  z-index: 20;
  gap: 0 var(--s-24);
  min-height: var(--h-top);
}
.back {
  min-height: 44px;
  text-decoration: none;
}
.back :global(.icon) {
  rotate: 90deg;
}
.said {
  flex: 1;
  padding-left: var(--s-20);
}
/* Without a line of their own, the page's words take what the others leave. */
.said {
  width: 0;
}
.brand,
.bar > :global(.pages) {
  height: var(--h-top);
}
@media (max-width: 1099.9px) {
  .bar {
    gap: 0 var(--s-12);
  }
  .said {
    padding-left: var(--s-12);
  }
}
@media (max-width: 799.9px) {
  .bar {
    gap: 0 var(--s-8);
    padding: var(--s-4) var(--s-8) 0 var(--s-12);
  }
  .bar > :global(.pages) {
    order: 5;
  }
  .brand,
  .bar > :global(.pages) {
    height: auto;
  }
  .said {
    width: auto;
    order: 6;
    flex-basis: 100%;
    padding: 0 0 var(--s-8);
    border: 0;
    white-space: normal;
  }
  .bar > :global(.seg) {
    margin-left: auto;
  }
}
</style>
