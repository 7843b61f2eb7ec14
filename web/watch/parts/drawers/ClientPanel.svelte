<script lang="ts">
// Clients that write and read automatically: their number, their rate, the member that they use, and the
// consistency of their reads.
import { PROXY } from "#web/watch/state/clients/proxy.svelte.ts";
import { STRESS_LOAD } from "#web/watch/state/clients/load.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import type { PanelStrings } from "#web/text/panels_en.ts";
import { getPage } from "#web/app/page.svelte.ts";

let { strings }: { strings: PanelStrings } = $props();
const page = getPage();
const { display, firstRun, load } = getSession();
const text = $derived(strings.load);
const COUNTS = [0, 1, 2, 3, 4, 8, 16];

function toggle(): void {
  firstRun.touched();
  if (load.running) load.stop();
  else load.start(load.plan);
}
function stress(): void {
  firstRun.touched();
  load.start({ ...STRESS_LOAD, endpoint: load.plan.endpoint });
}
function applyChange(): void {
  if (load.running) load.start(load.plan);
}
</script>

<div class="load hstack wrap" role="group" aria-label={text.label} onchange={applyChange}>
  <label>
    {text.writers}<select
      class="bare-select"
      bind:value={() => load.plan.writers, (writers) => load.adjust({ writers })}>
      {#each COUNTS as one (one)}<option value={one}>{one}</option>{/each}
    </select>
  </label>
  <label>
    {text.readers}<select
      class="bare-select"
      bind:value={() => load.plan.readers, (readers) => load.adjust({ readers })}>
      {#each COUNTS as one (one)}<option value={one}>{one}</option>{/each}
    </select>
  </label>
  <label>
    {text.rate}<select
      class="bare-select"
      bind:value={() => load.plan.perSecond, (perSecond) => load.adjust({ perSecond })}>
      {#each [1, 5, 10, 50, 200] as one (one)}<option value={one}>{text.perSecond(one)}</option>{/each}
      <option value={0}>{text.noLimit}</option>
    </select>
  </label>
  <label>
    {text.keys}<select class="bare-select" bind:value={() => load.plan.keys, (keys) => load.adjust({ keys })}>
      {#each [1, 3, 10, 100] as one (one)}<option value={one}>{one}</option>{/each}
    </select>
  </label>
  <label>
    {text.reads}<select
      class="bare-select"
      bind:value={() => load.plan.serializable, (serializable) => load.adjust({ serializable })}>
      <option value={false}>{text.linearizable}</option><option value={true}>{text.serializable}</option>
    </select>
  </label>
  <label>
    {text.at}<select
      class="bare-select"
      bind:value={() => load.plan.endpoint, (endpoint) => load.adjust({ endpoint })}>
      <option value="leader">{text.leader}</option><option value="any">{text.any}</option><option
        value={PROXY}>
        {page.text.keys.proxy}
      </option>{#each display.members as member (member.id)}<option value={member.name}>
          {member.name}
        </option>{/each}
    </select>
  </label>
  <button
    type="button"
    class={["btn sm", { primary: !load.running }]}
    data-load={load.running}
    onclick={toggle}>
    {load.running ? text.stop : text.start}
  </button>
  {#if !load.running}<button type="button" class="btn sm" title={text.stressTitle} onclick={stress}>
      {text.stress}
    </button>{/if}
  {#if load.running || load.answered > 0}<span class="small-label" data-answered={load.answered}>
      {text.answered(load.answered, load.refused)}
    </span>{/if}
</div>

<style>
.load {
  gap: var(--s-4) var(--s-12);
  padding: var(--s-2) var(--s-20) var(--s-8);
  border-bottom: 1px solid var(--line);
}
label {
  display: inline-flex;
  align-items: center;
  gap: var(--s-2);
  color: var(--ink-2);
  font-size: var(--t-xs);
}
</style>
