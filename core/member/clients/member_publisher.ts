// Proposals that a member makes by itself: its name and client URLs, the alarm of a full database, and, on
// the leader, the cluster version. A proposal may be lost, so each is repeated after an election timeout
// until its entry is applied.

import { describeState, type LiveOf, plain, type SavedOf } from "../../base/state.ts";
import type { LogRequest } from "../wire/request_codec.ts";
import { predates } from "../behaviour.ts";
import type { MemberOptions } from "../options.ts";
import { DEFAULT_RELEASE, RELEASES } from "../release.ts";
import type { Consensus } from "../replication/consensus.ts";

const STATE = describeState({
  /** The member list has this member's name and client URLs. */
  published: plain(false),
  publishAgainAtTick: plain(0),
  alarmAgainAtTick: plain(0),
  versionAgainAtTick: plain(0),
});
export type MemberPublisherState = SavedOf<typeof STATE>;

export class MemberPublisher {
  readonly #options: MemberOptions;
  readonly #consensus: Consensus;
  readonly #propose: (request: LogRequest) => void;
  readonly #state: LiveOf<typeof STATE>;

  constructor(
    options: MemberOptions,
    consensus: Consensus,
    propose: (request: LogRequest) => void,
    from?: MemberPublisherState,
  ) {
    this.#options = options;
    this.#consensus = consensus;
    this.#propose = propose;
    this.#state = STATE.load(from);
  }

  capture(): MemberPublisherState {
    return STATE.save(this.#state);
  }

  /** Publishes this member's name and client URLs until the member list has them. (etcd's publish) */
  publish(): void {
    const { raft, machine, ticks } = this.#consensus;
    if (this.#state.published || raft.leader === null) return;
    const { id, name, clientUrls, release = DEFAULT_RELEASE } = this.#options;
    // The entry's encoding depends on the cluster version. Only release 3.4 knows the encoding before that is
    // set.
    if (release !== DEFAULT_RELEASE && machine.clusterVersion === null) return;
    // No leader has term 1: each founding member writes those entries by itself.
    if (raft.termAt(machine.applied) === 1 && !predates(this.#options, "publishesAfterEntry")) return;
    const listed = machine.members.get(id);
    if (!listed) return;
    this.#state.published = listed.name === name && listed.clientUrls.join() === clientUrls.join();
    if (this.#state.published || ticks < this.#state.publishAgainAtTick) return;
    this.#state.publishAgainAtTick = ticks + this.#options.timing.electionTicks;
    this.#propose({ kind: "publish", member: id, name, clientUrls });
  }

  /**
   * Raises the alarm of a full database. Once it is applied, every member refuses writes. (etcd's
   * quotaAlarmer)
   */
  raiseNoSpaceAlarm(): void {
    const { machine, ticks } = this.#consensus;
    if (machine.alarms.has("noSpace") || ticks < this.#state.alarmAgainAtTick) return;
    this.#state.alarmAgainAtTick = ticks + this.#options.timing.electionTicks;
    this.#propose({ kind: "alarm", action: "activate", member: this.#options.id, alarm: "noSpace" });
  }

  /** Only a leader may call this. */
  publishClusterVersion(): void {
    const { machine, ticks } = this.#consensus;
    if (machine.clusterVersion !== null || ticks < this.#state.versionAgainAtTick) return;
    const { release = DEFAULT_RELEASE } = this.#options;
    // Only the host knows the other members' releases, so it chooses the version unless ours is the oldest
    // release.
    if (release !== DEFAULT_RELEASE && machine.members.list().length > 1) return;
    this.#state.versionAgainAtTick = ticks + this.#options.timing.electionTicks;
    this.#propose({ kind: "clusterVersion", version: RELEASES[release].clusterVersion });
  }
}
