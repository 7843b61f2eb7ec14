// The headings for faults and repairs, and the line that says what one means for the leader.

import type { MemberId } from "../../base/ids.ts";
import { sidesAmong } from "../network/links.ts";
import { FOLLOW_UP, type OperatorEvent } from "../actions/operator_event.ts";
import { namesAndAmounts } from "../sentences/action_amounts.ts";
import type { KnownCluster } from "./known_cluster.ts";
import type { Ledger, LineRef } from "./ledger.ts";
import type { Heading, Outcome } from "./lines.ts";
import { canCommit, contactsOf, hasVote, memberIn, reachesQuorum } from "../facts/cluster_facts.ts";
import { campaignersIn, hasSteadyHeartbeats, keepsLeading } from "../facts/outlook.ts";

/** What a page that polls a real cluster can notice. */
const OBSERVATIONS = [
  ...["silent", "back", "added", "addedLearner", "started", "promoted", "removed", "found", "noLeader"],
  ...["handedOver", "needsLogin", "wrote", "writeFailed", "read", "readFailed", "deleted", "deleteFailed"],
  ...["writeLost", "writeCommitted", "tookPart", "startedOver"],
  ...["foundCuts", "delayed", "undelayed"],
];

/** An action can repeat these for several members or links, under one heading. */
const REPEATED_VERBS = [
  "cut",
  "mend",
  "link",
  "crash",
  "restart",
  "pause",
  "resume",
  "elect",
  "alignTimers",
  "spreadTimers",
  "startOver",
  "takeBack",
];

interface Action {
  readonly verb: string;
  readonly pressId: number | undefined;
  readonly atMs: number;
  readonly section: number;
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

