// Reads the data directory of a real etcd 3.4, so that a Flotilla member can start from it with the same
// member id, cluster, log and data. A member also starts this way from the result of `etcdctl snapshot
// restore`.
//
//   member/wal/<sequence>-<index>.wal   the log                                      (etcd_wal.ts)
//   member/snap/<term>-<index>.snap     snappb.Snapshot around a raftpb.Snapshot, whose data is the tree of etcd's v2
//                                       store, with the member list
//   member/snap/db                      the database: keys and leases                (etcd_backend.ts)
//   member/snap/<index>.snap.db         a database from the leader, not yet installed
//
// The snapshot S, the database D and the end of the log are at indexes S <= D <= end. Keys are read from D.
// The member list is read from S, and the log's changes up to D are applied to it. The entries after D stay
// in the log, and the member applies them.

import type { DiskImage, DiskOp } from "../../base/disk.ts";
import { fromUtf8 } from "../../base/bytes.ts";
import { crc32c } from "../../base/crc32c.ts";
import type { LogIndex, MemberId } from "../../base/ids.ts";
import { Alarms } from "../../member/replication/alarms.ts";
import { ClusterMembers, LEARNER_COUNT_MAX } from "../../member/membership/cluster_members.ts";
import type { MemberInfo } from "../../member/io.ts";
import { changeOf } from "../../member/membership/membership_entry.ts";
import type { RecoveredLog } from "../../member/replication/consensus_state.ts";
import { StateMachine } from "../../member/replication/state_machine.ts";
import type { Entry, Snapshot } from "../../member/raft/types.ts";
import { hex16, type WalIdentity } from "../../member/wal/segment.ts";
import { decodeOrExplain, MalformedBytes } from "../../member/wire/malformed.ts";
import { readConfChange } from "../../member/wire/conf_change_codec.ts";
import { readAttributesJson } from "../../member/wire/member_context.ts";
import { decodeSnapshot } from "../../member/wire/peer_codec.ts";
import { decodeLogCommand } from "../../member/wire/request_codec.ts";
import { type BackendState, decodeBackend } from "./etcd_backend.ts";
import { type EtcdSegment, type EtcdWal, isEtcdSegment, readEtcdWal } from "./etcd_wal.ts";
import { ProtoFields } from "../../member/wire/proto_fields.ts";
import { firstOps, snapshotOf } from "./restored_log.ts";
import { type InvalidFile, invalidFile, isInvalidFile } from "./invalid_file.ts";

const SEGMENT_NAME = /^wal\/([0-9a-f]{16})-([0-9a-f]{16})\.wal$/;
const SNAPSHOT_NAME = /^snap\/[0-9a-f]{16}-[0-9a-f]{16}\.snap$/;
const DATABASE = "snap/db";

/** The member of an etcd data directory. */
export interface EtcdMember {
  readonly kind: "etcdMember";
  readonly identity: WalIdentity;
  readonly log: RecoveredLog;
  /** The keys and members of the snapshot, for the host's log message. */
  readonly machine: StateMachine;
}

/** Whether these files are etcd's and not Flotilla's, and must be read by `readEtcdDir`. */
export function holdsEtcdData(image: DiskImage): boolean {
  return segmentsOf(image).some(({ bytes }) => isEtcdSegment(bytes));
}

/**
 * The operations that write this member to an empty disk. It must not be the disk that it was read from,
 * because some file names are equal.
 */
export function importedDisk(member: EtcdMember): DiskOp[] {
  return firstOps(member.identity, member.log);
}

/**
 * @param image the files of DATA/member: "wal/…", "snap/…".
 * @returns the member, or the reason why it cannot be read, as a sentence that names the file. Never throws
 * for invalid bytes.
 */
