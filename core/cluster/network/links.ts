// The links between members. A link can be cut in one direction or both, and can delay, lose or duplicate
// messages.

import type { MemberId } from "../../base/ids.ts";

/** No message arrives in this direction. */
export interface LinkCut {
  readonly from: MemberId;
  readonly to: MemberId;
}

/** What a link does to messages in one direction, in addition to its usual delay. All zero: nothing. */
export interface LinkQuality {
  /** Added to each message's delay, in virtual milliseconds, 0 to 1,000. */
  readonly delayMs: number;
  /** Of 1,000 messages, this many are lost or arrive twice. */
  readonly lossPerMille: number;
  readonly duplicatePerMille: number;
}

export interface LinkFault extends LinkQuality {
  readonly from: MemberId;
  readonly to: MemberId;
}

export const HEALTHY_LINK: LinkQuality = { delayMs: 0, lossPerMille: 0, duplicatePerMille: 0 };

/** All settings of a simulated link in one direction. Each delay is drawn between the two bounds. */
export interface LinkSettings {
  readonly delayMsMin: number;
  readonly delayMsMax: number;
  readonly lossPerMille: number;
  readonly duplicatePerMille: number;
  /** The bandwidth; unlimited when it is left out. */
  readonly bytesPerSecond?: number;
}

/**
 * The quality of a link as settings, added to the link's usual delays.
 * @throws Error with a plain sentence.
 */
export function settingsOf(
  quality: LinkQuality,
  base: Pick<LinkSettings, "delayMsMin" | "delayMsMax">,
): LinkSettings {
  const { delayMs, lossPerMille, duplicatePerMille } = quality;
  const fits = [delayMs, lossPerMille, duplicatePerMille].every((value) =>
    Number.isInteger(value) && value >= 0 && value <= 1_000
  );
  if (!fits) {
    throw new Error("a link delays by 0 to 1000 ms, and loses or doubles 0 to 1000 of 1000 messages");
  }
  return {
    delayMsMin: base.delayMsMin + delayMs,
    delayMsMax: base.delayMsMax + delayMs,
    lossPerMille,
    duplicatePerMille,
  };
}

/**
 * The difference between these settings and the link's usual ones. For views, and for clusters with their own
 * link delays.
 */
export function qualityOf(settings: Partial<LinkSettings>, base: LinkSettings): LinkQuality {
  return {
    delayMs: Math.max(0, (settings.delayMsMin ?? base.delayMsMin) - base.delayMsMin),
    lossPerMille: settings.lossPerMille ?? base.lossPerMille,
    duplicatePerMille: settings.duplicatePerMille ?? base.duplicatePerMille,
  };
}

type Delays = Pick<LinkSettings, "delayMsMin" | "delayMsMax">;

/** The delays that give another mean round trip. They vary as much as before, as far as there is room. */
export function withRoundTrip(usual: Delays, roundTripMs: number | undefined): Delays {
  if (roundTripMs === undefined) return usual;
  const jitterMs = usual.delayMsMax - usual.delayMsMin;
  const delayMsMin = Math.max(0, Math.floor((roundTripMs - jitterMs) / 2));
  return { delayMsMin, delayMsMax: roundTripMs - delayMsMin };
}

export function isHealthyLink({ delayMs, lossPerMille, duplicatePerMille }: LinkQuality): boolean {
  return delayMs === 0 && lossPerMille === 0 && duplicatePerMille === 0;
}

export function isCut(cuts: readonly LinkCut[], from: MemberId, to: MemberId): boolean {
  return cuts.some((cut) => cut.from === from && cut.to === to);
}

/** The link between two members, seen from the first. */
export type LinkState = "open" | "cutOut" | "cutIn" | "cut";

export function linkState(cuts: readonly LinkCut[], a: MemberId, b: MemberId): LinkState {
  const out = isCut(cuts, a, b);
  const back = isCut(cuts, b, a);
  if (out && back) return "cut";
  return out ? "cutOut" : back ? "cutIn" : "open";
}

/** The groups between which no message passes in either direction. */
export function sidesAmong(
  members: readonly MemberId[],
  cuts: readonly LinkCut[],
): readonly (readonly MemberId[])[] {
  return connectedGroups(members, (a, b) => linkState(cuts, a, b) !== "cut");
}

/** The groups of members that reach each other, directly or through others. */
export function connectedGroups<T>(members: readonly T[], isLinked: (a: T, b: T) => boolean): T[][] {
  let sides: T[][] = [];
  for (const member of members) {
    const linked = sides.filter((side) => side.some((one) => isLinked(member, one)));
    sides = [...sides.filter((side) => !linked.includes(side)), [...linked.flat(), member]];
  }
  return sides;
}
