// How long a member waits for a leader before it campaigns. Random timeouts make split votes rare. (Paper
// §5.2)

import type { RaftOptions } from "./options.ts";
import type { RaftRules } from "./rules.ts";

/**
 * Candidates whose timers end within one write of each other split the vote. On slow disks the range of the
 * timers therefore grows by this many writes. (Paper §5.6: the broadcast time must be far below the election
 * timeout.)
 */
const SLOW_WRITE_SPREAD = 4;

/**
 * Ticks, drawn again at each change of role except to pre-candidate.
 * @param slowWriteTicks 0 for a fast disk.
 */
export function drawElectionTimeout(
  { electionTicks, electionTicksMax = 2 * electionTicks - 1, prng }: RaftOptions,
  rules: RaftRules,
  slowWriteTicks: number,
): number {
  const spread = slowWriteTicks > 0 ? prng.below(SLOW_WRITE_SPREAD * slowWriteTicks) : 0;
  const randomTicks = prng.between(0, electionTicksMax - electionTicks);
  return rules.randomizedElectionTimeout(electionTicks, randomTicks) + spread;
}