export function readEtcdDir(image: DiskImage, learnerCountMax = LEARNER_COUNT_MAX): EtcdMember | InvalidFile {
  const segments = segmentsOf(image);
  const wal = gapIn(segments) ?? readEtcdWal(segments);
  if (isInvalidFile(wal)) return wal;
  const base = newestSnapshot(image, wal);
  if (isInvalidFile(base)) return base;
  const entries = entriesAfter(base.index, wal.entries);
  if (isInvalidFile(entries)) return entries;
  const database = openDatabase(image, base.index);
  if (isInvalidFile(database)) return database;

  const { applied } = database;
  const lastIndex = entries.at(-1)?.index ?? base.index;
  if (applied < base.index) {
    return invalidFile(
      `${DATABASE} stands at entry ${applied}, behind the snapshot at ${base.index}: start etcd on it once`,
    );
  }
  if (applied > lastIndex) {
    return invalidFile(`${DATABASE} stands at entry ${applied}, and the log ends at ${lastIndex}`);
  }
  for (const entry of entries) {
    if (entry.index > applied) break;
    applyToMembers(base.members, entry, learnerCountMax);
  }
  restoreNames(base.members, wal.entries.filter(({ term }) => term === 1));
  const alarms = new Alarms(database.alarms);
  const machine = new StateMachine({ ...database, members: base.members, alarms });
  const term = applied === base.index ? base.term : entries[applied - base.index - 1]!.term;
  const later = entries.slice(applied - base.index);
  const password = later.find(holdsPassword);
  if (password) {
    return invalidFile(
      `entry ${password.index} of the log holds a password that ${DATABASE} does not know yet: start etcd on it once`,
    );
  }
  return {
    kind: "etcdMember",
    identity: wal.identity,
    log: {
      hardState: hardStateFor(wal, { applied, lastTerm: later.at(-1)?.term ?? term }),
      snapshot: applied === 0 ? null : snapshotOf(machine, term),
      entries: later,
    },
    machine,
  };
}

/** Sorted by name, so the oldest is first. */
function segmentsOf(image: DiskImage): EtcdSegment[] {
  return [...image]
    .filter(([file]) => SEGMENT_NAME.test(file))
    .map(([file, bytes]) => ({ file, bytes }))
    .sort((a, b) => (a.file < b.file ? -1 : 1));
}

function gapIn(segments: readonly EtcdSegment[]): InvalidFile | null {
  const sequences = segments.map(({ file }) => parseInt(SEGMENT_NAME.exec(file)![1]!, 16));
  const gap = sequences.findIndex((sequence, i) => i > 0 && sequence !== sequences[i - 1]! + 1);
  return gap < 0 ? null : invalidFile(`the log misses a file before ${segments[gap]!.file}`);
}

/** The start of the member list: a snapshot, or the beginning of the log. */
interface Base {
  readonly kind: "base";
  readonly index: LogIndex;
  readonly term: number;
  readonly members: ClusterMembers;
}

/** The newest snapshot that is valid and has a record in the log. (LoadNewestAvailable) */
function newestSnapshot(image: DiskImage, wal: EtcdWal): Base | InvalidFile {
  const files = [...image.keys()].filter((file) => SNAPSHOT_NAME.test(file)).sort().reverse();
  for (const file of files) {
    const snapshot = readSnapshot(image.get(file)!);
    if (snapshot === null) continue;
    const { index, term } = snapshot.meta;
    const isMarked = wal.snapshots.some((mark) => mark.index === index && mark.term === term);
    if (!isMarked || index > wal.hardState.commit) continue;
    const members = membersOfV2Store(snapshot.data);
    if (members.kind === "malformed") {
      return invalidFile(`${file}: its list of members cannot be read: ${members.why}`);
    }
    return { kind: "base", index, term, members: members.list };
  }
  return { kind: "base", index: 0, term: 0, members: new ClusterMembers() };
}

function readSnapshot(bytes: Uint8Array): Snapshot | null {
  const fields = ProtoFields.read(bytes);
  if (fields === null || BigInt(crc32c(fields.bytes(2))) !== fields.uint64(1)) return null;
  const snapshot = decodeSnapshot(fields.bytes(2));
  return "meta" in snapshot ? snapshot : null;
}

/** A node of etcd's v2 store, which is a tree of texts. */
interface V2Node {
  readonly Value?: unknown;
  readonly Children?: Readonly<Record<string, V2Node>> | null;
}

/** The members below /0/members and /0/removed_members. (membership: membersFromStore) */
export function membersOfV2Store(data: Uint8Array) {
  return decodeOrExplain(() => {
    const store = JSON.parse(fromUtf8(data)) as { readonly Root?: V2Node } | null;
    const cluster = childrenOf(store?.Root)["0"];
    const members = Object.entries(childrenOf(childrenOf(cluster)["members"])).map(
      ([id, node]): MemberInfo => {
        const { raftAttributes, attributes } = childrenOf(node);
        const raft = JSON.parse(String(raftAttributes?.Value)) as { peerURLs?: unknown; isLearner?: unknown };
        if (!Array.isArray(raft.peerURLs)) throw new MalformedBytes(`member ${id} has no peer URLs`);
        const { name, clientUrls } = readAttributesJson(attributes ? String(attributes.Value) : "{}");
        return {
          id: memberIdOfText(id),
          name,
          peerUrls: raft.peerURLs.map(String),
          clientUrls,
          isLearner: raft.isLearner === true,
        };
      },
    );
    const removed = Object.keys(childrenOf(childrenOf(cluster)["removed_members"])).map(memberIdOfText);
    return { kind: "members" as const, list: new ClusterMembers({ members, removed }) };
  });
}

