// Follows committed writes, because a wiped disk or a forced restart can still destroy one.
//
// A write counts as destroyed when a member that was elected after such a fault commits a log without it. A
// missing copy alone says nothing: the other members usually restore it.

import type { MemberId } from "../../base/ids.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { EntryCopies } from "./entry_copies.ts";
import type { Ledger, LineRef } from "./ledger.ts";

interface Write {
  readonly line: LineRef;
  readonly copies: EntryCopies;
  /** The members that were elected since its entry was put at risk, and have not committed yet. */
  readonly laterLeaders: Set<MemberId>;
  isDestroyed: boolean;
}

export class CommittedWrites {
  readonly #ledger: Ledger;
  #writes: Write[] = [];

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  add(line: LineRef, copies: EntryCopies): void {
    this.#writes = this.#writes.filter(({ line }) => this.#ledger.has(line.request!.section));
    this.#writes.push({ line, copies, laterLeaders: new Set(), isDestroyed: false });
  }

  wipe(member: MemberId): void {
    for (const { copies } of this.#writes) copies.wipe(member);
  }

  force(member: MemberId): void {
    for (const { copies } of this.#writes) copies.risk = { member, how: "forced" };
  }

  take(member: MemberId, event: TraceEvent): void {
    for (const write of this.#writes) {
      write.copies.take(member, event);
      if (write.copies.risk === null) continue;
      if (event.kind === "role" && event.role === "leader") write.laterLeaders.add(member);
      if (event.kind === "committed" && event.facts) {
        this.#judge(write, member);
      }
    }
  }

  #judge(write: Write, leader: MemberId): void {
    const { line, copies, isDestroyed } = write;
    if (!write.laterLeaders.delete(leader)) return;
    const { holders, commit, risk } = copies;
    const isHeld = holders.includes(leader);
    if (!isHeld && !isDestroyed) {
      write.isDestroyed = true;
      const outcome = { kind: "destroyed", entry: commit!.entry, leader, holders, ...risk! } as const;
      this.#ledger.finish(this.#ledger.newLine({ request: line.request }), outcome);
    } else if (isHeld && isDestroyed && risk!.how === "wiped") {
      // A member with a surviving copy has taken over. It cannot do that to a forced cluster.
      write.isDestroyed = false;
      this.#ledger.noteFate(line.request!, { kind: "committed", commit, isLate: false });
    }
  }
}
