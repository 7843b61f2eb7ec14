// The lines about members' logs: entries that are discarded, and members that catch up.

import type { LogIndex, MemberId } from "../../base/ids.ts";
import type { ConfState } from "../../member/raft/types.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { KnownCluster } from "./known_cluster.ts";
import type { Ledger, LineRef } from "./ledger.ts";
import type { CatchUp, MembershipChange, Repair } from "./lines.ts";

export class LogChanges {
  readonly #ledger: Ledger;
  readonly #cluster: KnownCluster;
  /** Why a member has missed a commit. A follower that is only a moment behind gets no line. */
  readonly #absences = new Map<MemberId, CatchUp["absence"]>();
  readonly #catchingUp = new Map<MemberId, { readonly line: LineRef; readonly first: LogIndex }>();
  readonly #snapshots = new Map<MemberId, Pick<CatchUp, "leader" | "leaderFirst">>();
  /** The search that is under way in each follower's log. */
  readonly #searches = new Map<MemberId, { readonly fromMs: number; readonly rejected: LogIndex[] }>();

  constructor(ledger: Ledger, cluster: KnownCluster) {
    this.#ledger = ledger;
    this.#cluster = cluster;
  }

  take(member: MemberId, event: TraceEvent, atMs = this.#ledger.nowMs): void {
    switch (event.kind) {
      case "probe": {
        const follower = event.step === "rejection" ? member : event.peer;
        const search = this.#searches.get(follower) ?? { fromMs: atMs, rejected: [] };
        if (event.step === "rejection" && !search.rejected.includes(event.index)) {
          search.rejected.push(event.index);
        }
        return void this.#searches.set(follower, search);
      }
      case "progress":
        return void (event.state === "replicate" && this.#searches.delete(event.peer));
      case "role":
        return event.role === "leader" ? this.#searches.clear() : undefined;
      case "overwritten": {
        const { first, last, facts: conflict = null } = event, { isSafe } = this.#cluster;
        return this.#ledger.finish(this.#newLine(member), {
          kind: "discard",
          ...this.#repairOf(member),
          member,
          first,
          last,
          writes: conflict?.writes ?? [],
          conflict,
          isSafe,
        });
      }
      case "committed":
        for (const [peer, match] of Object.entries(event.facts?.match ?? {}) as [MemberId, LogIndex][]) {
          const obstacle = this.#cluster.obstacle(member, peer);
          if (match >= event.index) this.#absences.delete(peer);
          else if (obstacle !== null && obstacle !== "lossy" && this.#cluster.members.has(peer)) {
            this.#absences.set(peer, obstacle === "starting" ? "down" : obstacle);
          }
        }
        return;
      case "appended":
        return this.#append(member, event);
      case "snapshot":
        if (event.what === "installed") this.#install(member, event.index);
        if (event.what !== "sent" || event.peer === null) return;
        this.#snapshots.set(event.peer, { leader: member, leaderFirst: event.facts?.firstIndex ?? null });
    }
  }

  join(member: MemberId): void {
    this.#absences.set(member, "new");
  }

  stop(member: MemberId): void {
    const open = this.#catchingUp.get(member);
    if (open) this.#ledger.close(open.line);
    this.#catchingUp.delete(member);
  }

  #append(member: MemberId, { first, last, facts }: Extract<TraceEvent, { kind: "appended" }>): void {
    const absence = this.#absences.get(member);
    if (absence === undefined || facts?.leaderCommit == null || facts.followsSnapshot) {
      return this.stop(member);
    }
    const open = this.#catchingUp.get(member) ?? { line: this.#newLine(member), first };
    const { leader, leaderCommit } = facts;
    const range = { first: Math.min(first, open.first), last };
    const outcome = {
      kind: "catchUp",
      member,
      leader,
      ...range,
      ...this.#repairOf(member),
      absence,
      leaderFirst: null,
    } as const;
    this.#catchingUp.set(member, open);
    if (last < leaderCommit) return this.#ledger.extend(open.line, outcome);
    this.#ledger.finish(open.line, outcome);
    this.#catchingUp.delete(member);
    this.#absences.delete(member);
  }

  /** Opens a line about a log repair. Its time span starts at the leader's first probe, if there was one. */
  #newLine(member: MemberId): LineRef {
    return this.#ledger.newLine({ fromMs: this.#searches.get(member)?.fromMs ?? this.#ledger.nowMs });
  }

  #repairOf(member: MemberId): Repair {
    const rejected = [...this.#searches.get(member)?.rejected ?? []];
    return rejected.length > 0 ? { rejected } : {};
  }

  #install(member: MemberId, last: LogIndex): void {
    const sent = this.#snapshots.get(member) ?? { leader: null, leaderFirst: null };
    this.stop(member);
    const absence = this.#absences.get(member) ?? null;
    this.#absences.delete(member);
    this.#ledger.add({ kind: "catchUp", member, first: null, last, absence, ...sent });
  }
}

export function membershipChange(before: ConfState, after: ConfState): MembershipChange {
  return {
    kind: "membership",
    before: before.votersOutgoing.length > 0 ? before.votersOutgoing : before.voters,
    after: after.voters,
    isJoint: after.votersOutgoing.length > 0,
  };
}
