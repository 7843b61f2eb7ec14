<script lang="ts">
// The tab bar at the bottom of the phone layout.
import { getSession } from "../state/session.ts";
import Icon from "#web/kit/Icon.svelte";
import { getPage } from "#web/app/page.svelte.ts";

let { lesson = false }: { readonly lesson?: boolean } = $props();
const page = getPage();
const { display, firstRun, panels } = getSession();
const TABS = $derived(
  display.isReal
    ? (["stage", "log", "keys", "member"] as const)
    : lesson
      ? (["lesson", "stage", "log", "member", "time"] as const)
      : (["stage", "log", "member", "keys", "time"] as const),
);
const current = $derived(panels.phoneTab === "lesson" && !lesson ? "stage" : panels.phoneTab);
</script>

<nav class="tabs bottom-bar columns">
  {#each TABS as name (name)}
    <button
      type="button"
      class="vstack gap-2 size-xs sub"
      aria-current={current === name ? "page" : undefined}
      onclick={() => {
        firstRun.touched();
        panels.showPhoneTab(name);
      }}>
      <span class="dot centered">
        <Icon name={name === "time" ? "timer" : name} size={20} />
      </span>{display.isReal && name === "member" ? page.text.watch.details : page.text.phone.tabs[name]}
    </button>
  {/each}
</nav>

<style>
.tabs {
  grid-auto-flow: column;
  grid-auto-columns: 1fr;
  padding: 6px 6px calc(8px + env(safe-area-inset-bottom));
}
button {
  justify-items: center;
  align-content: center;
  min-height: 50px;
  line-height: 14px;
}
[aria-current] {
  color: var(--accent);
  font-weight: 600;
}
.dot {
  width: 34px;
  height: 26px;
  border-radius: 13px;
}
[aria-current] .dot {
  background: var(--accent-wash);
}
</style>
