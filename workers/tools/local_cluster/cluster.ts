// What the commands need of a cluster, whichever way it was started. Its status, `wait` and the description of a
// partition are written once, on top of this.

import type { LocalCommand, LocalStatus } from "#core/cluster/local_status.ts";
import type { Probed } from "./client/probes.ts";
import type { WaitOptions } from "./client/waiting.ts";

export interface CallOptions extends WaitOptions {
  readonly login?: { readonly name: string; readonly password: string } | undefined;
}

export type Lagging = NonNullable<LocalStatus["catchingUp"]>;

export interface Cluster {
  /** As of the last `refresh` or `act`. */
  readonly status: LocalStatus;
  /** The members that answer plain HTTP on loopback. */
  readonly probed: readonly Probed[];
  /** The members that commands have meant by the word "leader", oldest first. */
  readonly formerLeaders: Set<string>;
  /** Asks the members for the leader and the member list. */
  refresh(): Promise<void>;
  /** Those of these members that have not caught up. */
  findLagging(names: readonly string[]): Promise<Lagging>;
  /**
   * @param commands identify members by name.
   * @throws ClusterError
   */
  act(commands: readonly LocalCommand[], options?: CallOptions): Promise<void>;
}
