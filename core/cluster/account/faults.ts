// The headings for faults and repairs, and the line that says why one causes no election.

import type { MemberId } from "../../base/ids.ts";
import { isCut } from "../links.ts";
import type { OperatorEvent } from "../operator_event.ts";
import type { KnownCluster } from "./known_cluster.ts";
import type { Ledger, LineRef } from "./ledger.ts";
import type { Heading, Outcome } from "./lines.ts";

/** One press can cut several links or crash a whole site. Its parts are at most this far apart. */
export const SAME_ACTION_MS = 4;

/** What a page that polls a real cluster can notice. */
const OBSERVATIONS = ["silent", "back", "added", "started", "promoted", "removed", "noLeader"];

interface Action {
  readonly verb: string;
  readonly atMs: number;
  readonly events: OperatorEvent[];
  readonly leader: MemberId | null;
  readonly verdict: LineRef;
}

export class Faults {
  readonly #ledger: Ledger;
  readonly #cluster: KnownCluster;
  #action: Action | null = null;

  constructor(ledger: Ledger, cluster: KnownCluster) {
    this.#ledger = ledger;
    this.#cluster = cluster;
  }

  /** Adds the heading of an action, and applies the action to the known cluster. */
  take(event: OperatorEvent): void {
    const { facts, names } = event;
    if (facts ? event.verb === "pin" || facts.kind === "transfer" : !OBSERVATIONS.includes(event.verb)) {
      return;
    }
    const verb = event.verb.replace(" one way", "");
    if (
      this.#action?.verb !== verb || !/^(cut|mend|crash|restart|pause|resume|elect|link|.*Timers)$/.test(verb)
    ) {
      this.end();
      const verdict = this.#ledger.newLine(this.#ledger.begin({ kind: "other", verb: event.verb, names }));
      this.#action = { verb, atMs: this.#ledger.nowMs, events: [], leader: this.#cluster.leader, verdict };
    }
    const action = this.#action;
    action.events.push(event);
    if (facts) this.#cluster.act(facts);
    this.#ledger.retitle(this.#headingOf(action));
    this.#ledger.withdraw(action.verdict);
    const verdict = ["cut", "partition", "crash", "pause"].includes(verb) ? this.#verdict() : null;
    if (verdict !== null) this.#ledger.update(action.verdict, verdict);
  }

  /** Call this before each event. */
  advance(): void {
    if (this.#action !== null && this.#ledger.nowMs > this.#action.atMs + SAME_ACTION_MS) this.end();
  }

  /** No further part belongs to the latest action. */
  end(): void {
    if (this.#action !== null) this.#ledger.close(this.#action.verdict);
    this.#action = null;
  }

  #headingOf({ verb, events, leader }: Action): Heading {
    const first: Heading = { kind: "other", verb: events[0]!.verb, names: events[0]!.names };
    switch (verb) {
      case "crash":
      case "restart":
      case "pause":
      case "elect":
      case "resume": {
        const members = events.flatMap(({ facts }) => facts && "member" in facts ? [facts.member] : []);
        return { kind: verb, members, leader };
      }
      case "heal":
        return { kind: "heal" };
      case "mend":
        if (this.#cluster.links.cuts.length === 0) return { kind: "heal" };
        return events.length > 1 ? { kind: verb, linkCount: events.length } : first;
      case "cut":
      case "partition": {
        const sides = this.#sides();
        const alone = sides.filter(({ length }) => length === 1);
        if (sides.length === 2 && alone.length === 1) return { kind: "isolate", members: alone[0]!, leader };
        if (sides.length > 1) return { kind: "partition", sides };
        return events.length > 1 ? { kind: "cut", linkCount: events.length } : first;
      }
      default:
        return first;
    }
  }

  /** The groups between which no message passes in either direction. */
  #sides(): readonly (readonly MemberId[])[] {
    const { members, links: { cuts }, isComplete, config } = this.#cluster;
    const listed = config && [...config.voters, ...config.votersOutgoing, ...config.learners];
    let sides: MemberId[][] = [];
    for (const [id, { state }] of isComplete ? members : []) {
      if (state === "down" && listed?.includes(id) === false) continue;
      const linked = sides.filter((side) =>
        side.some((one) => !isCut(cuts, id, one) || !isCut(cuts, one, id))
      );
      sides = [...sides.filter((side) => !linked.includes(side)), [...linked.flat(), id]];
    }
    return sides;
  }

  /** Null if an election can follow, which then explains itself. */
  #verdict(): Outcome | null {
    const cluster = this.#cluster;
    const { config, leader, plan } = cluster;
    const isPlain = cluster.isComplete && !cluster.isForced && !plan.broken && !plan.learner && !plan.literal;
    if (config === null || !isPlain) return null;
    const [best] = config.voters.map((member) => ({ member, tally: cluster.contactsOf(member, config) }))
      .map((one) => ({ ...one, isUp: cluster.obstacle(one.member, one.member) === null }))
      .sort((a, b) => Number(b.isUp) - Number(a.isUp) || b.tally.count - a.tally.count);
    if (best?.tally.needed == null) return null;
    if (best.tally.count < best.tally.needed) {
      return { kind: "noQuorum", member: best.isUp ? best.member : null, tally: best.tally };
    }
    if (leader === null) return null;
    const tally = cluster.contactsOf(leader, config);
    const { term } = cluster.members.get(leader)!;
    const reached = config.voters.filter((voter) => cluster.obstacle(leader, voter) === null);
    if (reached.some((voter) => cluster.members.get(voter)!.term > term)) return null;
    if (tally.count >= best.tally.needed) return { kind: "stillLeads", member: leader, tally };
    const reachesAll = config.voters.every((voter) => cluster.obstacle(leader, voter) !== "cut");
    return plan.rules !== "etcd" && reachesAll ? { kind: "heldOff", member: leader, tally } : null;
  }
}
