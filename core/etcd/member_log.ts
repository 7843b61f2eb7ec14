// What a running member logs about itself, with etcd's texts: changes of the leader and of the members, saved
// snapshots, finished compactions, and the cluster's version. (raft/node.go, etcdserver,
// etcdserver/api/membership/cluster.go)

import { type ClusterId, type MemberId, shortId } from "../base/ids.ts";
import type { MemberAddress, Output } from "../member/io.ts";
import type { Member } from "../member/member.ts";
import { withoutPatch } from "../base/versions.ts";

/** Where lines go. `structured` has etcd's own text and fields, for lines of JSON. */
export interface LogLines {
  info(part: string, line: string, structured?: LogFields): void;
  error(part: string, line: string, structured?: LogFields): void;
}

export interface LogFields {
  readonly msg: string;
  readonly [field: string]: unknown;
}

export class MemberLog {
  readonly #log: LogLines;
  readonly #member: Member;
  readonly #name: string;
  readonly #cluster: string;
  #leads = false;
  #leader: MemberId | null = null;
  #leaderChangeCount = 0;
  readonly #known = new Map<MemberId, readonly string[]>();
  #snapshotIndex: number;
  /** A snapshot from the leader replaces it. */
  #machine: Member["machine"];
  #compacted: number;
  #isServing = false;
  #clusterVersion: string | null = null;

  constructor(log: LogLines, member: Member, { name, clusterId }: { name: string; clusterId: ClusterId }) {
    this.#log = log;
    this.#member = member;
    this.#name = name;
    this.#cluster = shortId(clusterId);
    this.#snapshotIndex = member.snapshotIndex;
    this.#machine = member.machine;
    this.#compacted = member.machine.kv.compactRevision;
  }

  /** How often this member has got another leader since its start. */
  get leaderChangeCount(): number {
    return this.#leaderChangeCount;
  }

  /** Call this after each step of the member. */
  onStep(outputs: readonly Output[]): void {
    this.#logRole();
    for (const output of outputs) {
      if (output.kind === "peers") this.#logMembers(output.members);
      else if (output.kind === "skipped") this.#logSkipped(output);
      else if (output.kind === "snapshotFailed") this.#logFailedSnapshot(output);
    }
    this.#logStorage();
    if (this.#isServing) this.#logVersion();
  }

  /**
   * Call this when the member serves clients. The version that it has in common with the others is logged
   * from then on.
   */
  serving(): void {
    this.#isServing = true;
    this.#logVersion();
  }

  #logRole(): void {
    const { leads, leader, term } = this.#member, id = shortId(this.#member.id);
    if (leads !== this.#leads) {
      this.#leads = leads;
      this.#log.info("raft", `${this.#name} ${leads ? "became leader" : "stepped down"} at term ${term}`, {
        msg: `${id} became ${leads ? "leader" : "follower"} at term ${term}`,
      });
    }
    if (leader === this.#leader) return;
    if (leader !== null) this.#leaderChangeCount += 1;
    this.#log.info("raft", `raft.node: ${id} ${leaderChange(this.#leader, leader)} at term ${term}`);
    this.#leader = leader;
  }

  #logMembers(members: readonly MemberAddress[]): void {
    for (const { id, peerUrls: urls } of members) {
      const isKnown = this.#known.has(id);
      this.#known.set(id, urls);
      if (!isKnown) {
        this.#logMember("added", id, { "added-peer-id": shortId(id), "added-peer-peer-urls": urls });
      }
    }
    const present = new Set(members.map(({ id }) => id));
    for (const [id, urls] of this.#known) {
      // A member that starts for the first time knows all others before the log has added them one by one.
      if (present.has(id) || !this.#member.isRemoved(id)) continue;
      this.#logMember("removed", id, {
        "removed-remote-peer-id": shortId(id),
        "removed-remote-peer-urls": urls,
      });
      this.#known.delete(id);
    }
  }

  #logMember(change: "added" | "removed", id: MemberId, fields: Readonly<Record<string, unknown>>): void {
    const urls = this.#known.get(id) ?? [];
    const place = change === "added" ? `[${urls.join(" ")}] to` : "from";
    this.#log.info(
      "etcdserver/membership",
      `${change} member ${shortId(id)} ${place} cluster ${this.#cluster}`,
      {
        msg: `${change} member`,
        "cluster-id": this.#cluster,
        "local-member-id": shortId(this.#member.id),
        ...fields,
      },
    );
  }

  #logSkipped({ index, why }: Extract<Output, { kind: "skipped" }>): void {
    const structured = { msg: "skipped a committed entry", index, error: why };
    this.#log.error("etcdserver", `skipped committed entry ${index}: ${why}`, structured);
  }

  #logFailedSnapshot({ index, from }: Extract<Output, { kind: "snapshotFailed" }>): void {
    const error = "no space left on device";
    const [what, effect] = from === null
      ? ["a snapshot", "the log on disk is kept, and goes on growing"]
      : [`the snapshot from ${shortId(from)}`, "this member cannot catch up"];
    this.#log.error(
      "etcdserver",
      `failed to save ${what} at index ${index}: ${error}; ${effect}. Free room for a copy of the database`,
      { msg: "failed to save snapshot", index, error },
    );
  }

  #logStorage(): void {
    const { snapshotIndex, machine } = this.#member, { kv } = machine;
    if (machine !== this.#machine) {
      this.#machine = machine;
      this.#snapshotIndex = snapshotIndex;
      this.#log.info("etcdserver", `applied snapshot at index ${snapshotIndex}`, {
        msg: "applied snapshot",
        "incoming-leader-snapshot-index": snapshotIndex,
      });
    } else if (snapshotIndex !== this.#snapshotIndex) {
      this.#snapshotIndex = snapshotIndex;
      const structured = { msg: "saved snapshot", "snapshot-index": snapshotIndex };
      this.#log.info("etcdserver", `saved snapshot at index ${snapshotIndex}`, structured);
    }
    const { compactRevision, isCompacting } = kv;
    if (compactRevision === this.#compacted || isCompacting) return;
    this.#compacted = compactRevision;
    const structured = { msg: "finished scheduled compaction", "compact-revision": compactRevision };
    this.#log.info("mvcc", `finished scheduled compaction at ${compactRevision}`, structured);
  }

  #logVersion(): void {
    const { clusterVersion } = this.#member.machine;
    if (clusterVersion === null || clusterVersion === this.#clusterVersion) return;
    const to = withoutPatch(clusterVersion);
    const from = this.#clusterVersion && withoutPatch(this.#clusterVersion);
    this.#clusterVersion = clusterVersion;
    if (from === null) {
      const structured = { msg: "set initial cluster version", "cluster-version": to };
      this.#log.info("etcdserver/membership", `set the initial cluster version to ${to}`, structured);
    } else {
      const structured = { msg: "updated cluster version", from, to };
      this.#log.info(
        "etcdserver/membership",
        `updated the cluster version from ${from} to ${to}`,
        structured,
      );
    }
    const structured = { msg: "enabled capabilities for version", "cluster-version": to };
    this.#log.info("etcdserver/api", `enabled capabilities for version ${to}`, structured);
  }
}

/** In etcd's words. (raft/node.go) */
function leaderChange(before: MemberId | null, now: MemberId | null): string {
  if (now === null) return `lost leader ${shortId(before!)}`;
  return before === null
    ? `elected leader ${shortId(now)}`
    : `changed leader from ${shortId(before)} to ${shortId(now)}`;
}
