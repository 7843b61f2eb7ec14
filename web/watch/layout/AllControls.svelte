<script module lang="ts">
import type { Scope } from "#web/app/router.svelte.ts";

/**
 * Each layout has a switch of its own, so the new one takes the focus from the one that was pressed. It may
 * have to be downloaded first, and by then the visitor may be on another page.
 */
let pressedIn: Scope | null = null;
</script>

<script lang="ts">
// The switch between the main controls and all of them, in the playground and in lessons.
import { tick } from "svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { remember } from "#web/app/settings.svelte.ts";
import { returnFocus } from "#web/kit/focus_keeper.ts";
import { getSession } from "../state/session.ts";

const page = getPage();
const { settings } = page;
const { panels } = getSession();

function toggle({ currentTarget: button }: { currentTarget: HTMLElement }): void {
  pressedIn = page.router.scope;
  void tick().then(() => {
    if (button.isConnected) pressedIn = null;
  });
  settings.allControls = !settings.allControls;
  remember("allControls", settings.allControls ? "on" : "off");
  panels.closeTools();
}

function keepFocus(button: HTMLElement): void {
  if (pressedIn?.signal.aborted === false) queueMicrotask(() => returnFocus(button));
  pressedIn = null;
}
</script>

<button
  type="button"
  class="hstack gap-8 sub nowrap no-shrink"
  role="switch"
  aria-checked={settings.allControls}
  onclick={toggle}
  {@attach keepFocus}>
  {page.text.watch.allControls}<i></i>
</button>

<style>
button {
  min-height: var(--hit);
  margin-left: auto;
}
i {
  /* Forced colours would remove the knob. */
  forced-color-adjust: none;
  width: 32px;
  height: 18px;
  border: 1px solid var(--ink-4);
  border-radius: 9px;
  background: radial-gradient(circle at 8px, var(--ink-3) 5px, var(--panel) 6px);
}
[aria-checked="true"] i {
  border-color: var(--accent);
  background: radial-gradient(circle at 22px, var(--on-accent) 5px, var(--accent) 6px);
}
</style>
