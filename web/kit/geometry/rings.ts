// The rings around a disc: a follower's election timer and a leader's contact with its peers. All values are
// shares of a turn, so the same numbers draw a ring of any size.

import type { MemberView } from "#core/member/view/view.ts";
import { arcPath, type Point, pointAt, round, TWELVE_O_CLOCK } from "./angles.ts";

export interface TimerReading {
  /** Ticks since the last reset at the moment of the reading. */
  readonly elapsedTicks: number;
  /** The randomly drawn timeout: the timer fires after this many ticks. */
  readonly deadlineTicks: number;
  readonly electionTicks: number;
  readonly electionTicksMax?: number;
}

/** What the rings around a member show. */
export interface RingReading {
  readonly timer: MemberView["timer"];
  /** For each member in the order of the ring, when a leader received its last answer; null for none. */
  readonly heardTicksAgo: readonly (number | null)[];
  /** The member is paused. */
  readonly isFrozen: boolean;
  /** Ticks of the member's own time since the reading; null where only readings are shown. */
  readonly ticksSince: ((nowMs: number) => number) | null;
}

/**
 * The remaining time of a timer as a share of a whole turn, which has room for the longest possible draw.
 * Different draws start at different angles and all end at the same one.
 * @param ticksSince ticks of the member's own time since the reading.
 */
export function timerRemaining(reading: TimerReading, ticksSince: number): number {
  const left = reading.deadlineTicks - reading.elapsedTicks - ticksSince;
  return clampShare(left / turnTicks(reading));
}

/** The hand's starting place for the drawn timeout: the notch on the ring. */
export function timerDrawn(reading: TimerReading): number {
  return clampShare(reading.deadlineTicks / turnTicks(reading));
}

function turnTicks({ electionTicks, electionTicksMax = 0 }: TimerReading): number {
  return Math.max(2 * electionTicks, electionTicksMax + 1);
}

/** The arc of the remaining time. Its hand runs clockwise, and the timer fires at 12 o'clock. */
export function timerArc(centre: Point, radius: number, remaining: number): string {
  return arcPath(centre, radius, TWELVE_O_CLOCK + (1 - clampShare(remaining)) * 360, TWELVE_O_CLOCK + 360);
}

/** The angle of the hand when this share of a turn remains before 12 o'clock. */
export function handAngle(remaining: number): number {
  return TWELVE_O_CLOCK + (1 - clampShare(remaining)) * 360;
}

/**
 * Half the width of a contact segment in degrees. The segments of all members fill the ring, with gaps of 14
 * degrees.
 */
export function contactHalfWidth(memberCount: number): number {
  return Math.max(180 / memberCount - 7, 8);
}

export function contactSegment(
  centre: Point,
  radius: number,
  peerAngle: number,
  memberCount: number,
): string {
  const half = contactHalfWidth(memberCount);
  return arcPath(centre, radius, peerAngle - half, peerAngle + half);
}

/**
 * The freshness of a peer's last answer: 1 for an answer that has just arrived, falling towards 0 as the
 * quorum check comes near, and 0 for an older one.
 * @param heardTicksAgo null when the peer has never answered.
 */
export function contactFreshness(heardTicksAgo: number | null, electionTicks: number): number {
  return heardTicksAgo === null ? 0 : clampShare(1 - heardTicksAgo / electionTicks);
}

/** Ink of a contact segment: 100 % to 25 % while answers are fresh enough, 12 % once they are not. */
export function contactOpacity(freshness: number): number {
  return freshness > 0 ? round(0.25 + 0.75 * freshness) : 0.12;
}

/** A vote dot is inside the disc, at its voter's own angle on the ring. */
export function voteDotPlace(centre: Point, discRadius: number, voterAngle: number): Point {
  return pointAt(centre, discRadius * 0.66, voterAngle);
}

function clampShare(share: number): number {
  return Math.min(Math.max(share, 0), 1);
}
