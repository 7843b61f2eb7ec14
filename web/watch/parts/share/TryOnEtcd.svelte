<script lang="ts">
// Shows what the visitor did as a scenario, with the command that runs it on etcd.
import { untrack } from "svelte";
import { FLOTILLA } from "#core/base/command_name.ts";
import { reasonOf } from "#core/base/reason.ts";
import { REFERENCE_RELEASE } from "#core/cluster/behaviour.ts";
import { exportScenario } from "#core/teaching/run/mod.ts";
import CopyBlock from "#web/kit/CopyBlock.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { saveFile } from "#web/kit/save_file.ts";
import { getSession } from "#web/watch/state/session.ts";
import { laneRecording } from "#web/watch/state/sharing/lane_recording.ts";
import { panelStrings } from "#web/text/panels.ts";

const WORDS = {
  en: {
    scenario: "Your run as a scenario",
    waiting: "Writing the scenario…",
    leftOut: "Left out:",
    download: "Download the scenario",
    run: "Then run this in the same folder:",
    how: `It needs the flotilla command and etcd (ideally ${REFERENCE_RELEASE}). It starts a temporary cluster, and compares each outcome with the simulator's.`,
  },
  zh: {
    scenario: "由你的操作生成的场景",
    waiting: "正在生成场景…",
    leftOut: "已略去：",
    download: "下载场景文件",
    run: "然后在同一目录下运行：",
    how: `需要先装好 flotilla 命令和 etcd（最好是 ${REFERENCE_RELEASE}）。它会启动一个临时集群，逐项比较 etcd 与模拟器的结果。`,
  },
};

const page = getPage();
const { display, monitor, player } = getSession();
const words = $derived(WORDS[page.language]);
/** Captured once, when this opens. */
const recording = untrack(() => laneRecording(player.lane, player.pastMs));
/** A browser renames a second download of the same name, and the command would then run the first. */
const file = untrack(
  () =>
    `scenario-${player.lane.cluster.frame.plan.seed.toString(16).slice(0, 4)}-${monitor.eventNumberAt(display)}.txt`,
);
</script>

<section class="vstack gap-8" aria-label={words.scenario}>
  {#await recording}
    <p class="sub">{words.waiting}</p>
  {:then recorded}
    {const { text, omissions } = $derived(exportScenario(recorded, page.language))}
    <textarea class="field mono full-width" readonly rows="9" aria-label={words.scenario} value={text}
    ></textarea>
    {#if omissions.length > 0}
      <div class="omissions text-sm" data-omissions>
        <b>{words.leftOut}</b>
        <ul class="plain-list">
          {#each omissions as omission (omission)}<li>{omission}</li>{/each}
        </ul>
      </div>
    {/if}
    <p>
      <button type="button" class="btn sm primary" onclick={() => saveFile(file, "text/plain", text)}>
        {words.download}
      </button>
    </p>
    <p>{words.run}</p>
    <CopyBlock command="{FLOTILLA} run {file} --etcd etcd" text={panelStrings(page.language).copy} />
    <p class="sub">{words.how}</p>
  {:catch error}
    <p class="warn">{page.text.reason(reasonOf(error))}</p>
  {/await}
</section>

<style>
section {
  max-height: max(160px, 100dvh - 240px);
  overflow-y: auto;
  white-space: normal;
}
section > :global(*) {
  flex: none;
}
textarea {
  height: auto;
  padding: var(--s-8);
  resize: none;
}
.omissions {
  max-height: 6em;
  overflow: auto;
  overflow-wrap: anywhere;
}
</style>
