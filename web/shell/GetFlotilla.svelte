<script lang="ts">
// What a visitor needs before the page's commands work. It shows nothing to one who has Flotilla already.
import { shellWord } from "#core/base/shell_word.ts";
import { sourceLinks } from "#web/addresses/source.ts";
import CopyBlock from "#web/kit/CopyBlock.svelte";
import { panelStrings } from "#web/text/panels.ts";
import { getPage } from "../app/page.svelte.ts";
import { IS_INSTALLED, SOURCE } from "../app/program.ts";

const TEXTS = {
  en: {
    clone:
      "First get Flotilla. Besides Git, it needs either Node 26 or newer, or Deno 2.9 or newer. Run the other commands in the new folder.",
    unknown:
      "Run these in a clone of Flotilla’s repository. They need either Node 26 or newer, or Deno 2.9 or newer.",
  },
  zh: {
    clone:
      "先获取 Flotilla。除了 Git，只需要 Node（26 或更新版本）或 Deno（2.9 或更新版本）。其余命令都在新目录里运行。",
    unknown:
      "克隆 Flotilla 的代码仓库，在它的目录里运行以下命令，只需要 Node（26 或更新版本）或 Deno（2.9 或更新版本）。",
  },
};
const page = getPage();
const text = $derived(TEXTS[page.language]);
const links = sourceLinks(SOURCE);
</script>

{#if SOURCE !== null}
  <div class="vstack gap-8">
    <p class="sub">
      {text.clone}
      {#if links}<a href={links.source}>{page.text.nav.source}</a> ·
        <a href={links.manual}>{page.text.nav.manual}</a>{/if}
    </p>
    <CopyBlock
      command={`git clone ${shellWord(SOURCE)} flotilla\ncd flotilla`}
      text={panelStrings(page.language).copy} />
  </div>
{:else if !IS_INSTALLED}
  <p class="sub">{text.unknown}</p>
{/if}
