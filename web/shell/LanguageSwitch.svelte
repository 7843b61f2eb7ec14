<script lang="ts">
// Switches between English and Chinese.
import { getPage } from "../app/page.svelte.ts";

const page = getPage();
const settings = page.settings;
</script>

<span class="seg" role="group" aria-label={page.text.top.language}>
  <button
    type="button"
    lang="en"
    aria-pressed={settings.language === "en"}
    onclick={() => page.act(settings.setLanguage("en"))}>
    EN
  </button>
  <button
    type="button"
    lang="zh-Hans"
    aria-pressed={settings.language === "zh"}
    onclick={() => page.act(settings.setLanguage("zh"))}>
    中
  </button>
</span>
