// Tracks each member's previous role and term, which an event's description depends on: a leader that becomes
// a follower "steps down", and a candidate that times out has lost an election.

import type { MemberId, Term } from "../../base/ids.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { Role } from "../../member/raft/types.ts";
import type { CampaignCause } from "./sentences.ts";

export interface MemberPast {
  /** The role and term before the event; null right after a start. */
  readonly roleBefore: Role | null;
  readonly termBefore: Term;
  /** The reason for campaigning, if the event is a campaign. */
  readonly cause: CampaignCause;
}

/** Takes the events of a cluster in order. */
export class MemberPasts {
  readonly #known = new Map<MemberId, { readonly role: Role | null; readonly term: Term }>();
  /** When an operator last asked a member to campaign. */
  readonly #campaignRequestedAtMs = new Map<MemberId, number>();

  /** Returns the past of the event's member, and records the event. */
  take(member: MemberId, atMs: number, event: TraceEvent): MemberPast {
    const { role, term } = this.#known.get(member) ?? { role: null, term: 0 };
    const recorded = event.kind === "role" ? event.facts?.cause.kind : undefined;
    const isAsked = this.#campaignRequestedAtMs.get(member) === atMs;
    const cause = recorded === "transfer" ? recorded : isAsked ? "operator" : "timer";
    if (event.kind === "requested" && event.what === "campaign") {
      this.#campaignRequestedAtMs.set(member, atMs);
    }
    if (event.kind === "role") this.is(member, event.role, event.term);
    if (event.kind === "stopped") this.stopped(member);
    return { roleBefore: role, termBefore: term, cause };
  }

  is(member: MemberId, role: Role | null, term: Term): void {
    this.#known.set(member, { role, term });
  }

  stopped(member: MemberId): void {
    this.#known.delete(member);
  }
}
