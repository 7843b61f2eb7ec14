// "What happened": a lasting account of a run, as a pure function of its events. It never looks at the present
// state of a cluster, so a finished line stays as it is when the run goes on.

import type { MemberId } from "../../base/ids.ts";
import { CANCELLED, type TraceEvent } from "../../member/trace.ts";
import type { ClusterEvent } from "../events.ts";
import type { OperatorEvent } from "../operator_event.ts";
import type { ClusterPlan } from "../plan.ts";
import { Elections } from "./elections.ts";
import { Faults } from "./faults.ts";
import { KnownCluster, type Origin } from "./known_cluster.ts";
import { Ledger } from "./ledger.ts";
import type { Line, Section } from "./lines.ts";
import { LogChanges, membershipChange } from "./log_changes.ts";
import { Requests } from "./requests.ts";

export interface Account {
  readonly sections: readonly Section[];
  /** The line that was added or finished last. */
  readonly newest: Line | null;
  /** Old lines that were dropped to stay within the limits. */
  readonly droppedCount: number;
}

/** Folds events into an account, one at a time and in the order of their times. */
export class AccountBuilder {
  readonly #ledger = new Ledger();
  readonly #cluster: KnownCluster;
  readonly #faults: Faults;
  readonly #elections: Elections;
  readonly #requests: Requests;
  readonly #logs: LogChanges;

  constructor(plan: ClusterPlan, origin: Origin | null = null) {
    this.#cluster = new KnownCluster(plan, origin);
    this.#faults = new Faults(this.#ledger, this.#cluster);
    this.#elections = new Elections(this.#ledger, this.#cluster);
    this.#requests = new Requests(this.#ledger, this.#cluster);
    this.#logs = new LogChanges(this.#ledger, this.#cluster);
  }

  get account(): Account {
    const { sections, newest, droppedCount } = this.#ledger;
    return { sections, newest, droppedCount };
  }

  take({ number, atMs, member, event, unnumbered = [] }: ClusterEvent): void {
    if (event.kind === "operator" && event.verb.endsWith("Clock")) return;
    this.#ledger.nowMs = atMs;
    if (this.#ledger.current === 0) this.#start(event, number);
    this.#faults.advance();
    for (const earlier of unnumbered) this.#requests.take(earlier.member, earlier.event);
    if (event.kind === "operator") this.#takeAction(event);
    else this.#takeTrace(member!, event);
  }

  #start(first: ClusterEvent["event"], number: number): void {
    const hasOrigin = this.#cluster.members.size > 0;
    // A member's first event reports the configuration on its disk.
    const isPartial = hasOrigin || (first.kind !== "config" && (number > 1 || first.kind === "operator"));
    this.#cluster.isComplete = hasOrigin || !isPartial;
    this.#ledger.begin({ kind: "start", isPartial });
  }

  #takeAction(event: OperatorEvent): void {
    const action = event.facts;
    if (action?.kind === "cancel") {
      return this.#requests.take(action.member, {
        kind: "responded",
        requestId: action.requestId,
        outcome: CANCELLED,
      });
    }
    this.#faults.take(event);
    if (action?.kind === "crash") this.#stop(action.member);
    if (action?.kind === "wipe") this.#requests.wipe(action.member);
    if (action?.kind === "join") this.#logs.join(action.info.id);
    if (action) this.#requests.refresh();
  }

  #takeTrace(member: MemberId, event: TraceEvent): void {
    const { config } = this.#cluster;
    if (event.kind === "requested" && event.facts) this.#faults.end();
    this.#elections.take(member, event);
    this.#requests.take(member, event);
    this.#logs.take(member, event);
    this.#cluster.take(member, event);
    if (event.kind === "stopped") {
      this.#ledger.add({ kind: "stopped", member, why: event.why });
      this.#stop(member);
    } else if (event.kind === "recovered") {
      const lastIndex = event.snapshotIndex + event.entryCount;
      if (lastIndex > 0) this.#ledger.add({ kind: "recovered", member, term: event.term, lastIndex });
      this.#requests.refresh();
    } else if (event.kind === "config" && config !== null && config !== this.#cluster.config) {
      const change = membershipChange(config, event.config);
      const isNews = `${change.before}` !== `${change.after}` && !this.#requests.awaitsMembershipChange;
      if (isNews) this.#ledger.add(change);
    }
  }

  #stop(member: MemberId): void {
    this.#elections.stop(member);
    this.#requests.stop(member);
    this.#logs.stop(member);
  }
}
