<script lang="ts">
// The flags with which a machine starts etcd, as its unit file has them. Any file that a command opens is
// edited here, too.
import { shortcutKey } from "#web/kit/shortcuts.ts";
import { untrack } from "svelte";
import type { MachineState } from "../jobs/drill_protocol.ts";
import type { IncidentsStrings } from "./en.ts";
import { takesFocus } from "#web/kit/typing.ts";
import CommandText from "#web/kit/CommandText.svelte";
import type { PageDrill } from "./page_drill.svelte.ts";

interface Props {
  readonly drill: PageDrill;
  readonly machine: MachineState;
  readonly text: IncidentsStrings;
  /** The editor has closed. `byCommand`: a command had opened it, and goes on. */
  readonly ondone: (byCommand: boolean) => void;
}
let { drill, machine, text, ondone }: Props = $props();

interface Draft {
  readonly machine: string;
  readonly path: string;
  text: string;
  readonly byCommand: boolean;
}
let draft: Draft | null = $state(null);
const asked = $derived(drill.state?.editing ?? null);
$effect(() => {
  const opened = asked;
  untrack(() => {
    if (opened !== null) draft = { ...opened, byCommand: true };
    else if (draft?.byCommand) draft = null;
  });
});
const nameOf = (path: string) => path.slice(path.lastIndexOf("/") + 1);

function save(): void {
  if (draft === null) return;
  const { machine: on, path, text: written, byCommand } = draft;
  drill.act({ kind: "file", machine: on, path, text: written });
  draft = null;
  ondone(byCommand);
}

function cancel(): void {
  const byCommand = draft?.byCommand ?? false;
  if (byCommand) drill.act({ kind: "close" });
  draft = null;
  ondone(byCommand);
}

function press(event: KeyboardEvent): void {
  const isSave = (event.ctrlKey || event.metaKey) && (shortcutKey(event) === "s" || event.key === "Enter");
  if (!isSave && event.key !== "Escape") return;
  event.preventDefault();
  if (isSave) save();
  else cancel();
}
</script>

<section class="region headed" aria-labelledby="machine-files">
  {#if draft}
    <header class="toolbar">
      <h2 class="text-sm break-anywhere can-shrink grow" id="machine-files">
        {text.fileOn(nameOf(draft.path), draft.machine)}
      </h2>
      <button type="button" class="btn sm primary" onclick={save}>{text.save}</button><button
        type="button"
        class="btn sm"
        onclick={cancel}>
        {text.cancel}
      </button>
    </header>
    <textarea
      class="field text-code"
      aria-labelledby="machine-files"
      spellcheck="false"
      autocapitalize="off"
      autocomplete="off"
      wrap="off"
      bind:value={draft.text}
      onkeydown={press}
      {@attach takesFocus}></textarea>
  {:else}
    {const runsEtcd = $derived(machine.service === null || machine.service === "etcd")}
    <header class="toolbar">
      <h2 class="text-sm break-anywhere can-shrink grow" id="machine-files">
        {runsEtcd ? text.flagsOf(machine.name) : text.fileOn(nameOf(machine.unitPath), machine.name)}
      </h2>
      {#if machine.service !== null}<button
          type="button"
          class="btn sm"
          onclick={() =>
            (draft = {
              machine: machine.name,
              path: machine.unitPath,
              text: machine.unit,
              byCommand: false,
            })}>
          {text.edit}
        </button>{/if}
    </header>
    <div class="scroll overflows">
      {#if machine.pending !== null}<p class="saved warn mb-8" role="status">
          {text.pending[machine.pending](machine.service ?? "")}
        </p>{/if}
      {#if machine.service === null}<p class="sub">
          {text.noFlags}
        </p>{:else}<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="flags text-code" role="group" aria-labelledby="machine-files" tabindex="0">
          {#each machine.startLines as line, at (at)}<p class={{ flag: line.startsWith("-") }}>
              <CommandText text={line} />
            </p>{/each}
        </div>{/if}
    </div>
  {/if}
</section>

<style>
.scroll {
  padding: 0 var(--s-20) var(--s-12);
}
.flag {
  padding-left: var(--s-16);
  margin-top: var(--s-2);
}
textarea {
  min-height: 0;
  margin: 0 var(--s-20) var(--s-12);
  padding: var(--s-8) var(--s-12);
  background: var(--sunken);
  resize: none;
}
</style>
