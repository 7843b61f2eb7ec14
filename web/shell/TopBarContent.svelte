<script lang="ts">
// Puts a page's own content into the top bar, for as long as this is mounted. The snippets are rendered
// there, so they cannot read a context that the page has set.
import { onMount } from "svelte";
import { getPage, type TopBarOptions } from "../app/page.svelte.ts";

const options: TopBarOptions = $props();
const page = getPage();
onMount(() => {
  page.topBar = options;
  return () => (page.topBar = {});
});
</script>
