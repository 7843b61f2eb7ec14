// The account of an attached cluster. Polling reveals leaders and silent members, and a trace adds votes. Neither
// gives reasons, and the account says so.

import type { MemberId } from "#core/base/ids.ts";
import { type Account, AccountBuilder } from "#core/cluster/account/account.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import { isCut, type LinkCut, sidesAmong } from "#core/cluster/network/links.ts";
import { operatorEvent } from "#core/cluster/actions/operator_event.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { EventEntry, ObservedEvent } from "./observed_events.ts";

/** Members are identified by their names. */
export function observedAccount(plan: ClusterPlan, entries: readonly EventEntry[]): Account {
  const builder = new AccountBuilder(plan);
  let cuts: readonly LinkCut[] = [];
  for (const { number, atMs, what } of entries) {
    if (what.kind !== "links") builder.take({ number, atMs, ...eventOf(what) });
    else {
      for (const action of linkActions(cuts, what)) {
        builder.take({ number, atMs, member: null, event: operatorEvent(action, String) });
      }
      cuts = what.cuts;
    }
  }
  return builder.account;
}

function linkActions(
  before: readonly LinkCut[],
  { cuts, names }: Extract<ObservedEvent, { kind: "links" }>,
): readonly ClusterAction[] {
  if (cuts.length === 0) return [{ kind: "heal" }];
  const groups = sidesAmong(names as readonly MemberId[], cuts);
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

function eventOf(what: ObservedEvent): Pick<ClusterEvent, "member" | "event"> {
  if (what.kind !== "leads" && what.kind !== "voted") {
    return {
      member: null,
      event: { kind: "operator", verb: what.kind, names: "name" in what ? [what.name] : [] },
    };
  }
  const [member, term] = [what.name as MemberId, what.term];
  if (what.kind === "leads") return { member, event: { kind: "role", role: "leader", term, leader: member } };
  const vote = { for: what.candidate as MemberId, term, granted: what.granted };
  return { member, event: { kind: "voteCast", ...vote, pre: false, reason: { kind: "other", text: "" } } };
}
