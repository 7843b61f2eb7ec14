<script lang="ts">
// The bar above every page: the name of the product, the pages, the page's own content, language and theme.
// It stays mounted while pages change, so that it loses neither the focus nor a click. On a phone the pages
// have a row of their own; inside a page, at an exercise or an incident, the bar has only the way back to its
// list, since the height belongs to the terminal and the code.
import { hashOf } from "../addresses/place.ts";
import Boundary from "#web/kit/Boundary.svelte";
import BrandMark from "#web/kit/BrandMark.svelte";
import Icon from "#web/kit/Icon.svelte";
import FindButton from "./FindButton.svelte";
import LanguageSwitch from "./LanguageSwitch.svelte";
import Notice from "./Notice.svelte";
import PageNav from "./PageNav.svelte";
import ThemeSwitch from "./ThemeSwitch.svelte";
import { getPage } from "../app/page.svelte.ts";

const page = getPage();
const { router } = page;
const { variant, children, buttons } = $derived(page.topBar);
const isPlayground = $derived(variant === "playground");
const isInside = $derived(page.phone && router.place.path.length > 0);
</script>

{#snippet content()}{#key children}<Boundary>{@render children?.()}</Boundary>{/key}{/snippet}

<header class="top-bar hstack {isPlayground ? 'dense gap-16' : 'bar wrap'}">
  {#if isInside}
    <a class="brand back" href={hashOf(router.place.pageName)}>
      <Icon name="down" />{page.text.nav.pages[router.place.pageName]}
    </a>
  {:else}
    <!-- The playground has no other heading. -->
    {#if isPlayground}<h1 class="brand"><BrandMark />Flotilla</h1>
    {:else}<span class="brand"><BrandMark />Flotilla</span>{/if}
    <PageNav />
  {/if}
  {#if isPlayground}{@render content()}
  {:else if children && !isInside}<span class="said hstack gap-12 can-shrink ruled-left">
      {@render content()}
    </span>{:else}<span class="grow"></span>{/if}
  <LanguageSwitch />
  <span class="hstack"><FindButton /><ThemeSwitch />{@render buttons?.()}</span>
</header>
<!-- A stage in the page shows the notice itself. -->
{#if !page.hasStage}<Notice isDocked />{/if}

<style>
.dense {
  height: var(--h-top);
}
.bar {
  position: relative;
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
.bar > .brand,
.bar > :global(.pages) {
  height: var(--h-top);
}
@media (max-width: 1099.9px) {
  .dense {
    gap: var(--s-8);
  }
  /* The mark alone: nine members need the room for their pips. */
  .dense > .brand {
    gap: 0;
    font-size: 0;
  }
  .bar {
    gap: 0 var(--s-12);
  }
  .said {
    padding-left: var(--s-12);
  }
}
@media (max-width: 799.9px) {
  .bar {
    --hit: 44px;
    gap: 0 var(--s-8);
    padding: var(--s-4) var(--s-8) 0 var(--s-12);
  }
  .bar > :global(.pages) {
    order: 5;
  }
  .bar > .brand,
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
