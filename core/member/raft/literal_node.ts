// Raft with the paper's rule for membership changes: a configuration counts as soon as it is in the log (§6).
// Only simulated clusters with the `literal` rules run it. A real member waits until the change is applied.

import type { LogIndex } from "../../base/ids.ts";
import { confChangeOf } from "./conf_change_codec.ts";
import { changeConfig, equalConfigs } from "./membership.ts";
import type { Message } from "./message.ts";
import type { RaftOptions } from "./options.ts";
import type { RaftAlgorithm } from "./raft.ts";
import type { RaftHost } from "./raft_core.ts";
import { type ProposeOutcome, RaftNode, type Recovered } from "./raft_node.ts";
import type { ConfChange } from "./types.ts";

export const LITERAL_NODE: RaftAlgorithm = {
  start: (options, recovered, host) => new LiteralNode(options, recovered, host),
  restore: (options, capture, host) => LiteralNode.restore(options, capture, host),
  refusalOf: () => null,
};

/** Follows the log after every call that can append, overwrite or apply a change. */
class LiteralNode extends RaftNode {
  constructor(options: RaftOptions, recovered: Recovered, host: RaftHost) {
    super(options, recovered, host);
    this.#followLog();
  }

  override step(message: Message): void {
    super.step(message);
    this.#followLog();
  }

  override proposeConfChange(change: ConfChange, v1: boolean): ProposeOutcome {
    const outcome = super.proposeConfChange(change, v1);
    if (outcome.kind === "accepted") this.#followLog();
    return outcome;
  }

  override applied(index: LogIndex): void {
    super.applied(index);
    this.#followLog();
  }

  /** The change has been in force since it was appended. */
  protected override onChangeApplied(): void {}

  /** Switches to the latest configuration in the log. This also reverts an overwritten change. */
  #followLog(): void {
    const { core, config: appliedConfig } = this;
    const { log } = core;
    if (log.hasPendingSnapshot()) return;
    const unapplied = log.applied < log.lastIndex ? log.slice(log.applied + 1, log.lastIndex) : [];
    let config = appliedConfig;
    for (const entry of unapplied) {
      const change = confChangeOf(core.host.codec, entry);
      const result = change && changeConfig(config, change);
      if (result?.kind === "changed") config = result.config;
    }
    if (!equalConfigs(config, core.config)) this.switchTo(config, new Set());
    // A leader without a vote leads until the configuration is committed. (§6)
    const hasNoVote = [config, appliedConfig].every(({ learners }) => learners.includes(core.id));
    if (hasNoVote && core.role !== "follower") core.becomeFollower(core.term, null);
  }
}
