// The snapshot that a leader sends to a member that is too far behind, as etcd's members send it and as ours
// do:
//
//   ours    one message whose data is the whole state
//   etcd's  a message whose data is the tree of the v2 store, with the members in it; then the database
//           (etcdserver/snapshot_merge.go, rafthttp/snapshot_sender.go)

import { utf8 } from "../../base/bytes.ts";
import { type MemberId, shortId } from "../../base/ids.ts";
import { Alarms } from "../../member/replication/alarms.ts";
import type { MemberInfo } from "../../member/io.ts";
import { StateMachine } from "../../member/replication/state_machine.ts";
import { machineOf, snapshotOf } from "../../member/replication/state_snapshot.ts";
import type { Message } from "../../member/raft/message.ts";
import type { ConfState } from "../../member/raft/types.ts";
import { encodeMessage } from "../../member/wire/peer_codec.ts";
import type { PasswordHasher } from "./auth_buckets.ts";
import type { Steps } from "../../base/steps.ts";
import type { ByteSource } from "./bbolt_writer.ts";
import { decodeBackend, planBackend } from "./etcd_backend.ts";
import { membersOfV2Store } from "./etcd_dir.ts";
import { type InvalidFile, invalidFile, isInvalidFile } from "./invalid_file.ts";

export interface EtcdSnapshot {
  readonly kind: "etcdSnapshot";
  /** A raftpb.Message. */
  readonly message: Uint8Array;
  /** Lays out a bbolt file, whose bytes are created as they are sent. */
  readonly database: Steps<ByteSource>;
}

/** @param message a snapshot message of ours. */
export function toEtcdSnapshot(message: Message, hashOf?: PasswordHasher): EtcdSnapshot | InvalidFile {
  if (message.snapshot === null) return invalidFile("the message has no snapshot");
  const { meta } = message.snapshot;
  const machine = machineOf(message.snapshot);
  if (machine === null) return invalidFile("the snapshot's state cannot be read");
  const confState = withReceiver(meta.confState, message.to);
  const snapshot = { meta: { ...meta, confState }, data: v2StoreOf(machine) };
  return {
    kind: "etcdSnapshot",
    message: encodeMessage({ ...message, snapshot }),
    database: planBackend(machine, { hashOf, place: { term: meta.term, confState } }),
  };
}

/**
 * A member that joined after this snapshot is not in its configuration, and etcd ignores a snapshot that does
 * not name its receiver. As a learner it has no vote, until it applies the entry that has added it.
 */
function withReceiver(confState: ConfState, receiver: MemberId): ConfState {
  const { voters, learners, votersOutgoing } = confState;
  if ([...voters, ...learners, ...votersOutgoing].includes(receiver)) return confState;
  return { ...confState, learners: [...learners, receiver].sort() };
}

/**
 * @param message as etcd sends it: its data is the v2 store.
 * @returns a snapshot message of ours.
 */
export function fromEtcdSnapshot(message: Message, database: Uint8Array): Message | InvalidFile {
  if (message.snapshot === null) return invalidFile("the message has no snapshot");
  const { meta, data } = message.snapshot;
  const members = membersOfV2Store(data);
  if (members.kind === "malformed") return invalidFile(`its list of members cannot be read: ${members.why}`);
  const state = decodeBackend(database);
  if (isInvalidFile(state)) return state;
  const alarms = new Alarms(state.alarms);
  const machine = new StateMachine({ ...state, members: members.list, alarms, applied: meta.index });
  return { ...message, snapshot: snapshotOf(machine, meta) };
}

/** A node of the v2 store as etcd writes it: a text, or a directory. */
interface V2Node {
  readonly Path: string;
  readonly CreatedIndex: number;
  readonly ModifiedIndex: number;
  /** Go's zero time: never. */
  readonly ExpireTime: "0001-01-01T00:00:00Z";
  readonly Value: string;
  readonly Children: Readonly<Record<string, V2Node>> | null;
}

type Tree = { readonly [name: string]: Tree | string };

/** The members below /0, where etcd's members look for them. */
function v2StoreOf({ members, clusterVersion }: StateMachine): Uint8Array {
  const { members: present, removed } = members.capture();
  const tree: Tree = {
    0: {
      members: Object.fromEntries(present.map((member) => [shortId(member.id), memberNode(member)])),
      removed_members: Object.fromEntries(removed.map((id) => [shortId(id), "removed"])),
      ...(clusterVersion === null ? {} : { version: clusterVersion }),
    },
    1: {},
  };
  return utf8(JSON.stringify({ Root: nodeOf("/", tree), CurrentIndex: 0, CurrentVersion: 2 }));
}

function memberNode({ name, peerUrls, clientUrls, isLearner }: MemberInfo): Tree {
  const raftAttributes = JSON.stringify({ peerURLs: peerUrls, ...(isLearner ? { isLearner } : {}) });
  const hasStarted = name !== "" || clientUrls.length > 0;
  return {
    raftAttributes,
    ...(hasStarted ? { attributes: JSON.stringify({ name, clientURLs: clientUrls }) } : {}),
  };
}

function nodeOf(path: string, content: Tree | string): V2Node {
  const isText = typeof content === "string";
  const below = path === "/" ? "" : path;
  return {
    Path: path,
    CreatedIndex: 0,
    ModifiedIndex: 0,
    ExpireTime: "0001-01-01T00:00:00Z",
    Value: isText ? content : "",
    Children: isText ? null : Object.fromEntries(
      Object.entries(content).map(([name, one]) => [name, nodeOf(`${below}/${name}`, one)]),
    ),
  };
}
