// The steps of the timeline, and its ribbon of leaders. Both are a fold over a run's events, so they are the
// same however the run was reached.

import type { MemberId, Term } from "#core/base/ids.ts";
import { type ClusterEvent, isClockEvent } from "#core/cluster/events.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { type Lane, rootOf } from "./lane.ts";
import { isVisible } from "./steps.ts";
import { FoldedCluster } from "#core/cluster/account/folded_cluster.ts";
import { reachesQuorum, workingLeaderIn } from "#core/cluster/facts/cluster_facts.ts";

const STEPS_MAX = 20_000;
const SPANS_MAX = 400;
const RIBBON_EVENTS: readonly ClusterEvent["event"]["kind"][] = [
  "operator",
  "role",
  "config",
  "stopped",
  "recovered",
];

export interface TimeLine {
  /** The times of the visible changes, in order. A hopeless campaign counts only the first time. */
  readonly stepsMs: readonly number[];
  /** The periods in which a leader could commit. */
  readonly spans: readonly LeaderSpan[];
  readonly startMs: number;
}

/** `toMs` is null while it lasts. */
export interface LeaderSpan {
  readonly fromMs: number;
  readonly toMs: number | null;
  readonly term: Term;
}

const folds = new WeakMap<Lane, Fold>();

/** Returns the same object until something changes. */
export function timeLineOf(lane: Lane): TimeLine {
  const { archive, frame, settledMs = Infinity } = lane.cluster;
  let fold = folds.get(lane);
  const next = fold?.last ? archive.lastIndexOf(fold.last) + 1 : 0;
  if (fold === undefined || (next === 0 && archive.length > 0)) {
    const origin = rootOf(lane).cluster.origin ?? null;
    const startMs = origin?.members[0]?.viewAtMs ?? archive.find((one) => !isClockEvent(one))?.atMs ??
      lane.cluster.now();
    folds.set(lane, fold = new Fold(startMs, new FoldedCluster(frame.plan, origin)));
  }
  fold.take(archive.slice(next).filter((one) => one.atMs <= settledMs && !isClockEvent(one)), frame);
  return fold.line;
}

class Fold {
  line: TimeLine;
  last: ClusterEvent | null = null;
  readonly #cluster: FoldedCluster;
  /** The members that have campaigned in vain since the last fault or repair, and whether they are at it again. */
  readonly #hopeless = new Map<MemberId, boolean>();

  constructor(startMs: number, cluster: FoldedCluster) {
    this.line = { stepsMs: [], spans: [], startMs };
    this.#cluster = cluster;
    this.#updateRibbon(startMs);
  }

  take(events: readonly ClusterEvent[], frame: ClusterFrame): void {
    const added: number[] = [];
    for (const event of events) {
      if (this.#note(event, frame)) this.#updateRibbon(event.atMs);
      this.last = event;
      this.#noteCampaign(event);
      for (const one of [...event.unnumbered?.map((fact) => ({ ...fact, number: 0 })) ?? [], event]) {
        const isNew = one.atMs > (added.at(-1) ?? this.line.stepsMs.at(-1) ?? -Infinity);
        if (isNew && isVisible(one) && !this.#isRepetition(one)) added.push(one.atMs);
      }
    }
    if (added.length > 0) {
      this.line = { ...this.line, stepsMs: [...this.line.stepsMs, ...added].slice(-STEPS_MAX) };
    }
  }

  /** A member that is cut off campaigns again and again, for as long as the partition lasts. */
  #noteCampaign({ member, event }: ClusterEvent): void {
    const isFault = event.kind === "operator" && event.facts !== undefined;
    if (isFault || (event.kind === "role" && event.role === "leader")) this.#hopeless.clear();
    if (event.kind !== "role" || (event.role !== "preCandidate" && event.role !== "candidate")) return;
    const isLed = this.line.spans.at(-1)?.toMs === null;
    if (reachesQuorum(this.#cluster.facts, member!) && !(isLed && event.role === "preCandidate")) {
      this.#hopeless.delete(member!);
    } else this.#hopeless.set(member!, this.#hopeless.has(member!));
  }

  #isRepetition({ member, event }: ClusterEvent): boolean {
    if (event.kind === "voteCast") return this.#hopeless.get(event.for) ?? false;
    if (event.kind === "role" || event.kind === "voteCounted") return this.#hopeless.get(member!) ?? false;
    // A member that still hears its leader ignores each of those campaigns.
    return event.kind === "refused" && [...this.#hopeless.values()].includes(true);
  }

  /** Returns whether the event can change the ribbon. */
  #note(one: ClusterEvent, frame: ClusterFrame): boolean {
    const { member, event, cause } = one, cluster = this.#cluster;
    if (this.last === null) cluster.begin(one);
    if (cause?.facts) cluster.act(cause.facts);
    if (event.kind !== "operator") cluster.take(member!, event);
    else if (event.facts && !event.isAnnounced) cluster.act(event.facts);
    if (frame.reported) takeObservation(cluster, one, frame);
    return cause !== undefined || RIBBON_EVENTS.includes(event.kind);
  }

  #updateRibbon(atMs: number): void {
    const term = workingLeaderIn(this.#cluster.facts)?.term;
    if (this.line.spans.find(({ toMs }) => toMs === null)?.term === term) return;
    const spans: LeaderSpan[] = this.line.spans.map((span) => ({ ...span, toMs: span.toMs ?? atMs }));
    if (term !== undefined) spans.push({ fromMs: atMs, toMs: null, term });
    this.line = { ...this.line, spans: spans.slice(-SPANS_MAX) };
  }
}

/** The events of a real cluster are what the page has noticed. They name the leader, and no other role. */
function takeObservation(cluster: FoldedCluster, { member, event }: ClusterEvent, frame: ClusterFrame): void {
  const { verb = event.kind, names: [name, term] = [] } = event.kind === "operator" ? event : {};
  const id = member ?? [...frame.members, ...frame.former ?? []].find((one) => one.name === name)?.id;
  if (["role", "found", "stillLeads", "noLeader", "leaderUnknown"].includes(verb)) {
    for (const [other, known] of cluster.members) if (other !== id) known.role = "follower";
  }
  cluster.config = frame.members.find(({ view }) => view !== null)?.view?.config ?? cluster.config;
  if (id === undefined) return;
  if (verb === "found" || verb === "stillLeads") {
    cluster.members.set(id, { role: "leader", term: Number(term), state: "running" });
  }
  if (verb === "silent") cluster.act({ kind: "pause", member: id });
  if (["back", "tookPart", "role"].includes(verb)) cluster.act({ kind: "resume", member: id });
}