function childrenOf(node: V2Node | undefined): Readonly<Record<string, V2Node>> {
  const children = node?.Children ?? {};
  if (typeof children !== "object") throw new MalformedBytes("a node without children");
  return children;
}

function memberIdOfText(text: string): MemberId {
  if (!/^[0-9a-f]{1,16}$/.test(text) || /^0+$/.test(text)) throw new MalformedBytes(`member id "${text}"`);
  return text.padStart(16, "0") as MemberId;
}

/** The valid entries after `index`, without a gap. Overwritten entries are left out. (WAL.ReadAll) */
function entriesAfter(index: LogIndex, written: readonly Entry[]): Entry[] | InvalidFile {
  const entries: Entry[] = [];
  for (const entry of written) {
    const place = entry.index - index - 1;
    if (place < 0) continue;
    if (place > entries.length) {
      return invalidFile(
        `the log goes on at entry ${entry.index} after ${index + entries.length}: it misses some`,
      );
    }
    entries.length = place;
    entries.push(entry);
  }
  return entries;
}

type Database = Omit<BackendState, "kind" | "members" | "removed">;

/** A member that has not written to its database yet. */
function emptyDatabase(): Database {
  return { ...new StateMachine(), alarms: [], keptDeletionsAt: 0 };
}

function openDatabase(image: DiskImage, snapshotIndex: LogIndex): Database | InvalidFile {
  // A crash may have happened between receiving the leader's database and installing it.
  // (recoverSnapshotBackend)
  const sent = `snap/${hex16(snapshotIndex)}.snap.db`;
  const own = image.get(DATABASE);
  if (own === undefined && !image.has(sent)) {
    if (snapshotIndex > 0) return invalidFile(`there is no ${DATABASE}`);
    return emptyDatabase();
  }
  const state = own === undefined ? null : decodeBackend(own);
  const isBehind = state === null || (!isInvalidFile(state) && state.applied < snapshotIndex);
  const file = isBehind && image.has(sent) ? sent : DATABASE;
  const chosen = file === sent ? decodeBackend(image.get(sent)!) : state!;
  if (isInvalidFile(chosen)) return invalidFile(`${file}: ${chosen.reason}`);
  // Before its first key, a database holds at most leases, and the log grants those again.
  return chosen.applied === 0 ? { ...emptyDatabase(), auth: chosen.auth } : chosen;
}

/**
 * etcd's log holds a new password in plain text until the database has its hash. Flotilla's log never does.
 */
function holdsPassword({ kind, data }: Entry): boolean {
  if (kind !== "normal" || data.length === 0) return false;
  const command = decodeLogCommand(data);
  if (command.kind === "malformed") return false;
  const { request } = command;
  const setsPassword = (request.kind === "userAdd" && !request.noPassword) ||
    request.kind === "userChangePassword";
  // Since 3.5 the log has the hash.
  return setsPassword && !request.passwordHash.startsWith("$2");
}

/** etcd's restore writes the members' names only into the entries that add them, which its snapshot covers. */
function restoreNames(members: ClusterMembers, firstEntries: readonly Entry[]): void {
  const founders = new ClusterMembers();
  for (const entry of firstEntries) applyToMembers(founders, entry, LEARNER_COUNT_MAX);
  for (const { id, name } of founders.list()) {
    if (members.get(id)?.name === "") members.publish(id, name, []);
  }
}

/** Applies an entry to the member list. Its other effects are in the database already. */
function applyToMembers(members: ClusterMembers, { kind, data }: Entry, learnerCountMax: number): void {
  if (data.length === 0) return;
  if (kind === "normal") {
    const command = decodeLogCommand(data);
    if (command.kind === "malformed" || command.request.kind !== "publish") return;
    members.publish(command.request.member, command.request.name, command.request.clientUrls);
    return;
  }
  const confChange = decodeOrExplain(() => readConfChange(kind, data));
  if ("kind" in confChange) return;
  const change = changeOf(confChange);
  if (change !== null) members.apply(change, learnerCountMax);
}

/**
 * The last hard state in the log. A crash may have lost it although the entries that it refers to are there.
 */
function hardStateFor(
  { hardState }: EtcdWal,
  { applied, lastTerm }: { applied: LogIndex; lastTerm: number },
): RecoveredLog["hardState"] {
  const { term, vote, commit } = hardState;
  const isBehind = lastTerm > term;
  return {
    term: isBehind ? lastTerm : term,
    vote: isBehind ? null : vote,
    commit: Math.max(commit, applied),
  };
}
