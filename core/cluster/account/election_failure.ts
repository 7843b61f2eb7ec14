// Why a campaign failed, judged by what happened to its votes. No setting of the network is read.

import type { MemberId } from "../../base/ids.ts";
import { counts, type Election, type ElectionFailure, type Part, type Parts } from "./lines.ts";
import type { Round, VoteTraffic } from "./vote_traffic.ts";

export interface FailedCampaign {
  readonly round: Round;
  readonly election: Election;
  /** How long the candidate waited; null if another member ended its campaign first. */
  readonly waitedMs: number | null;
}

/** Voters that could not have answered over any link, however fast and reliable. */
const ABSENT: readonly Part["kind"][] = ["down", "starting", "paused", "cut", "replyLost"];
const SILENT: readonly Part["kind"][] = ["unanswered", "lossy", "replyLate", "newerTerm"];

/** @returns "pending" while messages are on their way that could decide it. */
export function failureOf(
  failed: FailedCampaign,
  traffic: VoteTraffic,
): ElectionFailure | "pending" | "unclear" {
  const { round, election: { tally, last } } = failed;
  if (tally.needed === null) return "unclear";
  const asked = askedIn(failed);
  // A round trip that is too long also splits the vote, so it is ruled out first.
  const late = lateness(failed, traffic);
  if (late !== null) return late;
  const lost = asked.filter((part) => isLost(round, part.member) && SILENT.includes(part.kind));
  const isOnItsWay = (part: Parts[number]) =>
    !isLost(round, part.member) && !counts(part) &&
    (part.kind === "replyLate" ? !round.replies.has(part.member) : !round.requests.has(part.member));
  if (asked.some(isOnItsWay)) return "pending";

  const missingCount = tally.needed - 1 - asked.filter(counts).length;
  const newer = asked.filter((part) => part.kind === "newerLog");
  if (newer.length > 0 && 1 + asked.length - newer.length < tally.needed) {
    return { kind: "behind", candidate: last, voter: newer[0]!.last };
  }
  if (missingCount <= 0) return "unclear";
  if (lost.length >= missingCount) return { kind: "lost", ...lossesIn(failed) };
  return tie(failed, traffic) ?? "unclear";
}

export function lossesIn(failed: FailedCampaign): { lostCount: number; askedCount: number } {
  const asked = askedIn(failed);
  const lost = asked.filter(({ member }) => isLost(failed.round, member));
  return { lostCount: lost.length, askedCount: asked.length };
}

function askedIn({ election: { member, tally } }: FailedCampaign): Parts {
  return tally.parts.filter((part) => part.member !== member && !ABSENT.includes(part.kind));
}

function isLost({ requests, replies }: Round, voter: MemberId): boolean {
  return requests.get(voter)?.kind === "lost" || replies.get(voter)?.kind === "lost";
}

/** Null unless too few voters could answer in time, even if all of them had said yes. */
function lateness(failed: FailedCampaign, traffic: VoteTraffic): ElectionFailure | null {
  const { round, election: { tally }, waitedMs } = failed;
  const patienceMs = waitedMs ?? round.timeoutMs;
  const roundTripsMs = askedIn(failed).map(({ member }) => traffic.roundTripMs(round, member) ?? 0);
  const roundTripMs = roundTripsMs.sort((a, b) => a - b)[tally.needed! - 2];
  if (roundTripMs === undefined || patienceMs === null || roundTripMs <= patienceMs) return null;
  // A slow disk or a busy browser prolongs the wait, but not the timeout.
  const timeoutMs = Math.min(patienceMs, round.timeoutMs ?? Infinity);
  return { kind: "late", roundTripMs: Math.round(roundTripMs), timeoutMs };
}

/** The closest rival whose timer ran out before either of the two could have heard from the other. */
function tie({ round, election: { tally } }: FailedCampaign, traffic: VoteTraffic): ElectionFailure | null {
  const rivals = tally.parts.flatMap((part) => part.kind === "votedFor" ? [part.other] : []);
  const ties = rivals.flatMap((member) => {
    const rival = traffic.findLast((one) =>
      one.member === member && one.term === round.term && !one.isPreVote
    );
    if (rival?.expiredAtMs == null || round.expiredAtMs === null) return [];
    const [first, second] = rival.startMs < round.startMs ? [rival, round] : [round, rival];
    const request = first.requests.get(second.member);
    if (request?.kind !== "arrived") return [];
    const apartMs = Math.round(Math.abs(rival.expiredAtMs - round.expiredAtMs));
    const delayMs = Math.round(request.atMs - first.startMs);
    return apartMs <= delayMs ? [{ kind: "together", apartMs, delayMs } as const] : [];
  });
  return ties.sort((a, b) => a.apartMs - b.apartMs)[0] ?? null;
}
