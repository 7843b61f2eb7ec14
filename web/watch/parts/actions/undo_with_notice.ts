// Takes back the visitor's last action, and says which that was.

import type { Session } from "#web/watch/state/session.ts";

/** Real milliseconds. The notice lies over the stage, so it goes by itself. */
const NOTICE_MS = 5_000;

export async function undoWithNotice(
  { page, operator, presses }: Pick<Session, "page" | "operator" | "presses">,
): Promise<void> {
  const [undone, { undoName }] = await Promise.all([operator.undo(), import("./undo_name.ts")]);
  if (undone === null) return;
  const { count } = presses;
  const endMs = performance.now() + NOTICE_MS;
  operator.noticeWhile(
    () => page.text.watch.undone(undoName(undone, { page, presses })),
    () => presses.count === count && performance.now() < endMs,
  );
}
