<script lang="ts">
// The site's top bar on a static page. Its links work without a script.
import type { Language } from "#core/base/language.ts";
import { onMount } from "svelte";
import { GLOSSARY_PATH, plainPath } from "../addresses/plain.ts";
import BrandMark from "../kit/BrandMark.svelte";
import { download } from "../base/download.ts";
import EarlyText from "../kit/EarlyText.svelte";
import IconButton from "../kit/IconButton.svelte";
import { isChord, shortcutKey } from "../kit/shortcuts.ts";
import { remember, storedSetting } from "../base/stored_settings.ts";
import { applyTheme, nextTheme, THEME_ICONS, type ThemeName, themeNamed } from "../base/theme.ts";
import type { PageName } from "../addresses/place.ts";
import type { Strings } from "../text/en.ts";
import SiteNav from "../shell/SiteNav.svelte";

interface Props {
  readonly language: Language;
  /** The relative path from this page to the site's root. */
  readonly root: string;
  readonly current: PageName;
  readonly translation: { readonly language: Language; readonly address: string; readonly label: string };
  readonly text: Pick<Strings, "nav"> & Pick<Strings["top"], "find" | "theme">;
}
let { language, root, current, translation, text }: Props = $props();
const app = $derived(`${root}?lang=${language}`);
let theme: ThemeName = $state("auto");
let isSearching = $state(false);
let question = $state("");
let opener: Element | null = $state.raw(null);
onMount(() => applyTheme((theme = themeNamed(storedSetting("theme")))));

function cycleTheme(): void {
  applyTheme((theme = nextTheme(theme)));
  remember("theme", theme);
}

function toggleSearch(): void {
  opener = document.activeElement;
  isSearching = !isSearching;
}

function press(event: KeyboardEvent): void {
  const key = shortcutKey(event);
  const isControlK = (event.ctrlKey || event.metaKey) && !event.altKey && key === "k";
  const isSlash =
    key === "/" &&
    !isChord(event) &&
    !(event.target instanceof HTMLInputElement) &&
    storedSetting("singleKeys") !== "off";
  if (!isControlK && !isSlash) return;
  event.preventDefault();
  toggleSearch();
}
</script>

<svelte:window onkeydown={press} />

{#snippet failed()}<p class="warn" role="alert">{text.nav.notLoaded}</p>{/snippet}

<header class="top-bar hstack wrap">
  <a class="brand" href={app}><BrandMark />Flotilla</a>
  <SiteNav text={text.nav} {current} {app} glossary={root + plainPath(GLOSSARY_PATH, language)} />
  <span class="grow"></span>
  <a class="text-md" href={translation.address} lang={translation.language} hreflang={translation.language}>
    {translation.label}
  </a>
  <span class="hstack">
    <IconButton
      icon="find"
      label={text.find}
      data-find
      aria-haspopup="dialog"
      title="{text.find} (/)"
      aria-expanded={isSearching}
      onclick={toggleSearch} />
    <IconButton
      icon={THEME_ICONS[theme]}
      label={text.theme[theme]}
      data-theme-choice={theme}
      onclick={cycleTheme} />
  </span>
</header>
{#if isSearching && !import.meta.env.SSR}
  {#await download(() => import("../palette/SearchDialog.svelte"))}
    <EarlyText label={text.find} bind:text={question} />
  {:then { default: SearchDialog }}
    <SearchDialog
      bind:question
      {language}
      {opener}
      {failed}
      go={(address) => location.assign((address.startsWith("#") ? app : root) + address)}
      onclose={() => (isSearching = false)} />
  {:catch}
    {@render failed()}
  {/await}
{/if}

<style>
header {
  gap: 0 var(--s-24);
}
a {
  line-height: var(--h-top);
  text-decoration: none;
}
@media (max-width: 799.9px) {
  header {
    gap: 0 var(--s-8);
    padding: 0 var(--s-8) 0 var(--s-12);
  }
  header > :global(.pages) {
    order: 1;
  }
}
</style>
