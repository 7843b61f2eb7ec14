// What the page has observed of an attached cluster, as the events from which Watch makes its chapters and its
// timeline. Polling reveals leaders and silent members, and a trace adds votes. Neither gives reasons.

import type { MemberId } from "#core/base/ids.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import { operatorEvent } from "#core/cluster/actions/operator_event.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { HostedMember } from "#core/cluster/frame/frame.ts";
import { isCut, type LinkCut, sidesAmong } from "#core/cluster/network/links.ts";
import { keepByTime } from "#workers/browser/event_log.ts";
import type { EventEntry, ObservedEvent } from "./observed_events.ts";

type Named = Pick<HostedMember, "id" | "name">;

const ABOUT_REQUESTS: readonly ObservedEvent["kind"][] = [
  "wrote",
  "writeFailed",
  "writeLost",
  "writeCommitted",
  "read",
  "readFailed",
  "deleted",
  "deleteFailed",
  "clients",
];

export class ObservedArchive {
  /** It grows in place. */
  readonly events: ClusterEvent[] = [];
  /** The time of the first event that the last call of `take` added. */
  newsSinceMs = 0;
  /** The time of the last event that is not about a request. */
  changedAtMs = 0;
  /** Every member that was ever listed, since events go on naming a removed one. */
  former: readonly Named[] = [];
  #takenNumber = 0;
  #cuts: readonly LinkCut[] = [];

  /**
   * @param shownMs the moment at which the picture is paused. No new event is dated before it.
   * @returns whether any of the entries was new.
   */
  take(entries: readonly EventEntry[], members: readonly Named[], shownMs = 0): boolean {
    // Each batch has a frame of its own, and so a time of its own.
    const earliestMs = Math.max(shownMs, this.events.at(-1)?.atMs ?? 0) + 1;
    const isKnown = ({ id, name }: Named) => this.former.some((one) => one.id === id && one.name === name);
    const newcomers = members.filter((one) => !isKnown(one)).map(({ id, name }) => ({ id, name }));
    if (newcomers.length > 0) this.former = [...newcomers, ...this.former];
    const news = entries.filter(({ number }) => number > this.#takenNumber);
    for (const [at, { number, atMs: seenMs, what }] of news.entries()) {
      const atMs = Math.max(seenMs, earliestMs, this.events.at(-1)?.atMs ?? 0);
      if (at === 0) this.newsSinceMs = atMs;
      this.#takenNumber = number;
      if (!ABOUT_REQUESTS.includes(what.kind)) this.changedAtMs = atMs;
      for (const event of this.#eventsOf(what)) {
        keepByTime(this.events, { number: (this.events.at(-1)?.number ?? 0) + 1, atMs, ...event });
      }
    }
    return news.length > 0;
  }

  #eventsOf(what: ObservedEvent): readonly Pick<ClusterEvent, "member" | "event" | "leaderlessMs">[] {
    const idOf = (name: string) => this.former.find((one) => one.name === name)?.id ?? name as MemberId;
    const nameOf = (id: MemberId) => this.former.find((one) => one.id === id)?.name ?? id;
    if (what.kind === "links" || what.kind === "foundCuts") {
      const before = this.#cuts;
      this.#cuts = what.cuts.map(({ from, to }) => ({ from: idOf(from), to: idOf(to) }));
      const ids = what.names.map(idOf);
      if (what.kind === "foundCuts") {
        const names = sidesAmong(ids, this.#cuts).map((side) => side.map(nameOf).join(", "));
        return [{ member: null, event: { kind: "operator", verb: what.kind, names } }];
      }
      return linkActions(before, { cuts: this.#cuts, ids })
        .map((action) => ({ member: null, event: operatorEvent(action, nameOf) }));
    }
    if (what.kind === "clients") {
      return [{ member: null, event: { kind: "operator", verb: what.kind, names: [], clients: what.fact } }];
    }
    if (what.kind === "leads") {
      const member = idOf(what.name);
      const { term, leaderlessMs } = what;
      const event = { kind: "role", role: "leader", term, leader: member } as const;
      return [{ member, event, leaderlessMs: leaderlessMs ?? null }];
    }
    if (what.kind === "discarded") {
      return [{
        member: idOf(what.name),
        event: { kind: "overwritten", first: what.first, last: what.last },
      }];
    }
    if (what.kind === "voted") {
      const vote = { for: idOf(what.candidate), term: what.term, granted: what.granted, pre: false };
      return [{
        member: idOf(what.name),
        event: { kind: "voteCast", ...vote, reason: { kind: "other", text: "" } },
      }];
    }
    const more = "term" in what ? [String(what.term)] : "words" in what ? what.words : [];
    const verb = what.kind === "added" && what.isLearner ? "addedLearner" : what.kind;
    return [{
      member: null,
      event: { kind: "operator", verb, names: "name" in what ? [what.name, ...more] : more },
    }];
  }
}

function linkActions(
  before: readonly LinkCut[],
  { cuts, ids }: { readonly cuts: readonly LinkCut[]; readonly ids: readonly MemberId[] },
): readonly ClusterAction[] {
  if (cuts.length === 0) return [{ kind: "heal" }];
  const groups = sidesAmong(ids, cuts);
  if (groups.length > 1) return [{ kind: "partition", groups }];
  const changes = (kind: "cut" | "mend", links: readonly LinkCut[], others: readonly LinkCut[]) => {
    const changed = links.filter(({ from, to }) => !isCut(others, from, to));
    return changed.flatMap(({ from, to }): ClusterAction[] =>
      !isCut(changed, to, from)
        ? [{ kind, from, to }]
        : from < to
        ? [{ kind: `${kind}Both`, a: from, b: to }]
        : []
    );
  };
  return [...changes("mend", before, cuts), ...changes("cut", cuts, before)];
}
