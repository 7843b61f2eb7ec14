// "What happened": a lasting account of a run, as a pure function of its events. It never looks at the present
// state of a cluster, so a finished line stays as it is when the run goes on.

import type { MemberId } from "../../base/ids.ts";
import { CANCELLED, type TraceEvent } from "../../member/trace.ts";
import type { ClusterEvent } from "../events.ts";
import { FOLLOW_UP, isLoad, type OperatorEvent } from "../actions/operator_event.ts";
import type { ClusterPlan } from "../plan.ts";
import { ClientLines } from "./client_lines.ts";
import { Elections } from "./elections.ts";
import { Faults } from "./faults.ts";
import { KnownCluster } from "./known_cluster.ts";
import { Ledger } from "./ledger.ts";
import type { ElectionLine, Line, Section } from "./lines.ts";
import { LogChanges, membershipChange } from "./log_changes.ts";
import { Requests } from "./requests.ts";
import type { StormChange } from "./storms.ts";
import type { Origin } from "./folded_cluster.ts";

export interface Account {
  readonly sections: readonly Section[];
  /** The line that was added or finished last. */
  readonly newest: Line | null;
  /** Each member's latest campaign for real votes. */
  readonly campaigns: readonly ElectionLine[];
  /** Each change of the storm that the cluster is in, oldest first. `stormAt` reads them. */
  readonly storms: readonly StormChange[];
  /** Includes added and removed members that are missing from the frame. */
  readonly names: ReadonlyMap<MemberId, string>;
  /** Old lines that were dropped to stay within the limits. */
  readonly droppedCount: number;
}

/** Folds events into an account, one at a time and with causes before their effects. */
export class AccountBuilder {
  readonly #ledger = new Ledger();
  readonly #clients = new ClientLines(this.#ledger);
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
    const campaigns = [...this.#elections.campaigns.values()];
    const storms = this.#elections.storms.changes;
    return { sections, newest, droppedCount, campaigns, storms, names: this.#cluster.names };
  }

  /** No event is missing before this time. A storm ends when a leader lasts, which no event reports. */
  passTo(ms: number): void {
    this.#elections.storms.passTo(ms);
  }

  take(one: ClusterEvent): void {
    const { atMs, member, event, cause, isScripted, unnumbered = [] } = one;
    if (event.kind === "operator" && event.verb.endsWith("Clock")) return;
    this.passTo(atMs);
    this.#ledger.nowMs = atMs;
    this.#ledger.pressId = undefined;
    this.#ledger.isScripted = isScripted ?? false;
    if (this.#ledger.current === 0) this.#start(one);
    this.#faults.advance();
    this.#requests.advance();
    this.#clients.advance();
    for (const earlier of unnumbered) {
      this.#requests.take(earlier.member, earlier.event);
      this.#logs.take(earlier.member, earlier.event, earlier.atMs);
    }
    this.#elections.takeNotes(one);
    if (cause) this.#takeAction(cause);
    if (event.kind !== "operator") this.#takeTrace(member!, event);
    else if (!event.isAnnounced) this.#takeAction(event);
  }

  #start(first: ClusterEvent): void {
    const from = this.#cluster.begin(first);
    this.#ledger.begin({ kind: "start", from });
    if (from === "nothing") this.#elections.lines.open();
  }

  #takeAction(event: OperatorEvent): void {
    const { facts: action, sent, refusal, press } = event;
    this.#ledger.pressId = press?.id;
    if (isLoad(event)) return this.#requests.loads.announce(press?.id);
    if (event.clients) return this.#clients.take(event.clients);
    if (sent) return this.#requests.send(sent);
    if (action?.kind === "cancel") {
      const { member, requestId } = action;
      return this.#requests.take(member, { kind: "responded", requestId, outcome: CANCELLED });
    }
    if (event.verb === "failedTerms") {
      const [firstTerm = 0, lastTerm = 0, ms = 0] = event.names.map(Number);
      return this.#elections.storms.observe({ firstTerm, lastTerm, ms });
    }
    if (this.#faults.take(event)) this.#elections.startAfresh();
    if (action?.kind === "crash") this.#stop(action.member);
    if (action) this.#elections.leadership.review();
    if (action) this.#elections.timers.act(action);
    if (action?.kind === "wipe") this.#requests.wipe(action.member);
    if (action?.kind === "force" || action?.kind === "restoreSnapshot") {
      this.#requests.committed.force(action.member);
    }
    if (action?.kind === "join") this.#logs.join(action.info.id);
    const started = action?.kind === "join"
      ? action.info.id
      : action?.kind === "restart"
      ? action.member
      : null;
    // The simulator starts a newcomer again once it is on its side of a partition. Only that start counts.
    const isFinal = action?.kind !== "join" || press?.id !== FOLLOW_UP.id;
    if (started && refusal && isFinal) {
      this.#ledger.add({ kind: "notStarted", member: started, why: refusal });
    } else if (started) this.#cluster.expectStart(started);
    if (action) this.#requests.refresh();
  }

  #takeTrace(member: MemberId, event: TraceEvent): void {
    const { config } = this.#cluster;
    this.#elections.take(member, event);
    this.#logs.take(member, event);
    this.#requests.take(member, event);
    this.#cluster.take(member, event);
    if (["role", "stopped", "recovered"].includes(event.kind)) this.#elections.leadership.review();
    if (event.kind === "stopped") {
      this.#ledger.add({ kind: "stopped", member, why: event.why });
      this.#stop(member);
    } else if (event.kind === "recovered") this.#recover(member, event);
    else if (event.kind === "config" && config !== null && config !== this.#cluster.config) {
      const change = membershipChange(config, event.config);
      if (`${change.before}` !== `${change.after}`) this.#requests.tellChange(change);
    }
    if (["stopped", "recovered"].includes(event.kind) || (event.kind === "role" && event.role === "leader")) {
      this.#requests.refresh();
    }
  }

  #recover(
    member: MemberId,
    { term, snapshotIndex, entryCount, tornBytes }: Extract<TraceEvent, { kind: "recovered" }>,
  ): void {
    const lastIndex = snapshotIndex + entryCount, { heading } = this.#ledger.sections.at(-1)!;
    if (lastIndex === 0) return;
    if (heading.kind === "start" && heading.from !== "midway") {
      this.#ledger.retitle({ kind: "start", from: "disks" });
    } else {
      this.#ledger.add({
        kind: "recovered",
        member,
        term,
        lastIndex,
        ...(tornBytes > 0 && { tornBytes }),
      });
    }
  }

  #stop(member: MemberId): void {
    this.#elections.stop(member);
    this.#requests.stop(member);
    this.#logs.stop(member);
  }
}
