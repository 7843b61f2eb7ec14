// "How fast is it?" in words. It never promises a rate of writes, but rules one out where latency forbids it.

import { placementOf, sitePairs, voterCountOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { failoverPauseMs, healthyLatenciesMs, worstLeaderSite } from "../model/client_view.ts";
import type { Description } from "../model/description.ts";
import { diskVerdict } from "../model/disk.ts";
import { assumedRoundTripsMs } from "../model/guesses.ts";
import { BENCHMARK_WRITES_PER_SECOND, perfLoadOf } from "../model/hardware.ts";
import { printBytes, printMs, rounded } from "../model/quantities.ts";
import {
  availabilityOf,
  leaderBytesPerSecond,
  linkCeilingOf,
  neighbouringSizes,
} from "../model/sizes_compared.ts";
import { totalWritesPerSecond } from "../model/workload.ts";
import { isRateRuledOut, ratePerClient, requestsInFlightMin } from "../model/write_rate.ts";
import { timeoutFlags, timeoutsOf } from "../timeouts.ts";
import { type Fact, msRange, secondsRange, type SizingAnswer } from "./answer.ts";
import type { AnswerStrings } from "./en.ts";

export interface SpeedAnswer extends SizingAnswer {
  readonly facts: Readonly<Record<"timeouts" | "disk" | "rate" | "members", Fact>>;
}

export function speedAnswer(description: Description, text: AnswerStrings): SpeedAnswer {
  const { placement, leader, fsyncMs, workload } = description;
  const words = text.speed;
  const names = placement.sites.map(({ name }) => name);
  const latencies = healthyLatenciesMs(description);
  const range = msRange({ min: Math.min(...latencies), max: Math.max(...latencies) });
  const worst = worstLeaderSite(description);
  const disk = diskVerdict(fsyncMs);
  const isRuledOut = isRateRuledOut(description);
  const timeouts = timeoutsOf(placement);
  // The slowest syncs are assumed to take twice the typical time.
  const delaysHeartbeats = 2 * fsyncMs >= timeouts.heartbeatMs;
  const takes = names.length === 1 || names.length > 3
    ? words.takes(range)
    : words.takesBySite(names.map((name, site) => [name, printMs(latencies[site]!)]));
  const distance = distanceGuess(description, text);
  const guesses = [distance, description.disk && text.guesses.fsync(fsyncMs)].filter((one) => one !== null);
  return {
    title: guesses.length > 0 ? text.guesses.provided(guesses, takes) : takes,
    text: text.sentences([
      words.idle(names.length > 1 ? names[leader]! : null),
      worst !== leader && words.mayMove(names[worst]!),
    ]),
    short: disk === "slow"
      ? words.slowDisk
      : isRuledOut
      ? words.tooManyWrites
      : distance
      ? text.guesses.short(range)
      : range,
    isBad: disk === "slow" || isRuledOut,
    facts: {
      timeouts: {
        title: delaysHeartbeats
          ? words.fixDiskFirst
          : !timeouts.areDefaults
          ? words.raiseTimeouts
          : distance
          ? text.guesses.provided([distance], words.defaultTimeouts)
          : words.defaultTimeouts,
        text: text.sentences([
          delaysHeartbeats && words.lateHeartbeats,
          words.longestTrip(timeouts.longestRoundTripMs, distance !== null),
          !delaysHeartbeats && voterCountOf(placement) > 2 &&
          words.pause(secondsRange(failoverPauseMs(description))),
          !timeouts.areDefaults && words.farApart,
        ]),
        // PreVote is the default from 3.5 on.
        flags: [...timeoutFlags(timeouts), ...(workload.release === "3.4" ? ["--pre-vote"] : [])],
      },
      disk: words.disk[disk](fsyncMs),
      rate: rateFact(description, text),
      members: membersFact(description, text),
    },
  };
}

/** "the sites are 2–30 ms apart"; null if every round trip was stated. */
export function distanceGuess(description: Description, { guesses }: AnswerStrings): string | null {
  const times = assumedRoundTripsMs(description), siteCount = description.placement.sites.length;
  if (times.length === 0) return null;
  const range = msRange({ min: Math.min(...times), max: Math.max(...times) });
  if (siteCount === 1) return guesses.members(range);
  return times.length < sitePairs(siteCount).length ? guesses.otherTrips(range) : guesses.sites(range);
}

function membersFact(description: Description, { speed: words, sentences }: AnswerStrings): Fact {
  const { workload, uptime } = description;
  const [rate, ceiling] = [totalWritesPerSecond(workload), linkCeilingOf(description)];
  return {
    title: ceiling !== null && rate > ceiling ? words.overCeiling(rate) : words.members.title,
    text: sentences([
      words.members.text,
      ceiling !== null && words.ceiling(ceiling),
      words.uptimes(rounded(100 * uptime.member, 10), rounded(100 * uptime.site, 10)),
    ]),
  };
}

/** The time without a quorum in a year, as every table shows it. */
export function downtimeText(minutesPerYear: number, { time }: Pick<AnswerStrings, "time">): string {
  return minutesPerYear * 60 < 1 ? `< ${time(1)}` : time(minutesPerYear * 60);
}

/** The cells under `speed.costHead`, for this cluster and two other sizes. */
export function costRows(description: Description, text: AnswerStrings) {
  return neighbouringSizes(description).map((sized) => {
    return {
      isOwn: sized === description,
      voters: voterCountOf(sized.placement),
      placement: sized.placement.sites.length > 1
        ? printPlacement(
          placementOf(sized.placement.sites.map(({ voters, learners }) => ({ voters, learners }))),
        )
        : "",
      cells: [
        `${printMs(Math.min(...healthyLatenciesMs(sized)))} ms`,
        `${printBytes(leaderBytesPerSecond(sized))}/s`,
        downtimeText(availabilityOf(sized).downMinutesPerYear, text),
      ],
    };
  });
}

export function rateFact(description: Description, { speed: words, sentences }: AnswerStrings): Fact {
  const { workload } = description;
  const rate = totalWritesPerSecond(workload);
  if (rate > BENCHMARK_WRITES_PER_SECOND) return words.outOfReach(rate, BENCHMARK_WRITES_PER_SECOND);
  const needed = requestsInFlightMin(description);
  const isRuledOut = isRateRuledOut(description);
  return {
    title: isRuledOut
      ? words.ruledOut(rate, workload.clients!)
      : needed > 1
      ? words.inFlight(rate, needed)
      : words.measureRate,
    text: sentences([
      words.perClient(rounded(ratePerClient(description))),
      workload.clients !== null && !isRuledOut && words.enoughClients(workload.clients),
      isRuledOut ? words.inFlight(rate, needed) : words.checkPerf(...perfLoadOf(workload)),
    ]),
  };
}
