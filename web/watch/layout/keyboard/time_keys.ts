// The keys for time: one step back or forward, with Shift to the next event that is notable; to the present;
// a new branch.

import { usesKeys } from "#web/kit/input_mode.ts";
import { shortcutKey } from "#web/kit/shortcuts.ts";
import type { Session } from "#web/watch/state/session.ts";

const DIALOGS = "dialog *, [role=dialog], [role=dialog] *";

/** Performs the time action of a key. Returns whether the key has one. */
export function pressTimeKey(event: KeyboardEvent, session: Session): boolean {
  const { player, page, stories: { current: story } } = session;
  const step = (direction: 1 | -1) =>
    page.act(
      story === null
        ? player.step(direction, event.shiftKey)
        : direction === 1
        ? story.advance()
        : story.back(),
    );
  switch (shortcutKey(event)) {
    case ",":
    case "<":
    case "PageUp":
    case "ArrowLeft":
      if (isForWidget(event, session)) return false;
      step(-1);
      return true;
    case ".":
    case ">":
    case "PageDown":
    case "ArrowRight":
      if (isForWidget(event, session)) return false;
      step(1);
      return true;
    case "n":
      if (!player.isPast) return false;
      player.goLive();
      return true;
    case "f":
      page.act(player.branch());
      return true;
    default:
      return false;
  }
}

/** Lists, tabs and menus handle the arrow keys themselves, and the page keys scroll a lesson or a focused panel. */
function isForWidget(event: KeyboardEvent, { player, page }: Session): boolean {
  if (event.key.startsWith("Page")) {
    // A click on a panel's text focuses it too, and the presenter's clicker must still step.
    const panels = usesKeys() ? `.scrolls, ${DIALOGS}` : DIALOGS;
    const isInPanel = event.target instanceof Element && event.target.matches(panels);
    return isInPanel || player.runs.stageOwner !== null ||
      !["playground", "run"].includes(page.router.place.pageName);
  }
  if (!event.key.startsWith("Arrow")) return false;
  return event.target instanceof Element &&
    event.target.closest("[role=menu], [role=tablist], [role=grid], [data-arrows]") !== null;
}
