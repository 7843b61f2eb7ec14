// The speed "auto": slow enough to follow a message with the eye, and faster while the cluster or a client
// only waits for a timeout. Such a wait takes a few real seconds, however long it is in virtual time.

import type { MemberId } from "#core/base/ids.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import { isCut, linkState } from "#core/cluster/network/links.ts";
import { answersTo, quorumIn } from "#core/cluster/frame/quorum.ts";
import {
  isUp,
  leaderOf,
  tickMsOf,
  timingChangeOf,
  timingOf,
  workingLeader,
} from "#core/cluster/frame/reading.ts";
import { plannedTiming } from "#core/cluster/timing.ts";
import { lastBootstrapIndex } from "#core/member/view/setup.ts";
import { OPENING_SCALE, SETTLED_SCALE } from "#workers/browser/live/auto_speed.ts";

/** Real milliseconds for a whole wait. While a leader is cut off, the visitor gets time to write to it. */
const WAIT_REAL_MS = { request: 3000, election: 1800, cutOffLeader: 5000, campaign: 4000 };
/** The last tick before a timeout plays at most this much faster than a message, so the campaign's start is seen. */
const LAST_TICK_SPEED_UP = 4;
/** After a split vote, the second round plays twice as fast, and later ones this much. */
const ROUND_SPEED_UP_MAX = 3;
/** The first election takes about three seconds, and the entries that follow it about one. */
const FIRST_ELECTION_SPEED_UP = 2;
const SETUP_SCALE = 1 / 10;
const TIMEOUT_REAL_MS_MIN = 2000;
/** Smaller changes of speed than this share are not made. */
const CHANGE_SHARE_MIN = 0.25;
/** Real seconds from which on the page explains a wait in words. With "auto" no wait takes that long. */
const LONG_WAIT_SECONDS = 8;
/**
 * If a response can arrive, it does so within two heartbeats; after that, the request waits for its timeout.
 */
const ANSWER_HEARTBEATS = 2;

/** The parts of a client's request that matter for waiting. */
export type AskedRequest = Pick<ClientOperation, "member" | "invokedAtMs" | "outcome">;

/** The timeout that is awaited while nothing else happens, and the virtual time until then. */
export interface Wait {
  /** "campaign": of a member that is cut off from a working leader. */
  readonly for: "election" | "request" | "campaign";
  readonly leftMs: number;
}

/**
 * The speed while there is something to see: a message takes about a second to arrive. A slower network or heartbeat
 * plays that much faster, as long as the eye can follow an election timer.
 */
export function calmScale(frame: ClusterFrame): number {
  const usual = SETTLED_SCALE[frame.plan.profile];
  const change = timingChangeOf(frame);
  if (change === undefined) return usual;
  const planned = plannedTiming({ profile: frame.plan.profile });
  const { roundTripMs = 0, heartbeatTicks = 0 } = change;
  const slowdown = Math.max(roundTripMs / planned.roundTripMs, heartbeatTicks / planned.heartbeatTicks);
  const { electionTicks, tickMs } = timingOf(frame);
  return Math.max(usual, Math.min(usual * slowdown, electionTicks * tickMs / TIMEOUT_REAL_MS_MIN, 1));
}

/**
 * The timeout that the cluster or a client waits for; null while there is something to see.
 * @param requests of this page's clients.
 */
export function waitOf(frame: ClusterFrame, requests: readonly AskedRequest[], nowMs: number): Wait | null {
  const open = requests.filter(({ outcome }) => outcome === "waiting");
  const leader = workingLeader(frame);
  if (leader === null && quorumIn(frame).lostBecause === null) {
    const leftMs = electionIn(frame);
    return leftMs === null ? null : { for: "election", leftMs };
  }
  if (leader !== null && isRepairing(frame, leader)) return null;
  if (leader !== null && open.length === 0) return campaignIn(frame, leader);
  if (
    open.length === 0 || !open.every((request) => canOnlyTimeOut(frame, leader?.id ?? null, request, nowMs))
  ) {
    return null;
  }
  const { requestTimeoutTicks, tickMs } = timingOf(frame);
  const lastMs = Math.max(...open.map(({ invokedAtMs }) => invokedAtMs)) + requestTimeoutTicks * tickMs;
  return { for: "request", leftMs: Math.max(lastMs - nowMs, tickMs) };
}

/** A wait that takes long at the present speed, with the real time until it ends; null when there is none. */
export function longWaitOf(
  frame: ClusterFrame,
  requests: readonly AskedRequest[],
  nowMs: number,
): { readonly for: "election" | "request"; readonly seconds: number } | null {
  if (frame.clock.paused || frame.past !== undefined) return null;
  const wait = waitOf(frame, requests, nowMs);
  const seconds = wait === null ? 0 : Math.round(wait.leftMs / frame.clock.scale / 1000);
  return wait === null || wait.for === "campaign" || seconds < LONG_WAIT_SECONDS
    ? null
    : { for: wait.for, seconds };
}

/**
 * Virtual time until a member that can win an election starts one; null while such an election is running.
 */
function electionIn(frame: ClusterFrame): number | null {
  let leftMs = Infinity;
  for (const member of frame.members) {
    const { view } = member;
    if (view === null || !isUp(member) || view.role === "learner" || !answersTo(frame, member).enough) {
      continue;
    }
    if (awaitsVotes(frame, member)) return null;
    leftMs = Math.min(leftMs, timerLeftMs(frame, member));
  }
  return leftMs === Infinity ? null : leftMs;
}

function timerLeftMs(frame: ClusterFrame, member: HostedMember): number {
  const { deadlineTicks, elapsedTicks } = member.view!.timer;
  return Math.max(deadlineTicks - elapsedTicks, 1) * tickMsOf(frame, member);
}

