<script lang="ts">
// Every key and what it does, and the switch that turns single letters off (WCAG 2.1.4).
import { getSession } from "#web/watch/state/session.ts";
import { helpEn } from "./help_en.ts";
import { helpZh } from "./help_zh.ts";
import Popover from "#web/kit/Popover.svelte";
import Kbd from "#web/kit/Kbd.svelte";
import IconButton from "#web/kit/IconButton.svelte";

const { page, panels } = getSession();
const { settings } = page;
const text = $derived(settings.language === "zh" ? helpZh : helpEn);
</script>

<Popover class="help float overflows" label={text.title} onclose={() => panels.toggleHelp(false)}>
  <div class="head hstack gap-12">
    <h2 class="grow">{text.title}</h2>
    <label class="hstack gap-6">
      <input
        type="checkbox"
        checked={settings.singleKeys}
        onchange={(event) => settings.useSingleKeys(event.currentTarget.checked)} />{text.single}
    </label>
    <IconButton icon="close" label={text.close} onclick={() => panels.toggleHelp(false)} />
  </div>
  {#if !settings.singleKeys}<p class="sub text-xs">{text.singleWhy}</p>{/if}
  <div class={["groups", { off: !settings.singleKeys }]}>
    {#each text.groups as group (group.title)}
      <section class="mb-12">
        <h3 class="text-sm mb-6 sub">{group.title}</h3>
        <dl class="columns">
          {#each group.rows as [key, what] (key)}<dt class="nowrap">
              <Kbd {key} /><span class="visually-hidden">{key}</span>
            </dt>
            <dd>{what}</dd>{/each}
        </dl>
      </section>
    {/each}
  </div>
  <p class="sub text-xs">{text.stage}</p>
  <p class="sub text-xs">{text.console}</p>
</Popover>

<style>
:global(.help.float) {
  position: fixed;
  z-index: 6;
  top: 56px;
  right: 12px;
  width: min(580px, calc(100vw - 24px));
  max-height: calc(100dvh - 72px);
  padding: var(--s-8) var(--s-8) var(--s-12) var(--s-16);
}
label {
  min-height: var(--hit);
}
.groups {
  columns: 2 240px;
  column-gap: var(--s-24);
  margin: var(--s-8) var(--s-8) 0 0;
}
.groups section {
  break-inside: avoid;
}
.off dt {
  opacity: 0.45;
}
dl {
  grid-template-columns: 86px 1fr;
  gap: var(--s-4) var(--s-8);
}
p {
  margin: var(--s-6) var(--s-8) 0 0;
}
</style>
