<script lang="ts">
// The open drawers, side by side. Each is loaded when it is first opened.
import type { Component } from "svelte";
import type { DrawerName } from "#web/watch/state/panels.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import { closedByEscape } from "#web/kit/escape.ts";
import EarlyText from "#web/kit/EarlyText.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import Lazy from "#web/kit/Lazy.svelte";

const page = getPage();
const { panels, player, selection } = getSession();
const open = $derived(panels.drawers);
/** Text that was typed before the terminal had loaded. */
let typed = $state("");
const LOAD: Readonly<Record<Exclude<DrawerName, "terminal">, () => Promise<{ default: Component }>>> = {
  spacetime: () => import("./space_time/SpaceTime.svelte"),
  history: () => import("./ClientHistory.svelte"),
  meters: () => import("./Meters.svelte"),
  events: () => import("./EventList.svelte"),
};

/** Closes the drawer that was opened last. A selection on the stage is closed first. */
function close(name: DrawerName): void | false {
  if (panels.tool === "knife" || selection.followed !== null || player.isPast) return false;
  panels.toggleDrawer(name);
}

/** In a short window, a drawer opens below the stage. The terminal takes what is typed, so it must be seen. */
function comesIntoView(pane: HTMLElement): void {
  pane.scrollIntoView({ block: "nearest" });
}
</script>

<div class={["drawer region ruled-strong on-panel", { pair: open.length > 1 }]}>
  {#each open as name (name)}
    <section
      class="pane {name} region"
      aria-label={page.text.drawers.tabs[name]}
      {@attach name === "terminal" && comesIntoView}
      {@attach closedByEscape(() => close(name))}>
      {#if name === "terminal"}
        <Lazy load={() => import("./terminal/Terminal.svelte")}>
          {#snippet pending()}
            <p class="small-label wait">
              {page.text.drawers.loading}<EarlyText
                label={page.text.drawers.tabs.terminal}
                bind:text={typed} />
            </p>
          {/snippet}
          {#snippet children(Terminal)}<Terminal bind:typed />{/snippet}
        </Lazy>
      {:else}
        <Lazy load={LOAD[name]}>
          {#snippet pending()}<p class="small-label wait">{page.text.drawers.loading}</p>{/snippet}
          {#snippet children(Panel)}<Panel />{/snippet}
        </Lazy>
      {/if}
    </section>
  {/each}
</div>

<style>
.drawer {
  grid-template-columns: minmax(0, 1fr);
  height: clamp(230px, 38dvh, 480px);
  max-height: 100%;
}
.drawer.pair {
  grid-template-columns: minmax(0, 65fr) minmax(0, 35fr);
}
.pane + .pane {
  border-left: 1px solid var(--line-strong);
}
.wait {
  padding: var(--s-12) var(--s-20);
  align-self: start;
}
@media (max-width: 799.9px) {
  .drawer {
    height: auto;
  }
}
</style>
