// `flotilla.timing`. Scripts are not type-checked, so a mistake is refused with its cause before anything changes.

import { Failure } from "#core/base/reason.ts";
import {
  changeInTicks,
  invalidTiming,
  type TimingInMs,
  timingInMs,
} from "#core/cluster/actions/timing_changes.ts";
import { timingOf } from "#core/cluster/frame/reading.ts";
import type { Session } from "#web/watch/state/session.ts";

export async function setTiming(
  { operator, player }: Session,
  change: Partial<TimingInMs>,
): Promise<TimingInMs> {
  const { tickMs } = timingOf(player.frame);
  const current = () => timingInMs(player.frame.timing, tickMs);
  const names = Object.keys(current());
  const hasKnownNames = typeof change === "object" &&
    Object.keys(change).every((name) => names.includes(name));
  if (!hasKnownNames) throw new TypeError(`timing takes an object with any of ${names.join(", ")}`);
  if (
    change.electionMs !== undefined && !(Array.isArray(change.electionMs) && change.electionMs.length === 2)
  ) {
    throw new TypeError("electionMs is the shortest and the longest timeout, such as [180, 330]");
  }
  const settings = changeInTicks(change, tickMs);
  const invalid = invalidTiming(settings, tickMs);
  if (invalid !== null) throw new Failure(invalid);
  if (Object.keys(settings).length > 0) await operator.act({ kind: "timing", settings });
  return current();
}
