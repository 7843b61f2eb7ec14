// Times how long a real cluster had no leader. It reads every poll as it arrives, since events can wait for seconds.
// A silent member may be silent only to this page, so where the start or the end is in doubt, it gives no time.

import type { MemberId } from "#core/base/ids.ts";
import { STORM_COUNT_MIN } from "#core/cluster/account/storms.ts";
import { factsOfNodes, type Leadership } from "../connection/attached_nodes.ts";
import type { HexId, Status } from "../connection/responses.ts";
import type { ObservedEvent, Reading } from "./observed_events.ts";
import { reachesQuorum } from "#core/cluster/facts/cluster_facts.ts";

export interface TimedReading extends Reading {
  /** Of the members that respond. */
  readonly statuses: readonly Pick<Status, "term">[];
  /** The members report this often. */
  readonly lagMs: number;
  lastHeardMs(id: HexId): number;
}

/** If the others follow a silent leader for longer than this, it was still running. */
const NOTICED_WITHIN_MS = 5_000;
/** After a longer time without any response, an election may be old news. */
const BLIND_MS_MAX = 2_000;

/** The time between two leaders, as far as the page has seen it. */
interface Vacancy {
  readonly former: Leadership;
  /** The first reading without that leader. */
  readonly noticedAtMs: number;
  /** The earliest of the fault and the step-down. */
  sinceMs: number | null;
  isInDoubt: boolean;
  next: { readonly term: number; readonly atMs: number } | null;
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
    if (former !== null) this.#cutOffAtMs = isCutOff(former, reading) ? this.#cutOffAtMs ?? nowMs : null;
    if (former !== null && leader?.term !== former.term) {
      this.#vacancy = {
        former,
        noticedAtMs: nowMs,
        sinceMs: this.#cutOffAtMs,
        isInDoubt: wasBlind,
        next: null,
      };
      this.#cutOffAtMs = null;
    }
    const vacancy = this.#vacancy;
    if (vacancy !== null) this.#findStart(vacancy, reading);
    if (vacancy !== null && leader !== null && vacancy.next === null) {
      vacancy.next = { term: leader.term, atMs: nowMs - reading.lagMs };
      vacancy.isInDoubt ||= wasBlind;
    }
    this.#leader = leader;
    return this.#countTerms(reading, nowMs);
  }

  /** The time without a leader that ended with this term's election. */
  durationMs(term: number): number | undefined {
    const { sinceMs = null, next, isInDoubt } = this.#vacancy ?? {};
    return sinceMs === null || isInDoubt || next?.term !== term
      ? undefined
      : Math.max(0, next.atMs - sinceMs);
  }

  /** A frozen leader is known to be silent only when its poll times out, which can be after the election. */
  #findStart(vacancy: Vacancy, { nodes, leader, lastHeardMs }: TimedReading): void {
    const { former, noticedAtMs } = vacancy;
    const heardAtMs = lastHeardMs(former.id);
    const state = nodes.find(({ id }) => id === former.id)?.state;
    if (state === "silent" && heardAtMs <= noticedAtMs) {
      if (noticedAtMs - heardAtMs > NOTICED_WITHIN_MS) vacancy.isInDoubt ||= vacancy.sinceMs === null;
      else vacancy.sinceMs = Math.min(vacancy.sinceMs ?? Infinity, heardAtMs);
    } else if (leader === null && vacancy.next === null && heardAtMs >= noticedAtMs) {
      vacancy.sinceMs ??= noticedAtMs;
    }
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

function isCutOff({ id }: Leadership, reading: Reading): boolean {
  const own = reading.nodes.find((node) => node.id === id)?.name as MemberId | undefined;
  return own !== undefined && !reachesQuorum(factsOfNodes(reading, () => true), own);
}
