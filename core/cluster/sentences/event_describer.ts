// Turns the events of a cluster into descriptions, and decides how important each one is for readers.
// Captions, the event list, screen readers and the time bar all use this choice.

import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import type { Role } from "../../member/raft/types.ts";
import { type ActionVerb, isActionVerb } from "../action_rows.ts";
import type { ClusterEvent } from "../events.ts";
import type { ClusterFrame } from "../frame.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import { votersOf } from "../quorum.ts";
import { leaderOf, memberByName, memberNameOf } from "../reading.ts";
import { describeEvent } from "./describe_event.ts";
import { CLIENT_WRITE, headlineAt } from "./headline.ts";
import { MemberPasts } from "./member_pasts.ts";
import type { Description } from "./sentences.ts";

/** Takes events in order: a description depends on what its member was before. */
export class EventDescriber {
  readonly #pasts = new MemberPasts();

  /** @param from the state of the members before the first event; left out: unknown. */
  constructor(from?: ClusterFrame) {
    for (const { id, view } of from?.members ?? []) {
      if (view !== null) this.#pasts.is(id, view.role === "learner" ? "follower" : view.role, view.term);
    }
  }

  describe(event: ClusterEvent, frame: ClusterFrame): Description {
    return this.note(event, frame)();
  }

  /** Records an event, and returns a function that builds its description on demand. */
  note({ member, atMs, event }: ClusterEvent, frame: ClusterFrame): () => Description {
    if (event.kind === "operator") {
      const { verb, names } = event;
      const subject = memberByName(frame, names[0] ?? "")?.id;
      if (subject !== undefined && verb === "crash") this.#pasts.stopped(subject);
      if (subject !== undefined && verb === "transfer") this.#pasts.handsOverTo(subject);
      // Requests without a row of their own are named as etcd names them.
      return () =>
        isActionVerb(verb)
          ? { key: "action", values: { verb, names } }
          : { key: "client.asked", values: { member: names[0] ?? "", what: verb } };
    }
    const past = this.#pasts.take(member!, atMs, event);
    return () => {
      const committed = event.kind === "committed" ? clientWrite(member!, event.index, frame) : null;
      if (committed !== null) return committed;
      const description = describeEvent(event, {
        member: member!,
        nameOf: (id) => memberNameOf(frame, id),
        rules: frame.plan.rules,
        ...past,
      });
      // Only Raft's rules guarantee that the replaced entries were never committed.
      return description.key === "log.overwritten" && !runsCorrectRaft(frame)
        ? { ...description, key: "log.replaced" }
        : description;
    };
  }
}

/**
 * The newest event of a frame that is worth a caption and still true; null for none.
 * @param stop an event that gets a caption in any case, unless one of the same moment is worth it.
 */
export function lastCaption(frame: ClusterFrame, stop?: ClusterEvent): Description | null {
  const describer = new EventDescriber();
  const noted = frame.events.map((event) => ({ event, describe: describer.note(event, frame) }));
  for (const { event, describe } of noted.reverse()) {
    if (stop !== undefined && event.atMs < stop.atMs) break;
    const description = headlineAt(frame, describe());
    if (description !== null && weightOf(description) > 0 && !isOutdated(event, frame)) return description;
  }
  return noted.find(({ event }) => event === stop)?.describe() ?? null;
}

/** Actions without a caption: scripted timers, reads, and the page's own pauses. */
const UNCAPTIONED: ReadonlySet<ActionVerb> = new Set(["pin", "get", "pauseClock", "resumeClock"]);

/**
 * An event's priority as a caption; 0 means no caption. A lower priority does not immediately replace a
 * higher one.
 */
export function weightOf(description: Description): number {
  const { key, values } = description;
  // Visitors expect to read first about the action they have just performed.
  if (key === "action") return UNCAPTIONED.has(values.verb) ? 0 : 6;
  if (key === "disk.recovered" && values.entryCount === 0) return 0;
  if ((key === "role.seesTerm" || key === "role.follows") && !values.led) return 0;
  return WEIGHTS[key] ?? 0;
}

const WEIGHTS: Partial<Record<Description["key"], number>> = {
  "role.leads": 5,
  "quorum.lost": 5,
  "stopped": 5,
  "member.removed": 5,
  "write.discarded": 5,
  "role.stepsDown": 4,
  "log.overwritten": 4,
  "log.replaced": 4,
  "disk.recovered": 4,
  "role.asksFirst": 3,
  "role.asks": 3,
  "role.seesTerm": 3,
  "role.follows": 3,
  "tally.yes": 2,
  "tally.no": 2,
  "snapshot.taken": 2,
  "snapshot.sent": 2,
  "snapshot.installed": 2,
  "write.committed": 1,
  "vote.yes": 1,
  "vote.no": 1,
  "preVote.yes": 1,
  "preVote.no": 1,
};

/**
 * Whether the frame is already past the election of this event. Live members report at different times, and a
 * caption about votes would contradict the leader on the stage.
 */
export function isOutdated({ member, event }: ClusterEvent, frame: ClusterFrame): boolean {
  switch (event.kind) {
    case "role":
      return (event.role === "candidate" || event.role === "preCandidate") && isSettled(frame, event);
    case "voteCast":
      return !campaigns(frame, event.for);
    case "voteCounted":
      return !campaigns(frame, member);
    default:
      return false;
  }
}

/** Whether the frame shows a leader of the term that a candidate asks for, or of a later one. */
function isSettled(frame: ClusterFrame, asked: { readonly role: Role; readonly term: Term }): boolean {
  const term = asked.role === "preCandidate" ? asked.term + 1 : asked.term;
  return (leaderOf(frame)?.view?.term ?? 0) >= term;
}

function campaigns(frame: ClusterFrame, id: MemberId | null): boolean {
  const role = frame.members.find((member) => member.id === id)?.view?.role;
  return role === "candidate" || role === "preCandidate";
}

function runsCorrectRaft({ plan }: ClusterFrame): boolean {
  return plan.broken === undefined && plan.learner === undefined;
}

/**
 * The commit of a client's write, on as many disks as the frame shows; null for any other commit. Followers
 * learn of the same commit later.
 */
function clientWrite(id: MemberId, index: LogIndex, frame: ClusterFrame): Description | null {
  const view = frame.members.find((member) => member.id === id)?.view;
  if (view?.role !== "leader" || frame.forced !== undefined) return null;
  const cell = view.log.find((one) => one.index === index);
  // Entries that the members write themselves (no-op, names, cluster version) are not client writes.
  if (cell === undefined || cell.kind !== "normal" || !CLIENT_WRITE.test(cell.label)) return null;
  // In a frame, the followers' views can be older than the leader's. The entries they have acknowledged are
  // on their disks.
  const acknowledged = new Set(view.progress.flatMap(({ peer, match }) => (match >= index ? [peer] : [])));
  const disks = frame.members.filter((member) =>
    acknowledged.has(member.id) || (
      member.view !== null && member.view.durableIndex >= index &&
      member.view.log.some((held) => held.index === index && held.term === cell.term)
    )
  ).length;
  // Raft's rules guarantee a majority, unless this cluster runs without one of them.
  const guaranteed = runsCorrectRaft(frame) ? majorityOf(votersOf(frame).length) : 0;
  const values = { index, label: cell.label, disks: Math.max(disks, guaranteed), size: frame.members.length };
  return { key: "write.committed", values };
}
