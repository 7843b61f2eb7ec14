<script lang="ts">
// Cycles through the automatic, light and dark themes.
import IconButton from "#web/kit/IconButton.svelte";
import { THEME_ICONS } from "#web/base/theme.ts";
import { getPage } from "../app/page.svelte.ts";

const page = getPage();
const settings = page.settings;
const label = $derived(page.text.top.theme[settings.theme]);
</script>

<IconButton
  icon={THEME_ICONS[settings.theme]}
  {label}
  data-theme-choice={settings.theme}
  onclick={() => settings.cycleTheme()} />
