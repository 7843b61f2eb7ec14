<script lang="ts">
// The tabs of the drawers under the stage. The tabs do not move: a drawer opens above them.
import { type DrawerName, DRAWERS } from "../state/panels.svelte.ts";
import { getSession } from "../state/session.ts";
import InvariantStrip from "../parts/drawers/InvariantStrip.svelte";
import Kbd from "#web/kit/Kbd.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import RulesPicker from "../parts/actions/RulesPicker.svelte";

const page = getPage();
const { display, panels, player } = getSession();
const text = $derived(page.text.drawers);
const running = $derived(
  display.members.filter(({ state }) => state === "running" || state === "paused").length,
);
const KEYS: Readonly<Record<DrawerName, string>> = {
  spacetime: "S",
  history: "V",
  meters: "M",
  terminal: "K",
  events: "L",
};
</script>

<nav class="drawer-tabs hstack gap-4 bottom-bar nowrap scrolls-x" aria-label={text.label}>
  {#each DRAWERS as name (name)}
    {const open = $derived(panels.drawers.includes(name))}
    <button
      type="button"
      class={["hstack inline gap-8 sub", { open }]}
      aria-expanded={open}
      data-drawer={name}
      onclick={() => panels.toggleDrawer(name)}>
      {text.tabs[name]}<Kbd key={KEYS[name]} />
    </button>
  {/each}
  <span class="grow"></span>
  <RulesPicker />
  <span class="small-label">
    {player.kind === "live" ? text.workers(running) : page.text.runs.simulator}
  </span>
  <InvariantStrip />
</nav>

<style>
.drawer-tabs {
  height: var(--h-tabs);
  padding: 0 var(--s-16) 0 var(--s-12);
}
button {
  height: 26px;
  padding: 0 var(--s-8);
  border-radius: var(--r-sm);
}
button:hover {
  color: var(--ink);
  background: var(--hover);
}
.open,
.open:hover {
  background: var(--ink);
  color: var(--on-ink);
  font-weight: var(--w-bold);
}
.open :global(.kbd) {
  color: inherit;
  border-color: currentColor;
  background: none;
}
@media (max-width: 1199.9px) {
  .small-label {
    display: none;
  }
}
</style>
