<script lang="ts">
// From the snapshot to a cluster: in the playground, after a confirmation, or as commands for real members.
import type { SnapshotSummary } from "#workers/jobs/snapshot/snapshot_protocol.ts";
import { clusterIdOf, initialMembers, MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { getSession } from "#web/watch/state/session.ts";
import { panelStrings } from "../../text/panels.ts";
import { bytesText } from "../../text/bytes.ts";
import { type SnapshotStrings } from "./en.ts";
import CopyBlock from "../../kit/CopyBlock.svelte";
import { restoreCommands, type RestoreProgram } from "./restore_command.ts";
import type { SnapshotView } from "./snapshot.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { playWith } from "#web/pages/play_with.ts";

interface Props {
  readonly view: SnapshotView;
  readonly summary: SnapshotSummary;
  readonly fileName: string;
  readonly text: SnapshotStrings;
}
let { view, summary, fileName, text }: Props = $props();

/** Each member of the playground keeps the whole snapshot in memory and on its disk. */
const HERE_BYTES_MAX = 16 * 1024 * 1024;

const page = getPage();
const session = getSession();
let size = $state(3);
let asked = $state(false);
let program: RestoreProgram = $state("etcd");
const hasValidHash = $derived(summary.hash.kind === "matches");
const fits = $derived(summary.status.totalSizeBytes <= HERE_BYTES_MAX);

async function restore(): Promise<void> {
  const { scope } = page.router;
  asked = false;
  const members = initialMembers(size).map((member) => ({ ...member, clientUrls: [] }));
  const clusterId = clusterIdOf(members);
  const disks = await view.disks(clusterId, $state.snapshot(members));
  playWith(session, { scope, size, disks });
}
</script>

<section aria-labelledby="snapshot-restore">
  <h2 class="text-md mb-8" id="snapshot-restore">{text.restoreTitle}</h2>
  <label class="size hstack inline gap-8">
    <span class="sub">{text.size}</span>
    <select
      value={size}
      onchange={(event) => {
        size = Number(event.currentTarget.value);
        asked = false;
      }}>
      {#each { length: MEMBER_COUNT_MAX }, at}<option value={at + 1}>{at + 1}</option>{/each}
    </select>
  </label>
  {#if !fits}
    <p class="sub">{text.tooLargeHere(bytesText(HERE_BYTES_MAX))}</p>
  {:else if asked}
    <div class="ask callout hstack wrap gap-8" role="alertdialog" aria-label={text.restoreAsk(size)}>
      <span>{text.restoreAsk(size)}</span>
      <button type="button" class="btn primary" onclick={() => page.act(restore())}>{text.restore}</button>
      <button type="button" class="btn" onclick={() => (asked = false)}>{text.keep}</button>
    </div>
  {:else}
    <button type="button" class="btn primary" onclick={() => (asked = true)}>{text.restoreHere(size)}</button>
  {/if}
  <div class="real hstack wrap">
    <span class="sub">{text.restoreReal}</span>
    <span class="seg" role="group" aria-label={text.program}>
      {#each ["etcd", "flotilla"] as const as name (name)}<button
          type="button"
          aria-pressed={program === name}
          onclick={() => (program = name)}>
          {text.programs[name]}
        </button>{/each}
    </span>
  </div>
  <CopyBlock
    command={restoreCommands(program, { fileName, size, token: `restored-${Date.now()}`, hasValidHash })}
    text={panelStrings(page.language).copy} />
</section>

<style>
.size {
  margin: 0 var(--s-12) var(--s-12) 0;
}
.real {
  gap: var(--s-8) var(--s-12);
  margin: var(--s-16) 0 var(--s-8);
}
</style>
