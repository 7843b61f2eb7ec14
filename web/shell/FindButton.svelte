<script lang="ts">
// Opens the command palette without its keyboard shortcut.
import IconButton from "#web/kit/IconButton.svelte";
import { getPage } from "../app/page.svelte.ts";

const page = getPage();
</script>

<IconButton
  icon="find"
  label={page.text.top.find}
  data-find
  aria-haspopup="dialog"
  title="{page.text.top.find} (/)"
  aria-expanded={page.paletteOpen}
  onclick={() => (page.paletteOpen = !page.paletteOpen)} />
