// Addresses of runs: `#/run?…` holds a run, `#/run?g=…` names a rule of the gallery.

import { hashOf } from "../router.ts";
import type { Session } from "./session.svelte.ts";
import { reasonOf } from "#core/base/reason.ts";

/** Puts the run on the stage. If there is none, the notice gives the reason. */
export async function openRunLink(session: Session, query: URLSearchParams): Promise<void> {
  const name = query.get("g");
  if (name === null) {
    const before = session.time.lane;
    await session.time.openQuery(query);
    session.linked = session.time.lane === before ? null : session.time.lane;
    return;
  }
  const { page } = session;
  const { place } = page.router;
  const { openRule } = await import("../rooms/gallery/open_rule.ts");
  try {
    const isOpen = await openRule(session, name);
    if (!isOpen && page.router.isAt(place)) location.replace(hashOf("gallery", undefined, [name]));
  } catch (error) {
    page.notice = () => page.text.runs.notOpened.broken(page.text.reason(reasonOf(error)));
  }
}
