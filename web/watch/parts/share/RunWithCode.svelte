<script lang="ts">
// Asks for consent before playing a run that contains code, and shows that code.
import { shareEn } from "./en.ts";
import { shareZh } from "./zh.ts";
import { codeIn, type RunFile } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { getSession } from "#web/watch/state/session.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { loadRun } from "#web/watch/state/sharing/open_run.ts";
import { announced } from "#web/kit/announced.ts";

const page = getPage();
const session = getSession();
const { player, sharing, stageLock } = session;
const text = $derived(page.language === "zh" ? shareZh : shareEn);
const file = $derived(sharing.awaitsConsent);

async function play(chosen: RunFile): Promise<void> {
  const { handle } = stageLock;
  const stageRun = await handle.wait(loadRun({ kind: "run", file: chosen }, true));
  sharing.askConsent(null);
  stageRun(session, handle);
  // A run that was saved at a moment stays there.
  if (chosen.at === null) player.resume();
}
</script>

{#if file}
  <section class="ask vstack gap-8 banner" data-run-with-code>
    <p {@attach announced}>{text.runHasCode}</p>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <pre class="code-block code-line overflows on-panel" tabindex="0">{codeIn(file)?.source}</pre>
    <p class="acts hstack gap-8 pack-end">
      <button type="button" class="btn" onclick={() => sharing.askConsent(null)}>
        {text.leaveIt}
      </button>
      <button type="button" class="btn primary" data-act="play-run" onclick={() => page.act(play(file))}>
        {text.playIt}
      </button>
    </p>
  </section>
{/if}

<style>
.ask {
  line-height: 21px;
}
pre {
  max-height: 36dvh;
}
</style>
