// Keeps keyboard focus on a lesson's primary button, which is a new element after each action.

import { moveFocus } from "#web/kit/focus_keeper.ts";

/** An attachment. It leaves the focus with a reader who is typing, is in a menu or is moving a point. */
export function takesFocus(button: HTMLElement): void {
  const isBusy = document.activeElement?.closest(
    "input:enabled, textarea:enabled, select, [role=menu], [role=slider], dialog, nav:has([aria-expanded=true])",
  );
  if (!isBusy) moveFocus(button);
}
