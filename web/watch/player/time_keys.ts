// The keys for time: one event back or forward, with Shift to the next event that has a mark; to the present;
// a new branch.

import { shortcutKey } from "#web/kit/shortcuts.ts";
import type { Session } from "../session.svelte.ts";

/** Performs the time action of a key. Returns whether the key has one. */
export function pressTimeKey(event: KeyboardEvent, session: Session): boolean {
  const { time } = session;
  switch (shortcutKey(event)) {
    case ",":
    case "<":
    case "ArrowLeft":
      if (isArrowForWidget(event)) return false;
      time.step(-1, event.shiftKey);
      return true;
    case ".":
    case ">":
    case "ArrowRight":
      if (isArrowForWidget(event)) return false;
      time.step(1, event.shiftKey);
      return true;
    case "n":
      if (!time.isPast) return false;
      time.now();
      return true;
    case "f":
      time.branch();
      return true;
    case "Escape":
      if (!time.isPast) return false;
      time.now();
      return true;
    default:
      return false;
  }
}

/** Lists, tabs and menus handle the arrow keys themselves. */
function isArrowForWidget(event: KeyboardEvent): boolean {
  if (!event.key.startsWith("Arrow")) return false;
  return event.target instanceof Element &&
    event.target.closest("[role=menu], [role=tablist], [role=grid], [data-arrows]") !== null;
}
