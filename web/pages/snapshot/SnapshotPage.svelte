<script module lang="ts">
// An open file outlives a visit to another page.
import { SnapshotView } from "./snapshot.svelte.ts";
const view = new SnapshotView();
</script>

<script lang="ts">
// An etcd snapshot, opened in the tab: its summary, its keys, and a cluster that starts from them.
import { SNAPSHOT_BYTES_MAX } from "#workers/jobs/snapshot/open_snapshot.ts";
import { getSession } from "#web/watch/state/session.ts";
import { bytesText } from "../../text/bytes.ts";
import { snapshotEn, type SnapshotStrings } from "./en.ts";
import { snapshotZh } from "./zh.ts";
import CodeText from "../../kit/CodeText.svelte";
import { cells, CLUSTER, KEYS } from "#web/kit/geometry/signs.ts";
import Preview from "../../kit/Preview.svelte";
import FilePicker from "../../kit/FilePicker.svelte";
import KeyTable from "./KeyTable.svelte";
import RestorePanel from "./RestorePanel.svelte";
import SummaryPanel from "./SummaryPanel.svelte";
import { saveFile } from "#web/kit/save_file.ts";
import { getPage } from "#web/app/page.svelte.ts";
import FileDrop from "../../kit/FileDrop.svelte";
import { leaderOf } from "#core/cluster/frame/reading.ts";
import { announcedOnChange } from "#web/kit/announced.ts";

const page = getPage();
const { clients, operator, ownCluster, stageLock } = getSession();
const text: SnapshotStrings = $derived(page.language === "zh" ? snapshotZh : snapshotEn);
const opened = $derived(view.state);
let picker: FilePicker | undefined = $state();
let over = $state(false);
/** It exists only in this tab, and the restore commands need it on the disk. */
let ownFile: File | null = $state.raw(null);

async function save(file: File): Promise<void> {
  saveFile(file.name, "application/octet-stream", new Uint8Array(await file.arrayBuffer()));
}

/** Takes a snapshot of the cluster in this tab, from its leader. */
async function readOwn(): Promise<void> {
  const { scope } = page.router;
  stageLock.showOwn(scope.signal);
  await scope.wait(ownCluster.ensureRunning());
  const { name } = await operator.resolve((frame) => leaderOf(frame) ?? frame.members[0]!);
  const bytes = await scope.wait(clients.snapshotFile(name));
  stageLock.rest();
  ownFile = new File([bytes], `${name}.db`);
  await view.read(ownFile);
}
</script>

<FileDrop bind:over onfile={(file) => page.act(view.read(file))} />

<div class="page page-layout">
  <main class="page-main" data-snapshot={opened.kind}>
    <h1 class="page-title">{text.title}</h1>
    <p class="lede"><CodeText text={text.lede} /></p>
    <div class={["box drop-zone mt-16", { over, small: opened.kind === "open" }]}>
      <FilePicker bind:this={picker} onfile={(file) => page.act(view.read(file))} />
      <button
        type="button"
        class={["btn", { primary: opened.kind !== "open" }]}
        onclick={() => picker?.open()}>
        {opened.kind === "open" ? text.another : text.choose}
      </button>
      <span class="small-label">{text.drop}</span>
      {#if opened.kind === "open"}<b class="file break-anywhere">{opened.file.name}</b>{/if}
      {#if opened.kind === "open" && opened.file === ownFile}<button
          type="button"
          class="btn"
          onclick={() => page.act(save(ownFile!))}>
          {text.save}
        </button>{/if}
    </div>

    <div {@attach announcedOnChange}>
      {#if opened.kind === "reading"}<p class="wait">{text.reading(opened.file.name)}</p>{/if}
    </div>
    {#if opened.kind === "none"}
      <p class="how sub">{text.how} <code class="mono">etcdctl snapshot save backup.db</code></p>
      <p class="how sub">
        {text.noFile}
        <button type="button" class="in-text" onclick={() => page.act(readOwn())}>{text.own}</button>
      </p>
      <Preview signs={[cells(10, "solid", "solid", "solid", "line"), KEYS, CLUSTER]} words={text.gives} />
    {:else if opened.kind === "tooLarge"}
      <p class="warn" role="alert">
        <CodeText
          text={text.tooLarge(
            opened.file.name,
            bytesText(opened.file.size),
            bytesText(SNAPSHOT_BYTES_MAX),
          )} />
      </p>
    {:else if opened.kind === "error"}
      {const { file } = $derived(opened)}
      <p class="warn" role="alert">
        {text.notOpened(file.name, opened.why.kind === "noHash" ? text.noHash : page.text.reason(opened.why))}
      </p>
      {#if opened.canSkipHash}<button
          type="button"
          class="btn"
          onclick={() => page.act(view.read(file, true))}>
          {text.readAnyway}
        </button>{/if}
    {:else if opened.kind === "broken"}
      <p class="warn" role="alert">{text.broken(page.text.reason(opened.why))}</p>
    {:else if opened.kind === "open"}
      <div class="open columns mt-20">
        <SummaryPanel summary={opened.summary} {text} />
        <div class="right vstack gap-24 can-shrink">
          <KeyTable {view} {text} />
          <RestorePanel {view} summary={opened.summary} fileName={opened.file.name} {text} />
        </div>
      </div>
    {/if}
  </main>
</div>

<style>
.box.small {
  justify-content: flex-start;
  min-height: 0;
  padding: var(--s-12) var(--s-16);
}
.box:has(:focus-visible) {
  border-color: var(--focus);
}
.how,
.wait,
.warn {
  margin: var(--s-16) 0 var(--s-12);
}
.open {
  grid-template-columns: minmax(280px, 360px) minmax(0, 1fr);
  gap: var(--s-32);
  align-items: start;
}
@media (max-width: 959.9px) {
  .open {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-24);
  }
}
@media (max-width: 799.9px) {
  .box {
    min-height: 110px;
  }
}
</style>
