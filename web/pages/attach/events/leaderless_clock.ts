// Times how long a real cluster had no leader: from the cut or the leader's last sign of life to the next election.
// Both times come from where they happened, because a poll is too late by up to a second. A silent member may be silent
// only to this page, so where the start or the end is in doubt, there is no time.

import type { MemberId } from "#core/base/ids.ts";
import { STORM_COUNT_MIN } from "#core/cluster/account/storms.ts";
import { factsOfNodes, type Leadership } from "../connection/attached_nodes.ts";
import type { MemberTimes } from "../connection/member_times.ts";
import type { HexId, Status } from "../connection/responses.ts";
import type { ObservedEvent, Reading, TimedCuts } from "./observed_events.ts";
import { reachesQuorum } from "#core/cluster/facts/cluster_facts.ts";

export interface TimedReading extends Reading {
  /** Of the members that respond. */
  readonly statuses: readonly Pick<Status, "term">[];
  readonly lastCut: TimedCuts | null;
  lastHeardMs(id: HexId): number;
  timesOf(id: HexId): Pick<MemberTimes, "lastBeatMs" | "electedAtMs"> | undefined;
}

/** A trace has a line every 100 ms, so a member has stopped about this long after its last. */
const HALF_BEAT_MS = 50;
/** A member that was heard for longer than this after its last line has outlived its trace. */
const TRACE_LAG_MS_MAX = 400;
/** If the others follow a silent leader for longer than this, it was still running. */
const NOTICED_WITHIN_MS = 5_000;
/** After a longer time without any response, an election may be old news. */
const BLIND_MS_MAX = 2_000;

/** The time between two leaders, as far as the page has seen it. */
interface Vacancy {
  readonly former: Leadership;
  /** The first reading without that leader. */
  readonly noticedAtMs: number;
  /** The earlier of the cut and the end of its process. */
  sinceMs: number | null;
  isInDoubt: boolean;
  /** That of the next leader. */
  nextTerm: number | null;
}

export class LeaderlessClock {
  #leader: Leadership | null = null;
  #cutOffAtMs: number | null = null;
  #heardAtMs = 0;
  #vacancy: Vacancy | null = null;
  /** The first and the newest of the terms that have begun since there was a leader. */
  #terms: { readonly first: number; readonly newest: number; readonly sinceMs: number } | null = null;

  /** @returns news of a run of terms without a leader. */
  take(reading: TimedReading, nowMs: number): ObservedEvent | null {
    const { leader, nodes } = reading;
    if (!nodes.some(({ state }) => state === "answers")) return null;
    const wasBlind = nowMs - this.#heardAtMs > BLIND_MS_MAX;
    this.#heardAtMs = nowMs;
    const former = this.#leader;
    if (former !== null) {
      this.#cutOffAtMs = isCutOff(former, reading) ? this.#cutOffAtMs ?? reading.lastCut!.atMs : null;
    }
    if (former !== null && leader?.term !== former.term) {
      this.#vacancy = {
        former,
        noticedAtMs: nowMs,
        sinceMs: this.#cutOffAtMs,
        isInDoubt: wasBlind,
        nextTerm: null,
      };
      this.#cutOffAtMs = null;
    }
    const vacancy = this.#vacancy;
    if (vacancy !== null) this.#findStart(vacancy, reading);
    if (vacancy !== null && leader !== null && vacancy.nextTerm === null) {
      vacancy.nextTerm = leader.term;
      vacancy.isInDoubt ||= wasBlind;
    }
    this.#leader = leader;
    return this.#countTerms(reading, nowMs);
  }

  /** The time without a leader that ended with this leader's election. */
  durationMs({ id, term }: Leadership, { timesOf }: TimedReading): number | undefined {
    const { sinceMs = null, nextTerm, isInDoubt } = this.#vacancy ?? {};
    const endMs = timesOf(id)?.electedAtMs(term) ?? null;
    if (sinceMs === null || endMs === null || isInDoubt || nextTerm !== term) return undefined;
    return endMs < sinceMs ? undefined : endMs - sinceMs;
  }

  /** A frozen leader is known to be silent only when its poll times out, which can be after the election. */
  #findStart(vacancy: Vacancy, reading: TimedReading): void {
    const { former, noticedAtMs } = vacancy, { nodes, lastCut, lastHeardMs, timesOf } = reading;
    const startAt = (ms: number) => vacancy.sinceMs = Math.min(vacancy.sinceMs ?? Infinity, ms);
    if (isCutOff(former, reading) && lastCut!.atMs <= noticedAtMs) startAt(lastCut!.atMs);
    const heardAtMs = lastHeardMs(former.id), lastBeatMs = timesOf(former.id)?.lastBeatMs ?? -Infinity;
    if (nodes.find(({ id }) => id === former.id)?.state !== "silent" || heardAtMs > noticedAtMs) return;
    const isTimed = noticedAtMs - heardAtMs <= NOTICED_WITHIN_MS &&
      heardAtMs - lastBeatMs <= TRACE_LAG_MS_MAX;
    if (isTimed) startAt(lastBeatMs + HALF_BEAT_MS);
    else vacancy.isInDoubt ||= vacancy.sinceMs === null;
  }

  #countTerms({ leader, statuses }: TimedReading, nowMs: number): ObservedEvent | null {
    const term = Math.max(...statuses.map((status) => status.term));
    if (leader !== null) this.#terms = null;
    const isNew = term > (this.#terms?.newest ?? this.#vacancy?.former.term ?? 0);
    if (leader !== null || !isNew) return null;
    const { first, sinceMs } = this.#terms ?? { first: term, sinceMs: nowMs };
    this.#terms = { first, newest: term, sinceMs };
    // The newest term can still be won.
    if (term - first < STORM_COUNT_MIN) return null;
    return { kind: "failedTerms", words: [first, term - 1, nowMs - sinceMs].map(String) };
  }
}

function isCutOff({ id }: Leadership, { nodes, lastCut }: TimedReading): boolean {
  const own = nodes.find((node) => node.id === id)?.name as MemberId | undefined;
  if (own === undefined || lastCut === null) return false;
  return !reachesQuorum(factsOfNodes({ nodes, cuts: lastCut.cuts }, () => true), own);
}
