// Messages per second on each link, by kind, as the members with a trace stream report them. Both ends may
// report the same message: the sender's report is used where there is one.

import type { MessageKind } from "#core/member/raft/message.ts";
import type { HexId } from "../connection/responses.ts";

export interface Rate {
  readonly from: HexId;
  readonly to: HexId;
  readonly kind: MessageKind;
  readonly perSecond: number;
}

/**
 * The message kinds that get a label, most informative first. Replies are omitted, since one follows each
 * request.
 */
const SHOWN = [
  "vote",
  "preVote",
  "snapshot",
  "append",
  "heartbeat",
  "readIndex",
  "propose",
] as const;

export type CountedKind = typeof SHOWN[number];

const rankOf = (kind: MessageKind) => SHOWN.indexOf(kind as CountedKind);

/** @param reports the rates that each traced member reports, with its id. */
export function mergedRates(
  reports: readonly { readonly by: HexId; readonly rates: readonly Rate[] }[],
): readonly Rate[] {
  const reporters = new Set(reports.map(({ by }) => by));
  return reports.flatMap(({ by, rates }) =>
    rates.filter(({ from, kind }) => rankOf(kind) >= 0 && (from === by || !reporters.has(from)))
  );
}

/** The rates of one link, at most `count`: both directions, the most informative kinds first. */
export function ratesOn(rates: readonly Rate[], a: HexId, b: HexId, count: number): readonly Rate[] {
  return rates
    .filter(({ from, to }) => (from === a && to === b) || (from === b && to === a))
    .sort((x, y) => rankOf(x.kind) - rankOf(y.kind) || y.perSecond - x.perSecond)
    .slice(0, count);
}
