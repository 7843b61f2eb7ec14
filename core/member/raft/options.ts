// The options of a Raft node: the fields of etcd's Config that Flotilla varies.

import type { MemberId } from "../../base/ids.ts";
import type { Prng } from "../../base/prng.ts";
import type { RaftEvent } from "./ready.ts";
import type { RaftRules } from "./rules.ts";
import type { Step } from "./step_trace.ts";

export interface RaftOptions {
  readonly id: MemberId;
  /**
   * A follower without a message of the leader for `electionTicks` to 2 x `electionTicks` - 1 ticks
   * campaigns. Must be greater than heartbeatTicks.
   */
  readonly electionTicks: number;
  /** Another longest timeout, for experiments. They may also have a heartbeat that is too slow. */
  readonly electionTicksMax?: number | undefined;
  readonly heartbeatTicks: number;
  /** Request pre-votes before entering a new term. (Thesis §9.6) */
  readonly preVote: boolean;
  /**
   * A leader without an active quorum for an election timeout steps down, and followers of a live leader
   * refuse votes. (Thesis §6.2, §4.2.3)
   */
  readonly checkQuorum: boolean;
  /**
   * A new leader writes an empty entry at once, and with it commits the entries of earlier terms. Default:
   * yes. Without it, those wait for the next proposal. (§5.4.2, §8)
   */
  readonly emptyFirstEntry?: boolean;
  readonly readOnly: "safe" | "leaseBased";
  /** Largest total of entry bytes in one append. One entry is always sent, whatever its size. */
  readonly messageBytesMax: number;
  /** Appends in flight to one replicating peer. */
  readonly inflightMessagesMax: number;
  /** Bytes of uncommitted proposals after which a leader refuses more. Infinity: no limit. */
  readonly uncommittedBytesMax: number;
  /** Bytes of committed entries handed over in one Ready. */
  readonly committedBytesMax: number;
  /** Do not check a conf change against the current configuration when it is proposed. For tests. */
  readonly disableConfChangeValidation: boolean;
  /** Whether a leader steps down when it has applied its own removal. */
  readonly stepDownOnRemoval: boolean;
  /**
   * Whether a probe that is not answered yet is repeated without its entries. True in every new member. etcd
   * repeats the entries, and so do replays of runs that predate `toleratesSlowLinks` (behaviour.ts).
   */
  readonly repeatsProbesEmpty?: boolean;
  /** Draws the election timeouts. */
  readonly prng: Prng;
  readonly onEvent: (event: RaftEvent) => void;
  /** Called with each step, to compare the member with a specification. */
  readonly onStep?: (step: Step) => void;
  /** Defaults to the correct rules. Broken variants demonstrate why each rule is needed. */
  readonly rules?: RaftRules;
}
