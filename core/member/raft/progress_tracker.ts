// The configuration in force, the progress of each member, and the votes of the present campaign. Members are
// visited in id order, so that two runs take the same steps. etcd's tracker.ProgressTracker.

import { assert } from "../../base/assert.ts";
import type { LogIndex, MemberId } from "../../base/ids.ts";
import { EMPTY_CONFIG, isJoint, membersOf } from "./membership.ts";
import { Progress, type ProgressCapture } from "./progress.ts";
import { quorumIndex, quorumVotes, type VoteResult } from "./quorum.ts";
import { CORRECT_RULES, type RaftRules } from "./rules.ts";
import type { ConfState } from "./types.ts";

export interface ProgressTrackerCapture {
  readonly config: ConfState;
  readonly progress: ReadonlyMap<MemberId, ProgressCapture>;
  readonly votes: ReadonlyMap<MemberId, boolean>;
}

export class ProgressTracker {
  config: ConfState = EMPTY_CONFIG;
  /** One for each voter of both halves and each learner, in id order. */
  progress = new Map<MemberId, Progress>();
  /** By member, so that a vote that arrives twice counts once. */
  votes = new Map<MemberId, boolean>();
  readonly #inflightMax: number;
  readonly #rules: RaftRules;

  constructor(inflightMax: number, rules: RaftRules = CORRECT_RULES) {
    this.#inflightMax = inflightMax;
    this.#rules = rules;
  }

  /**
   * Makes `config` the current configuration.
   * @param dropped members that get a new progress although they are in `config`.
   * @param lastIndex the index at which probing of new members starts.
   */
  switchTo(config: ConfState, dropped: ReadonlySet<MemberId>, lastIndex: LogIndex): void {
    const progress = new Map<MemberId, Progress>();
    for (const id of membersOf(config)) {
      const known = dropped.has(id) ? undefined : this.progress.get(id);
      progress.set(id, known ?? this.#newProgress(lastIndex));
    }
    this.config = config;
    this.progress = progress;
  }

  #newProgress(lastIndex: LogIndex): Progress {
    const progress = new Progress(Math.max(lastIndex, 1), this.#inflightMax);
    // A new member counts as active. Otherwise the quorum check could end this leadership before the member
    // has had time to answer.
    progress.recentActive = true;
    return progress;
  }

  /** Resets the progress of all members for a new term. */
  resetProgress(lastIndex: LogIndex): void {
    for (const id of this.progress.keys()) {
      this.progress.set(id, new Progress(lastIndex + 1, this.#inflightMax));
    }
  }

  isVoter(id: MemberId): boolean {
    return this.config.voters.includes(id) || this.config.votersOutgoing.includes(id);
  }

  isLearner(id: MemberId): boolean {
    return this.config.learners.includes(id);
  }

  /** Voters of both halves, sorted. */
  voters(): readonly MemberId[] {
    if (!isJoint(this.config)) return this.config.voters;
    return [...new Set([...this.config.voters, ...this.config.votersOutgoing])].sort();
  }

  /** The highest index that a quorum holds durably. */
  quorumMatch(): LogIndex {
    return quorumIndex(this.config, this.#matchOf, this.#rules.quorumOf);
  }

  readonly #matchOf = (id: MemberId): LogIndex | undefined => this.progress.get(id)?.match;

  /** True when messages of a quorum arrived since the last check. */
  isQuorumActive(): boolean {
    const active = new Map<MemberId, boolean>();
    for (const [id, progress] of this.progress) active.set(id, progress.recentActive);
    return quorumVotes(this.config, active, this.#rules.quorumOf) === "won";
  }

  /** Only the first answer of a voter counts. */
  recordVote(id: MemberId, granted: boolean): void {
    this.#rules.recordVote(this.votes, id, granted, this.config.voters);
  }

  /** In a joint configuration, `needed` is the votes so far and the fewest that are still missing. */
  tally(): { readonly granted: number; readonly needed: number; readonly result: VoteResult } {
    const grantedOf = (ids: readonly MemberId[]) => ids.filter((id) => this.votes.get(id) === true).length;
    const missingOf = (ids: readonly MemberId[]) => this.#rules.quorumOf(ids.length) - grantedOf(ids);
    const { voters, votersOutgoing } = this.config;
    const granted = grantedOf(this.voters());
    const needed = isJoint(this.config)
      ? granted + Math.max(0, missingOf(voters), missingOf(votersOutgoing))
      : this.#rules.quorumOf(voters.length);
    return { granted, needed, result: quorumVotes(this.config, this.votes, this.#rules.quorumOf) };
  }

  capture(): ProgressTrackerCapture {
    return {
      config: this.config,
      progress: new Map([...this.progress].map(([id, progress]) => [id, progress.capture()])),
      votes: new Map(this.votes),
    };
  }

  static restore(
    inflightMax: number,
    capture: ProgressTrackerCapture,
    rules: RaftRules = CORRECT_RULES,
  ): ProgressTracker {
    const tracker = new ProgressTracker(inflightMax, rules);
    tracker.config = capture.config;
    tracker.votes = new Map(capture.votes);
    for (const id of membersOf(capture.config)) {
      const progress = capture.progress.get(id);
      assert(progress !== undefined, () => `no progress of member ${id} in the keyframe`);
      tracker.progress.set(id, Progress.restore(progress));
    }
    return tracker;
  }
}
