// Follows one request's entry through the members' logs and onto their disks, until it is committed or lost.

import type { MemberId } from "../../base/ids.ts";
import { ENTRY_COUNT_MAX, entryWithId, type EventFacts } from "../../member/facts/event_facts.ts";
import type { ConfState } from "../../member/raft/types.ts";
import type { TraceEvent } from "../../member/trace.ts";
import { type KnownCluster, tallyOf } from "./known_cluster.ts";
import type { Commit, Loss, Part } from "./lines.ts";

export class EntryCopies {
  /** Null until a leader has appended it. */
  appended: Pick<Commit, "leader" | "entry"> | null = null;
  commit: Commit | null = null;

  readonly #entryId: string;
  readonly #cluster: KnownCluster;
  readonly #copies = new Map<MemberId, "memory" | "writing" | "disk">();
  /** Members that appended the entry after a pending snapshot. Installing it keeps these copies. */
  readonly #afterSnapshot = new Set<MemberId>();
  #lastErased: Pick<Loss, "member" | "how"> | null = null;
  #overtaken: Pick<Loss, "leader" | "decider"> | null = null;

  constructor(entryId: string, cluster: KnownCluster) {
    this.#entryId = entryId;
    this.#cluster = cluster;
  }

  /** Leaving all logs is not enough: a message that is still on its way can bring the entry back. */
  get loss(): Loss | null {
    if (this.#overtaken === null || this.#copies.size > 0) return null;
    return { entry: this.appended!.entry, ...this.#overtaken, ...this.#lastErased! };
  }

  /** @returns whether the event concerned this entry. */
  take(member: MemberId, event: TraceEvent): boolean {
    const copy = this.#copies.get(member), own = this.appended?.entry;
    switch (event.kind) {
      case "appended": {
        const entry = entryWithId(this.#entryId, event.facts);
        if (entry === null) return false;
        // A forwarded request that arrives twice can be appended by two leaders.
        if (entry.term > (own?.term ?? -1)) {
          this.appended = { entry, leader: event.facts!.leader };
          this.#overtaken = null;
          this.#copies.clear();
        }
        if (event.facts!.followsSnapshot) this.#afterSnapshot.add(member);
        return entry.term === this.appended!.entry.term && this.#set(member, "memory");
      }
      case "writeIssued":
        return copy === "memory" && this.#set(member, "writing");
      case "writeDurable":
        return copy === "writing" && this.#set(member, "disk");
      case "overwritten":
        return copy !== undefined && event.first <= own!.index && this.erase(member, "discarded");
      case "snapshot":
        return event.what === "installed" && !this.#afterSnapshot.delete(member) &&
          this.erase(member, "discarded");
      case "recovered":
        this.#afterSnapshot.delete(member);
        // A write that was in flight during the crash may or may not have reached the disk.
        if (own === undefined || event.snapshotIndex + event.entryCount >= own.index + ENTRY_COUNT_MAX) {
          return false;
        }
        return entryWithId(this.#entryId, event.facts)
          ? this.#set(member, "disk")
          : this.erase(member, "crashed");
      case "committed": {
        if (event.facts === undefined) return false;
        const entry = entryWithId(this.#entryId, event.facts),
          decider = { index: event.index, term: event.facts.term };
        if (entry !== null) this.#recordCommit({ leader: member, entry, decider }, event.facts);
        else if (own && decider.term > own.term && decider.index < own.index + ENTRY_COUNT_MAX) {
          if (this.#overtaken !== null || this.#cluster.isForced) return false;
          this.#overtaken = { leader: member, decider };
        } else return false;
        return true;
      }
      default:
        return false;
    }
  }

  erase(member: MemberId, how: Loss["how"]): boolean {
    if (!this.#copies.delete(member)) return false;
    this.#lastErased = { member, how };
    return true;
  }

  /** The disks that hold it now. */
  spread(config: ConfState): Commit | null {
    if (this.appended === null) return null;
    const { leader, entry } = this.appended, { ledTerm } = this.#cluster;
    const tally = tallyOf(config, (voter) => this.#partOf(voter, leader));
    return { leader, entry, laterTerm: ledTerm > entry.term ? ledTerm : null, decider: null, tally };
  }

  #recordCommit(
    { leader, entry, decider }: Pick<Loss, "leader" | "entry" | "decider">,
    { match, config }: EventFacts["committed"],
  ): void {
    // A recording can begin after the leader's election.
    const term = Math.max(this.#cluster.members.get(leader)?.term ?? 0, decider.term);
    // Only a Raft without the rule of the paper's §5.4.2 commits an older entry by its own copies.
    const isIndirect = entry.term < term && decider.term === term;
    const tally = tallyOf(config, (voter) => {
      if ((match[voter] ?? 0) >= (isIndirect ? decider : entry).index) return { kind: "stored" };
      if (isIndirect) return { kind: this.#cluster.obstacle(leader, voter) ?? "notCounted" };
      const part = this.#partOf(voter, leader);
      return part.kind === "stored" ? { kind: "unacknowledged" } : part;
    });
    const laterTerm = entry.term < term ? term : null;
    this.commit = { leader, entry, laterTerm, decider: isIndirect ? decider : null, tally };
  }

  #partOf(voter: MemberId, leader: MemberId): Part {
    const [copy, obstacle] = [this.#copies.get(voter), this.#cluster.obstacle(leader, voter)];
    if (copy === "disk") return { kind: "stored" };
    const isWriting = copy !== undefined && (obstacle === null || obstacle === "cut" || obstacle === "lossy");
    return { kind: isWriting ? "writing" : obstacle ?? "notReceived" };
  }

  #set(member: MemberId, copy: "memory" | "writing" | "disk"): true {
    this.#copies.set(member, copy);
    return true;
  }
}
