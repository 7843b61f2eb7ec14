<script module lang="ts">
/** Each layout has a switch of its own, so the new one takes the focus from the one that was pressed. */
let wasPressed = false;
</script>

<script lang="ts">
// The switch between the main controls and all of them, in the playground and in lessons.
import { tick } from "svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { remember } from "#web/app/settings.svelte.ts";
import { getSession } from "../session.svelte.ts";
import { getPanels } from "../panels.svelte.ts";

const page = getPage();
const { settings } = page;
const session = getSession();
const panels = getPanels();

function toggle(): void {
  wasPressed = true;
  void tick().then(() => (wasPressed = false));
  settings.allControls = !settings.allControls;
  remember("allControls", settings.allControls ? "on" : "off");
  panels.phoneTab = "lesson";
  session.drawers.open = [];
  panels.earlyKey = null;
  panels.tool = "select";
}

function keepFocus(button: HTMLElement): void {
  if (wasPressed) queueMicrotask(() => button.focus());
  wasPressed = false;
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