/** Whether the leader can reach a follower that lacks committed entries. */
function isRepairing({ members, cuts }: ClusterFrame, { id, view }: HostedMember): boolean {
  return view!.progress.some(({ peer, match }) =>
    match < view!.commit && linkState(cuts, id, peer) === "open" &&
    members.some((one) => one.id === peer && isUp(one) && !one.disk?.slowMs)
  );
}

function campaignIn(frame: ClusterFrame, leader: HostedMember): Wait | null {
  // A write is still on its way to the others.
  if (leader.view!.commit < leader.view!.lastIndex) return null;
  const leftMs = frame.members
    .filter((one) =>
      isUp(one) && isCut(frame.cuts, leader.id, one.id) && !["leader", "learner"].includes(one.view!.role)
    )
    .map((one) => timerLeftMs(frame, one));
  if (leftMs.length === 0) return null;
  return { for: "campaign", leftMs: Math.min(...leftMs) };
}

/** False for a candidate that has all the answers that it will get, and can only wait for its timer. */
function awaitsVotes(frame: ClusterFrame, member: HostedMember): boolean {
  const { role, votes, timer } = member.view!;
  if (role !== "candidate" && role !== "preCandidate") return false;
  const isInFlight = frame.flights.some(({ kind, dropped }) => !dropped && /vote/i.test(kind));
  // Between a request and its reply, the voter writes to disk and no message is in flight.
  return isInFlight || (timer.elapsedTicks < 2 && votes.length <= answersTo(frame, member).count);
}

/** Whether only a timeout can end this request: there is no leader to answer it, or its response was lost. */
function canOnlyTimeOut(
  frame: ClusterFrame,
  leader: MemberId | null,
  { member: asked, invokedAtMs }: AskedRequest,
  nowMs: number,
): boolean {
  const member = frame.members.find(({ id }) => id === asked);
  // The clock of a paused member stands still: its requests time out only after it resumes.
  if (member === undefined || !isUp(member)) return false;
  const { heartbeatTicks, tickMs } = timingOf(frame);
  return leader === null || nowMs - invokedAtMs > ANSWER_HEARTBEATS * heartbeatTicks * tickMs;
}

/** Whether the first leader is still replicating the members' addresses and the cluster version. */
function isSettingUp(frame: ClusterFrame): boolean {
  const leader = workingLeader(frame)?.view;
  if (!leader || lastBootstrapIndex(leader.log) < leader.lastIndex) return false;
  const isBusy = frame.flights.some(({ kind, dropped }) => !dropped && !kind.startsWith("heartbeat"));
  return isBusy || leader.commit < leader.lastIndex;
}

export class AutoPace {
  #begun = false;
  #hasSlowedOpening = false;
  #waitScale = 0;
  /** Election timeouts that were awaited since the cluster lost its leader. */
  #roundCount = 0;
  /** The lowest speed that is wanted at the moment; a lesson raises it while its reader waits. */
  minScale = 0;

  setMinScale(scale: number): void {
    this.minScale = scale;
  }

  /**
   * The speed to change to, or null to keep the present one. Except in the intro, a live cluster runs at a speed
   * of its own until its first leader.
   * @param isIntro the intro shows the first election, and hurries through the entries that set up the cluster.
   */
  wish(
    frame: ClusterFrame,
    requests: readonly AskedRequest[],
    nowMs: number,
    isIntro = false,
  ): number | null {
    this.#begun ||= (frame.run ?? frame.past) !== undefined || leaderOf(frame) !== null;
    if (frame.clock.paused) return null;
    if (!this.#begun && !isIntro) {
      // The visitor has skipped the intro, and need not wait for its election.
      const wasSlowed = this.#hasSlowedOpening;
      this.#hasSlowedOpening = false;
      return wasSlowed ? OPENING_SCALE : null;
    }
    this.#hasSlowedOpening = !this.#begun;
    const usual = this.#scaleFor(frame, waitOf(frame, requests, nowMs));
    const opening = Math.min(usual * FIRST_ELECTION_SPEED_UP, 1);
    const setup = isIntro && isSettingUp(frame) ? SETUP_SCALE : 0;
    const wanted = Math.max(this.#begun ? usual : opening, setup, this.minScale);
    const change = Math.abs(wanted - frame.clock.scale) / frame.clock.scale;
    return change > CHANGE_SHARE_MIN ? wanted : null;
  }

  #scaleFor(frame: ClusterFrame, wait: Wait | null): number {
    if (workingLeader(frame) !== null || quorumIn(frame).lostBecause !== null) this.#roundCount = 0;
    else if (wait !== null && this.#waitScale === 0) this.#roundCount += 1;
    const speedUp = Math.min(Math.max(this.#roundCount, 1), ROUND_SPEED_UP_MAX);
    const calm = Math.min(calmScale(frame) * speedUp, 1);
    if (wait === null) {
      this.#waitScale = 0;
      return calm;
    }
    const realMs =
      WAIT_REAL_MS[wait.for === "election" && leaderOf(frame) !== null ? "cutOffLeader" : wait.for];
    // The speed does not fall with the remaining time, or the wait would never end.
    this.#waitScale = Math.max(this.#waitScale, calm, Math.min(wait.leftMs * speedUp / realMs, 1));
    const isLastTick = wait.for === "election" && wait.leftMs <= timingOf(frame).tickMs;
    return Math.min(this.#waitScale, isLastTick ? calm * LAST_TICK_SPEED_UP : 1);
  }

  reset(): void {
    this.#begun = false;
    this.#waitScale = this.#roundCount = 0;
  }
}
