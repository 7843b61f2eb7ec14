// Notices that the cluster was started over. With the same flags, the new cluster has the old one's IDs, and soon its
// terms and indexes too. A Flotilla member names its data. For etcd, only a violated invariant shows new data.

import { majorityOf } from "#core/member/raft/quorum.ts";
import type { EndpointReading } from "./attached_nodes.ts";
import type { Release } from "./endpoint_watch.svelte.ts";
import type { HexId, Status } from "./responses.ts";

export interface HistoryReply extends EndpointReading {
  readonly release: Pick<Release, "flotilla" | "data"> | null;
  readonly askedAtMs: number;
}

/** What one reply says of a member's data. */
interface Mark {
  readonly status: Status;
  readonly dataId: string | null;
  readonly isEtcd: boolean;
}

/** What is known of the member at one endpoint. */
interface Known {
  /** Its last reply within the known history. */
  mark: Mark | null;
  /** Its newest reply, if that may be of another history. `isLost` says that the data of `mark` is gone. */
  doubt: { readonly mark: Mark; readonly isLost: boolean; readonly sinceMs: number } | null;
  answers: boolean;
  /** It may have restarted since `mark`. */
  wasSilent: boolean;
}

export class KnownHistory {
  readonly #known = new Map<string, Known>();

  /** Takes the outcome of each poll. */
  take(reply: HistoryReply, { clusterId, nowMs }: { clusterId: HexId | null; nowMs: number }): void {
    const known = this.#known.get(reply.endpoint) ??
      { mark: null, doubt: null, answers: false, wasSilent: false };
    this.#known.set(reply.endpoint, known);
    known.answers = reply.answers;
    if (!reply.answers) {
      known.wasSilent = true;
      return;
    }
    const mark = markOf(reply);
    const isForeign = mark.status.header.clusterId !== clusterId;
    if (isForeign && known.mark === null) return;

    const isLost = isForeign || hasLostData(known, mark);
    // A page that was opened before the cluster started has no other history.
    const isFirst = [...this.#known.values()].every((other) => other.mark === null);
    if (isLost || (!isFirst && isStranger(known, mark))) {
      known.doubt = { mark, isLost, sinceMs: known.doubt?.sinceMs ?? nowMs };
      return;
    }
    accept(known, mark);
    this.#acceptPeersOf(mark.status, reply.askedAtMs);
  }

  /** Call this when the polling of an endpoint stops. */
  forget(endpoint: string): void {
    this.#known.delete(endpoint);
  }

  /**
   * Single members may lose their data, or start in the wrong folder. The history ends only when no member that
   * responds continues it, and either a majority or a leader lacks it. (Raft §5.4)
   */
  get isStartedOver(): boolean {
    const marked = [...this.#known.values()].filter(({ mark }) => mark !== null);
    if (marked.some(({ answers, doubt }) => answers && doubt === null)) return false;
    const lost = marked.flatMap(({ doubt }) => doubt?.isLost ? [doubt.mark.status] : []);
    const hasLeader = lost.some(({ leader, header }) => leader === header.memberId);
    return hasLeader || lost.length >= majorityOf(marked.length);
  }

  /** A member that continues the history shows that those which appeared before its poll have joined that history. */
  #acceptPeersOf(witness: Status, askedAtMs: number): void {
    for (const known of this.#known.values()) {
      if (known.doubt === null || known.doubt.sinceMs > askedAtMs) continue;
      const { mark, isLost } = known.doubt;
      const isPeer = mark.status.header.clusterId === witness.header.clusterId;
      const hasSameLeader = witness.leader !== null && mark.status.leader === witness.leader;
      if (isPeer && (hasSameLeader || !isLost)) accept(known, mark);
    }
  }
}

function markOf({ status, release }: HistoryReply): Mark {
  // Behind a load balancer, another member may have named its data.
  const data = release?.data?.member === status!.header.memberId ? release.data : null;
  return { status: status!, dataId: data?.id ?? null, isEtcd: release?.flotilla === null };
}

function hasLostData({ mark: before, doubt, wasSilent }: Known, now: Mark): boolean {
  if (before?.status.header.memberId !== now.status.header.memberId) return false;
  // A member's term never falls. (Raft §5.1)
  if (now.status.term < before.status.term) return true;
  if (before.dataId !== null && now.dataId !== null) return before.dataId !== now.dataId;
  // The new cluster's numbers soon pass the old ones, so an earlier sign still counts.
  const wasLost = doubt?.isLost && doubt.mark.status.header.clusterId === now.status.header.clusterId;
  if (wasLost) return true;
  // etcd reports the term that it has applied, so a member that keeps running can name a new leader in the old term.
  return now.isEtcd && (hasLostEntries(before.status, now.status) ||
    (wasSilent && hasTwoLeaders(before.status, now.status)));
}

/** A committed entry is never lost, but a member that restarts has yet to learn of it, and to apply it. */
function hasLostEntries(before: Status, now: Status): boolean {
  const hasCaughtUp = now.leader !== null && (now.applied ?? now.index) >= now.index;
  return hasCaughtUp && (now.index < before.index || now.header.revision < before.header.revision);
}

/** A term has at most one leader. (Raft §5.2) */
function hasTwoLeaders(before: Status, now: Status): boolean {
  const areKnown = before.leader !== null && now.leader !== null;
  return areKnown && now.term === before.term && now.leader !== before.leader;
}

/** A member that appears later than the page may belong to either history. */
function isStranger({ mark: before, wasSilent }: Known, now: Mark): boolean {
  return before === null ? wasSilent : before.status.header.memberId !== now.status.header.memberId;
}

function accept(known: Known, mark: Mark): void {
  const before = known.mark;
  const isSameMember = before?.status.header.memberId === mark.status.header.memberId;
  // A reply lacks the data's ID if the request for it has failed.
  known.mark = { ...mark, dataId: mark.dataId ?? (isSameMember ? before.dataId : null) };
  known.doubt = null;
  known.wasSilent = false;
}
