// Turns the events of a cluster into descriptions, for the event list and the time bar, and picks the notable
// ones. The account of a run is in ../account.

import type { TraceEvent } from "../../member/trace.ts";
import { type ActionVerb, isActionVerb } from "../actions/action_rows.ts";
import type { ClusterEvent } from "../events.ts";
import type { ClusterFrame } from "../frame/frame.ts";
import { memberByName, memberNameOf } from "../frame/reading.ts";
import { namesAndAmounts } from "./action_amounts.ts";
import { describeEvent } from "./describe_event.ts";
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
      // Requests without a row of their own are named as etcd names them.
      return () =>
        isActionVerb(verb)
          ? { key: "action", values: { verb, names: namesAndAmounts(event, frame.plan) } }
          : { key: "client.asked", values: { member: names[0] ?? "", what: verb } };
    }
    const past = this.#pasts.take(member!, atMs, event);
    return () => {
      const committed = event.kind === "committed" ? clientWrite(event) : null;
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

/** Describes one of a frame's events, given those before it. */
export function describeIn(frame: ClusterFrame, event: ClusterEvent): Description {
  const describer = new EventDescriber();
  for (const before of frame.events) if (before.number < event.number) describer.note(before, frame);
  return describer.describe(event, frame);
}

/** Scripted timers, reads, and the page's own pauses. */
const MINOR_ACTIONS: ReadonlySet<ActionVerb> = new Set(["pin", "get", "pauseClock", "resumeClock"]);

const NOTABLE = new Set<Description["key"]>([
  "role.leads",
  "role.stepsDown",
  "role.asksFirst",
  "role.asks",
  "quorum.lost",
  "tally.yes",
  "tally.no",
  "vote.yes",
  "vote.no",
  "vote.ignored",
  "preVote.yes",
  "preVote.no",
  "write.committed",
  "log.overwritten",
  "log.replaced",
  "snapshot.taken",
  "snapshot.sent",
  "snapshot.installed",
  "stopped",
]);

/** Whether the event list shows it by default. */
export function isNotable({ key, values }: Description): boolean {
  if (key === "action") return !MINOR_ACTIONS.has(values.verb);
  if (key === "disk.recovered") return values.entryCount > 0;
  return key === "role.seesTerm" || key === "role.follows" ? values.led : NOTABLE.has(key);
}

function runsCorrectRaft({ plan }: ClusterFrame): boolean {
  return plan.broken === undefined && plan.learner === undefined;
}

/** A leader's commit of a client's write, with the disks that it counted then; null for any other commit. */
function clientWrite({ index, facts }: Extract<TraceEvent, { kind: "committed" }>): Description | null {
  if (!facts?.write) return null;
  const voters = [...new Set([...facts.config.voters, ...facts.config.votersOutgoing])];
  const disks = voters.filter((voter) => facts.match[voter]! >= index).length;
  return { key: "write.committed", values: { index, label: facts.write, disks, size: voters.length } };
}
