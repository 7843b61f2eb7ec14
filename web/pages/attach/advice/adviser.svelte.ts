// Keeps the advice for an attached cluster up to date, and fetches the members' hashes during a CORRUPT
// alarm.

import { pause } from "../connection/pause.ts";
import { appliedHistory } from "./availability.ts";
import { nextRounds } from "./catching_up.ts";
import { findDamagedMembers, type Findings, NO_FINDINGS } from "./corruption.ts";
import { type AskMember, fetchHashes, hashCacheKey } from "./data_hashes.ts";
import { collectAdvice } from "./duties.ts";
import type { Situation } from "./situation.ts";
import type { Advice } from "./steps.ts";

const REFRESH_INTERVAL_MS = 500;
/** Hashing is expensive, so the wait after a round is this many times as long as the round took. */
const REST_FACTOR = 10;

export class Adviser {
  readonly #situation: () => Situation;
  readonly #isExplained: (advice: Advice) => boolean;
  findings: Findings = $state.raw(NO_FINDINGS);
  readonly situation: Situation = $derived.by(() => this.#situation());
  readonly duties: readonly Advice[] = $derived(
    collectAdvice(this.situation, this.findings).filter((advice) => !this.#isExplained(advice)),
  );

  /** @param isExplained true for advice that is not needed, because the cause is known. */
  constructor(situation: () => Situation, isExplained: (advice: Advice) => boolean) {
    this.#isExplained = isExplained;
    this.#situation = situation;
  }

  async follow(ask: AskMember, signal: AbortSignal): Promise<void> {
    this.findings = { ...NO_FINDINGS, applied: new Map() };
    for (let lastMs = performance.now(); !signal.aborted;) {
      const beganMs = performance.now();
      // A hidden tab's timers are late, and its readings may be old: that time does not count.
      const sinceMs = Math.min(beganMs - lastMs, 2 * REFRESH_INTERVAL_MS);
      const applied = appliedHistory(this.situation, this.findings.applied, sinceMs);
      const rounds = nextRounds(this.situation, this.findings.rounds, sinceMs);
      lastMs = beganMs;
      const basis = hashCacheKey(this.situation);
      const isAsked = basis !== null && basis !== this.findings.hashes?.basis;
      const hashes = isAsked
        ? await fetchHashes(this.situation, ask)
        : basis === null
        ? null
        : this.findings.hashes;
      if (signal.aborted) return;
      this.findings = {
        hashes,
        applied,
        rounds,
        damaged: findDamagedMembers(this.situation, { ...this.findings, hashes }),
      };
      await pause(Math.max(REFRESH_INTERVAL_MS, REST_FACTOR * (performance.now() - beganMs)), signal);
    }
  }
}
