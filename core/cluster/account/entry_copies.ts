// Follows one request's entry through the members' logs and onto their disks.

import type { MemberId } from "../../base/ids.ts";
import type { EventFacts } from "../../member/facts/event_facts.ts";
import type { LogPosition } from "../../member/raft/log_position.ts";
import type { ConfState } from "../../member/raft/types.ts";
import type { TraceEvent } from "../../member/trace.ts";
import { type KnownCluster, tallyOf } from "./known_cluster.ts";
import type { Commit, Part } from "./lines.ts";

export class EntryCopies {
  /** Null until a leader has appended it. */
  appended: Omit<Commit, "tally"> | null = null;
  commit: Commit | null = null;

  readonly #entryId: string;
  readonly #cluster: KnownCluster;
  readonly #copies = new Map<MemberId, "memory" | "writing" | "disk">();

  constructor(entryId: string, cluster: KnownCluster) {
    this.#entryId = entryId;
    this.#cluster = cluster;
  }

  /** Whether it was in a log, and has left all of them. */
  get isGone(): boolean {
    return this.appended !== null && this.#copies.size === 0;
  }

  /** @returns whether the event concerned this entry. */
  take(member: MemberId, event: TraceEvent): boolean {
    const copy = this.#copies.get(member);
    switch (event.kind) {
      case "appended": {
        const entry = this.#find(event.facts);
        if (entry === null) return false;
        // A forwarded request that arrives twice can be appended by two leaders.
        if (entry.term > (this.appended?.entry.term ?? -1)) {
          this.appended = { entry, leader: event.facts!.leader };
          this.#copies.clear();
        }
        return entry.term === this.appended!.entry.term && this.#set(member, "memory");
      }
      case "writeIssued":
        return copy === "memory" && this.#set(member, "writing");
      case "writeDurable":
        return copy === "writing" && this.#set(member, "disk");
      case "overwritten":
        return copy !== undefined && event.first <= this.appended!.entry.index && this.erase(member);
      case "snapshot":
        return event.what === "installed" && this.erase(member);
      case "recovered":
        // A write that was in flight during the crash may or may not have reached the disk.
        return copy !== undefined &&
          (this.#find(event.facts) ? this.#set(member, "disk") : this.erase(member));
      case "committed": {
        const entry = this.#find(event.facts);
        if (entry !== null) this.#recordCommit({ leader: member, entry }, event.facts!);
        return entry !== null;
      }
      default:
        return false;
    }
  }

  erase(member: MemberId): boolean {
    return this.#copies.delete(member);
  }

  /** The disks that hold it now. */
  spread(config: ConfState): Commit | null {
    const { appended } = this;
    return appended &&
      { ...appended, tally: tallyOf(config, (voter) => this.#partOf(voter, appended.leader)) };
  }

  #recordCommit({ leader, entry }: Omit<Commit, "tally">, { match, config }: EventFacts["committed"]): void {
    const tally = tallyOf(config, (voter) => {
      if ((match[voter] ?? 0) >= entry.index) return { kind: "stored" };
      const part = this.#partOf(voter, leader);
      return part.kind === "stored" ? { kind: "unacknowledged" } : part;
    });
    this.commit = { leader, entry, tally };
  }

  #partOf(voter: MemberId, leader: MemberId): Part {
    const [copy, obstacle] = [this.#copies.get(voter), this.#cluster.obstacle(leader, voter)];
    if (copy === "disk") return { kind: "stored" };
    const isWriting = copy !== undefined && obstacle !== "down" && obstacle !== "paused";
    return { kind: isWriting ? "writing" : obstacle ?? "notReceived" };
  }

  #find(facts: EventFacts["recovered"] | undefined): LogPosition | null {
    const found = facts?.entries.find(({ entryId }) => entryId === this.#entryId);
    return found ? { index: found.index, term: found.term } : null;
  }

  #set(member: MemberId, copy: "memory" | "writing" | "disk"): true {
    this.#copies.set(member, copy);
    return true;
  }
}