  /**
   * Adds the heading of an action, and applies the action to the known cluster.
   * @returns false for an action that has no heading here.
   */
  take(event: OperatorEvent): boolean {
    const { facts, names, press } = event;
    if (facts ? event.verb === "pin" || facts.kind === "transfer" : !OBSERVATIONS.includes(event.verb)) {
      return false;
    }
    if (facts && facts.kind !== "join" && press?.id === FOLLOW_UP.id) {
      this.#cluster.act(facts);
      return false;
    }
    // The leader that a page finds when it attaches is how its recording starts.
    if (event.verb === "found" && this.#ledger.sections.at(-1)!.heading.kind === "start") {
      this.#ledger.retitle({ kind: "other", verb: event.verb, names });
      return true;
    }
    const verb = gestureOf(event) ?? event.verb.replace(" one way", "");
    const earlier = this.#action?.pressId === press?.id ? this.#action : null;
    // A partition that replaces another begins by healing it.
    if (press && earlier?.verb === "heal" && verb === "cut") this.#action = { ...earlier, verb, events: [] };
    else if (earlier?.verb !== verb || !REPEATED_VERBS.includes(verb)) {
      const continues = (press !== undefined && earlier !== null) || this.#startsAddedMember(event);
      this.end();
      const section = this.#ledger.begin({ kind: "other", verb: event.verb, names }, continues);
      const { nowMs: atMs } = this.#ledger, { leader } = this.#cluster;
      this.#action = {
        verb,
        pressId: press?.id,
        atMs,
        section,
        events: [],
        leader,
        verdict: this.#ledger.newLine(),
      };
    }
    const action = this.#action!;
    action.events.push(event);
    if (facts) this.#cluster.act(facts);
    this.#ledger.retitle(this.#headingOf(action));
    this.#ledger.redate();
    const isFault = ["cut", "partition", "crash", "pause"].includes(verb);
    const verdict = isFault && press?.isLast !== false ? this.#verdict() : null;
    if (verdict === null) this.#ledger.withdraw(action.verdict);
    else this.#ledger.extend(action.verdict, verdict);
    if (press?.isLast) this.end();
    return true;
  }

  /** Call this before each event. */
  advance(): void {
    if (this.#action === null) return;
    const { pressId, atMs, section } = this.#action, { current, nowMs } = this.#ledger;
    if (section !== current || (pressId === undefined && nowMs > atMs)) this.end();
  }

  /** No further part belongs to the latest action. */
  end(): void {
    if (this.#action !== null) this.#ledger.close(this.#action.verdict);
    this.#action = null;
  }

  /** Adding a member is a request and then, without another press, the member's start. */
  #startsAddedMember({ facts, press }: OperatorEvent): boolean {
    if (facts?.kind !== "join" || (press ?? FOLLOW_UP).id !== FOLLOW_UP.id) return false;
    const { heading } = this.#ledger.sections.at(-1)!;
    return heading.kind === "request" && heading.request.kind === "add";
  }

  #headingOf({ verb, events, leader }: Action): Heading {
    const names = namesAndAmounts(events[0]!, this.#cluster.plan);
    const first: Heading = { kind: "other", verb: events[0]!.verb, names };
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
      case "startOver":
      case "takeBack":
        return { kind: verb };
      case "mend":
        if (this.#cluster.isComplete && this.#cluster.links.cuts.length === 0) return { kind: "heal" };
        return events.length > 1 ? { kind: verb, links: events.flatMap(linksIn) } : first;
      case "cut":
      case "partition": {
        const sides = this.#sides(events.at(-1)!);
        const alone = sides.filter(({ length }) => length === 1);
        if (sides.length === 2 && alone.length === 1) return { kind: "isolate", members: alone[0]!, leader };
        if (sides.length > 1) return { kind: "partition", sides };
        return events.length > 1 ? { kind: "cut", links: events.flatMap(linksIn) } : first;
      }
      default:
        return first;
    }
  }

  #sides({ facts }: OperatorEvent): readonly (readonly MemberId[])[] {
    const { members, links: { cuts }, isComplete, config } = this.#cluster;
    if (!isComplete) return facts?.kind === "partition" ? facts.groups : [];
    const listed = config && [...config.voters, ...config.votersOutgoing, ...config.learners];
    const present = [...members].filter(([id, { state }]) =>
      state !== "down" || listed?.includes(id) !== false
    );
    return sidesAmong(present.map(([id]) => id), cuts);
  }

  /** Null if an election must follow, which then explains itself. */
  #verdict(): Outcome | null {
    const cluster = this.#cluster;
    const { config, leader, plan } = cluster;
    const isPlain = cluster.isComplete && !cluster.isForced && !plan.broken && !plan.learner && !plan.literal;
    if (config === null || !isPlain) return null;
    if (config.votersOutgoing.length > 0) return null;
    const { facts } = cluster;
    if (!config.voters.some((voter) => reachesQuorum(facts, voter))) {
      const contactCount = (id: MemberId) =>
        contactsOf(facts, id).filter((one) => hasVote(facts, one)).length;
      const best = config.voters.toSorted((a, b) => contactCount(b) - contactCount(a))[0]!;
      return {
        kind: "noQuorum",
        member: contactCount(best) > 0 ? best : null,
        tally: cluster.contactsOf(best, config),
      };
    }
    if (leader === null) return null;
    const tally = cluster.contactsOf(leader, config);
    if (canCommit(facts, leader)) {
      return { kind: "stillLeads", member: leader, tally, mayBeReplaced: !keepsLeading(facts, leader) };
    }
    const isHeldOff = !reachesQuorum(facts, leader) && campaignersIn(facts).length === 0 &&
      hasSteadyHeartbeats(facts, memberIn(facts, leader)!);
    return isHeldOff ? { kind: "heldOff", member: leader, tally } : null;
  }
}

function gestureOf({ facts }: OperatorEvent): string | undefined {
  return facts?.kind === "crash" || facts?.kind === "restart" ? facts.gesture : undefined;
}

function linksIn({ facts }: OperatorEvent): Extract<Heading, { kind: "cut" | "mend" }>["links"] {
  if (facts?.kind === "cut" || facts?.kind === "mend") {
    return [{ from: facts.from, to: facts.to, isOneWay: true }];
  }
  return facts?.kind === "cutBoth" || facts?.kind === "mendBoth"
    ? [{ from: facts.a, to: facts.b, isOneWay: false }]
    : [];
}
