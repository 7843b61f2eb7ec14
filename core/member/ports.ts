// The disk and the network that a host provides for a member. They use callbacks instead of promises, so that
// the simulator can complete a write at an exact virtual time.

import type { DiskWrite } from "../base/disk.ts";
import type { MemberId } from "../base/ids.ts";
import type { Message } from "./raft/message.ts";
import type { MemberAddress } from "./io.ts";
import type { Reason } from "../base/reason.ts";

/** @param isDraftDiscarded whether the disk has removed the write's `draft` for lack of space. */
export type OnWritten = (isDraftDiscarded?: boolean) => void;

export interface Disk {
  /**
   * Makes the write durable, then calls `onWritten`, but never before this call returns. Writes come one at a
   * time and complete in order. A disk that fails calls `onFailed` instead, once, and accepts no further
   * write. The member then stops for good: after a failed sync, a second one may report success although data
   * is lost. A lack of space is no failure if removing the write's `draft` helps.
   */
  write(write: DiskWrite, onWritten: OnWritten, onFailed: (why: Reason) => void): void;
  /** Set by a host that imitates etcd, whose leader does nothing else while a slow write is in flight. */
  blocksLeader?(): boolean;
  close(): void;
}

export interface Network {
  /**
   * May lose, delay, repeat and reorder frames; never blocks, never throws. A frame is one raftpb.Message, or
   * one peer request of wire/peer_request_codec.ts, which begins with a zero byte and which only Flotilla
   * members understand.
   */
  send(to: MemberId, frame: Uint8Array): void;
  /** Sends a message within the process, without encoding it. Only in-process networks implement this. */
  sendMessage?(message: Message): void;
  /** Sends an append. If omitted, appends go through `send`. */
  sendAppend?(message: Message): void;
  /** Sends a leader's heartbeat. If omitted, heartbeats go through `send`. */
  sendHeartbeat?(message: Message): void;
  /**
   * Sends a snapshot message of any size. If omitted, snapshots go through `send` and are limited to
   * MESSAGE_BYTES_MAX.
   */
  sendSnapshot?(message: Message): void;
  /**
   * The peers that count as connected, which is how etcd judges a membership change. If omitted, a member goes by
   * the messages that it has received, so a crashed peer counts as up for two election timeouts.
   */
  connectedPeers?(): readonly MemberId[];
  /** Replaces the list of members to keep connections to. */
  setPeers(members: readonly MemberAddress[]): void;
  close(): void;
}
