<script lang="ts">
// The site navigation, with the router's page as the current one.
import { GLOSSARY_PATH, plainPath } from "#web/addresses/plain.ts";
import { sourceLinks } from "#web/addresses/source.ts";
import { getPage } from "../app/page.svelte.ts";
import { SOURCE } from "../app/program.ts";
import SiteNav from "./SiteNav.svelte";

const page = getPage();
const { pageName } = $derived(page.router.place);
</script>

<SiteNav
  bind:isOpen={page.moreOpen}
  text={page.text.nav}
  current={pageName}
  links={sourceLinks(SOURCE)}
  glossary={plainPath(GLOSSARY_PATH, page.language)} />
