<script lang="ts">
// Each member's database file against its quota, under the member.
import type { Scene } from "#core/teaching/lessons/scene/scene.ts";
import type { LearnStrings } from "../en.ts";
import type { SceneLayout } from "./scene_layout.ts";

interface Props {
  readonly scene: Scene;
  readonly layout: SceneLayout;
  readonly text: LearnStrings["picture"];
}
let { scene, layout, text }: Props = $props();
const quotaBytes = $derived(scene.frame.plan.limits?.quotaBytes);
const databases = $derived(
  scene.frame.members.map(({ id, view }) => ({
    id,
    size: scene.stores.get(id)?.database,
    // Revision 1 is the empty store, and a compaction keeps the value at its own revision.
    valueCount: view ? view.revision + 1 - Math.max(2, view.compactRevision) : 0,
  })),
);
const kib = (bytes: number) => Math.round(bytes / 1024);
</script>

{#if quotaBytes !== undefined}
  <p class="heading small-label hstack spread mt-4">
    {text.databaseKey(kib(quotaBytes))}
    {#if databases.some(({ size }) => size?.hasAlarm)}<span class="chip dark">{text.alarm}</span>{/if}
  </p>
  <div class="columns mt-4 text-center">
    {#each databases as { id, size, valueCount } (id)}
      {#if size}
        <div
          class="database"
          style:width="{layout.slotWidth - 12}px"
          style:translate="calc({layout.xs.get(id)}px - 50%)">
          <div class="quota relative clips mb-4">
            <i class="file" style:width="{(100 * size.fileBytes) / quotaBytes}%"></i>
            <i
              class="used"
              style:width="{(100 * size.inUseBytes) / quotaBytes}%"
              style:--block="{100 / Math.max(1, valueCount)}%"></i>
          </div>
          <p class="bold">{text.values(valueCount)}</p>
          <p>{text.file(kib(size.fileBytes))}</p>
          <p class="muted">{text.inUse(kib(size.inUseBytes))}</p>
        </div>
      {/if}
    {/each}
  </div>
{/if}

<style>
.heading {
  height: 24px;
}
.database {
  grid-area: 1 / 1;
}
.quota {
  height: 1.3em;
  border: 1px solid var(--ink-3);
  border-radius: var(--r-sm);
}
i {
  position: absolute;
  inset: 0 auto 0 0;
  transition: width var(--d-slow);
}
.file {
  background: repeating-linear-gradient(135deg, var(--ink-4) 0 1px, var(--sunken) 1px 5px);
}
/* One block for each value. The last is the current one. */
.used {
  background:
    linear-gradient(var(--accent) 0 0) right / var(--block) no-repeat,
    linear-gradient(to left, var(--panel) 1.5px, var(--ink-4) 0) left / var(--block);
}
</style>
