// Names what Undo takes back, in the words of its chapter.

import { memberNameOf } from "#core/cluster/frame/reading.ts";
import type { Session } from "#web/watch/state/session.ts";
import { pressIdOf } from "#workers/browser/event_log.ts";
import { accountOf } from "#web/watch/model/account_feed.ts";
import { phrasing } from "#web/watch/text/account/phrasing.ts";
import { eventName } from "#web/watch/text/event_name.ts";
import type { Undoable } from "#web/watch/state/operator/operator.svelte.ts";

export function undoName(
  { lane, action }: Undoable,
  { page, presses }: Pick<Session, "page" | "presses">,
): string {
  const { frame } = lane.cluster;
  const account = accountOf(lane);
  const { title } = phrasing(page, (id) => memberNameOf(frame, id, account.names.get(id)));
  if (action === "startOver") return title({ heading: { kind: "startOver" } });
  const section = account.sections.find(({ pressId, isScripted }) =>
    pressId === pressIdOf(action) && !isScripted
  );
  if (section) return title(section);
  // A command such as `defrag` changes the cluster, but has no chapter.
  return presses.lineOf(pressIdOf(action)) ??
    eventName({ ...action, event: action.cause ?? action.event }, frame, page.text);
}
