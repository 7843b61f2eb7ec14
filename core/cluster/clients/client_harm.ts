// What the headline says when a member's clients have lost a lease, a change or a request.

import type { MemberId } from "../../base/ids.ts";
import type { ClientRow, ClientRows, RowState } from "./client_rows.ts";

export interface ClientHarm {
  readonly members: readonly MemberId[];
  readonly leaseCount: number;
  readonly watchCount: number;
  readonly hasFailures: boolean;
}

/** Null if no client is harmed. A renewal that only waits, as in every election, is no harm yet. */
export function clientHarm(boxes: ReadonlyMap<MemberId, ClientRows>): ClientHarm | null {
  const harmed = [...boxes].flatMap(([member, { rows, isOld }]) =>
    rows.filter((row) => isHarmed(row, isOld)).map((row) => ({ member, ...row }))
  );
  if (harmed.length === 0) return null;
  const countOf = (...kinds: RowState["kind"][]) =>
    harmed.filter(({ state }) => kinds.includes(state.kind)).reduce((sum, { count }) => sum + count, 0);
  return {
    members: [...new Set(harmed.map(({ member }) => member))],
    leaseCount: countOf("expired", "gone"),
    watchCount: countOf("behind", "atLeastBehind"),
    hasFailures: harmed.some(({ state }) => state.kind === "failed"),
  };
}

/** In an old box, only an expiry is certain: the leader has reported it. */
function isHarmed({ state: { kind } }: ClientRow, isOld: boolean): boolean {
  return kind === "expired" || (!isOld && ["behind", "atLeastBehind", "failed", "gone"].includes(kind));
}
