// Decides whether a key press is a shortcut, or belongs to the field that has the focus.

import { isChord, shortcutKey } from "../kit/shortcuts.ts";
import type { Page } from "../app/page.svelte.ts";

/** Whether this key press opens the command palette, which works on every page. */
export function isPaletteKey(event: KeyboardEvent, page: Page): boolean {
  const isControlK = (event.ctrlKey || event.metaKey) && !event.altKey && shortcutKey(event) === "k";
  return isControlK || (shortcutKey(event) === "/" && isSingleKey(event, page));
}

/**
 * Whether this is a letter or sign pressed without Ctrl, Alt or Meta, outside any field, with single keys
 * switched on.
 */
export function isSingleKey(event: KeyboardEvent, page: Page): boolean {
  return shortcutKey(event).length === 1 && page.settings.singleKeys && !isChord(event) && !isTyping(event);
}

/** True when the key press belongs to a field, or to a control that handles the key itself. */
export function isTyping(event: KeyboardEvent): boolean {
  const target = event.target;
  if (!(target instanceof Element)) return false;
  if (target.matches("input[type=range], select.bare-select")) return isNavigationKey(event);
  if (target.closest("input:not([type=checkbox]), select, textarea, [contenteditable]")) return true;
  return event.key === " " && target.closest("button, [role=button], [role=tab], input") !== null;
}

/** Sliders and the short lists around the stage need these keys, but no letters. */
function isNavigationKey(event: KeyboardEvent): boolean {
  const key = shortcutKey(event);
  return key === " " || (key.length > 1 && key !== "Escape");
}
