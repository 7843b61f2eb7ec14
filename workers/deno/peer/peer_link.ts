// The connection to one other member. As in etcd, each side dials the stream on which it *receives*. Messages
// to the peer go over the stream that the peer has opened at this member's port. Messages from the peer
// arrive on the stream that this member has opened at the peer's port.
//
//      this member                                    the peer
//      port  ◀──── GET /raft/stream/message/<peer> ──── dials      (the response body: messages to the peer)
//      dials ──── GET /raft/stream/message/<this> ────▶ port       (the response body: messages from the peer)
//
// etcd sends appends on a separate stream with a shorter encoding (append_stream.ts). Here all messages use
// this one, in order. Until the peer has dialled, messages are sent by POST /raft. A snapshot always has its
// own request, so that other messages do not wait for it.
//
// Raft tolerates losses, so nothing is queued for later: a message that cannot be sent now is dropped and
// counted.

import type http from "node:http";
import type net from "node:net";
import type { StructuredLine } from "../process/log.ts";
import type { TlsSides } from "../credentials/tls_files.ts";
import { type LogIndex, type MemberId, shortId } from "#core/base/ids.ts";
import { isInvalidFile } from "#core/etcd/snapshot/mod.ts";
import type { MemberAddress } from "#core/member/io.ts";
import type { Message } from "#core/member/raft/message.ts";
import { encodeMessage } from "#core/member/wire/peer_codec.ts";
import type { Snapshot } from "#core/member/raft/types.ts";
import {
  decodePeerRequest,
  encodePeerRequest,
  type ForwardedResponse,
  isPeerRequestFrame,
} from "#core/member/wire/peer_request_codec.ts";
import {
  chunkOf,
  FrameReader,
  HEARTBEAT_MS,
  isLinkHeartbeat,
  LAST_CHUNK,
  LENGTH_BYTES,
  LINK_HEARTBEAT,
  SILENCE_MS_MAX,
} from "./peer_frames.ts";
import type { Program } from "./etcd_peers.ts";
import { AppendPace } from "./append_pace.ts";
import { EntryPace } from "./entry_pace.ts";
import { askLeader } from "./leader_requests.ts";
import { openPeerStream, type PeerStream } from "./peer_stream.ts";
import { requestPeer } from "./peer_target.ts";
import { PeerTraffic } from "./peer_traffic.ts";
import { RepeatedAcks } from "./repeated_acks.ts";
import type { ResponseHead } from "./response_reader.ts";
import { type Body, bodyForEtcd, bodyForFlotilla, writeBody } from "./snapshot_transfer.ts";
import { PeerLeadership } from "./peer_leadership.ts";

/** What a member's links report to it. */
export interface LinkEvents {
  /** A message from a peer. */
  readonly onFrame: (frame: Uint8Array, from: MemberId) => void;
  /** A peer cannot be reached any more. Called once until it can. */
  readonly onUnreachable: (peer: MemberId) => void;
  readonly onSnapshotSent: (peer: MemberId, ok: boolean) => void;
  /** A peer reports that this member was removed. */
  readonly onRemoved: () => void;
  /** A peer has shown what it is. Called before its messages are passed on. */
  readonly onProgram?: (peer: MemberId, program: Program) => void;
  /** Whether to exchange messages with a real etcd of this version. Left out: with any. */
  readonly admitsEtcd?: (version: string) => boolean;
  /** Called after a connection was rejected because `admitsEtcd` returned false. */
  readonly onEtcdRefused?: (version: string) => void;
  /** Writes a line to the log. */
  readonly info: (line: string, structured?: StructuredLine) => void;
  readonly warn: (line: string, structured?: StructuredLine) => void;
}

/** Shared by all links of a member. */
export interface LinkContext {
  /** Headers that identify this member: etcd's X-Server-From, X-Etcd-Cluster-ID and others. */
  readonly headers: Readonly<Record<string, string>>;
  readonly localId: MemberId;
  /** This member's certificate for its peers; null when there is none. */
  readonly tls: TlsSides | null;
  /** How long the leader may batch entries for this member; 0 disables batching. */
  readonly entriesEveryMs: number;
  readonly events: LinkEvents;
}

/** Bytes that may wait for a slow peer: a few full appends. Further messages are dropped. */
const QUEUED_BYTES_MAX = 32 * 1024 * 1024;
/** Messages sent by POST at the same time. Further ones are dropped. (etcd's pipelineBufSize) */
const POSTS_MAX = 64;
/** Largest frame on a stream: an append of at most 1 MiB, or a single entry of the largest request. */
export const STREAM_FRAME_BYTES_MAX = 128 * 1024 * 1024;
/**
 * The time between attempts to connect doubles between these limits. It varies, so that members do not dial
 * at the same time.
 */
const REDIAL_MS_MIN = 50;
const REDIAL_MS_MAX = 500;
const SNAPSHOT_MS_MAX = 60_000;

/** An open stream has missed a heartbeat after this long. */
const QUIET_MS_MAX = HEARTBEAT_MS + 500;

/** Silence is counted in steps of this length, so that a pause of this process does not count against the peer. */
const QUIET_STEP_MS = 200;

/** Of the stream that this member dials. "otherMember": the URL leads to another member of this cluster. */
export type LinkState = "up" | "silent" | "otherMember" | "down";

export class PeerLink {
  readonly peer: MemberId;
  readonly traffic = new PeerTraffic();
  readonly leadership = new PeerLeadership();
  /** Changes whenever another process may have taken the peer's place. */
  connection = 0;
  readonly #context: LinkContext;
  #urls: readonly string[];
  #urlAt = 0;
  /**
   * The socket of the response to the peer's GET, after its headers. Messages to the peer are written here.
   */
  #outgoing: net.Socket | null = null;
  #attachedAtMs = -Infinity;
  #batch: Uint8Array[] = [];
  #batchBytes = 0;
  readonly #appendPace = new AppendPace((append) => this.send(encodeMessage(append)));
  readonly #entryPace: EntryPace | null;
  readonly #repeatedAcks = new RepeatedAcks();
  /** The stream that this member has dialled. */
  #incoming: PeerStream | null = null;
  /** Heartbeats sent to the peer since it was last heard. */
  #silentBeatCount = 0;
  /** For how long this process has run since then. */
  #quietMs = 0;
  readonly #quietTimer = setInterval(() => this.#quietMs += QUIET_STEP_MS, QUIET_STEP_MS);
  /** When the stream last carried something; null unless the peer has accepted it. */
  #heardAtMs: number | null = null;
  #redialMs = REDIAL_MS_MIN;
  #redialTimer: ReturnType<typeof setTimeout> | null = null;
  readonly #heartbeatTimer: ReturnType<typeof setInterval>;
  readonly #posts = new Set<http.ClientRequest>();
  /** Neither the stream nor POST works, and the member was informed. */
  #unreachable = false;
  #lastError = "";
  /** The peer is a real etcd. */
  #isEtcd = false;
  /** Whether the open stream comes from a Flotilla member. */
  #isOurs = false;
  /** Called when the current or next dial is accepted, or has failed. */
  readonly #onDialled: (() => void)[] = [];
  #version: string | null = null;
  /** Injected faults: nothing may come from the peer, or go to it. */
  #isCutIn = false;
  #isCutOut = false;
  #closed = false;

  constructor(address: MemberAddress, context: LinkContext) {
    this.peer = address.id;
    this.#urls = address.peerUrls;
    this.#context = context;
    const { entriesEveryMs } = context;
    this.#entryPace = entriesEveryMs > 0 ? new EntryPace(entriesEveryMs, (frame) => this.#send(frame)) : null;
    this.#heartbeatTimer = setInterval(() => this.#sendHeartbeat(), HEARTBEAT_MS);
    this.#dial();
  }

  /** The etcd release that the peer names; null until it has answered once. */
  get version(): string | null {
    return this.#version;
  }

  get state(): LinkState {
    if (this.#heardAtMs === null) return this.#lastError.startsWith("answered 412") ? "otherMember" : "down";
    return performance.now() - this.#heardAtMs > QUIET_MS_MAX ? "silent" : "up";
  }

  get connected(): boolean {
    return this.#outgoing !== null;
  }

  /**
   * Whether the peer's stream is open and has missed no heartbeat. A peer that has just returned counts before
   * this member has redialled.
   */
  get isActive(): boolean {
    if (this.#isCutIn || this.#isCutOut) return false;
    const hasJustDialled = this.connected && performance.now() - this.#attachedAtMs < 2 * REDIAL_MS_MAX;
    const isHeard = this.#heardAtMs !== null && this.#quietMs <= QUIET_MS_MAX;
    return isHeard || hasJustDialled;
  }

  get urls(): readonly string[] {
    return this.#urls;
  }

  /** The URL to try now; "" when the peer has none. */
  get #url(): string {
    return this.#urls[this.#urlAt % this.#urls.length] ?? "";
  }

  /** Call this when the peer's URLs may have changed. */
  setUrls(urls: readonly string[]): void {
    if (urls.join() === this.#urls.join()) return;
    this.#urls = urls;
    this.#urlAt = 0;
    this.#hangUp(null);
  }

  /** Closes the connections of a direction that is cut, and opens none until it is mended. */
  setCuts({ isCutIn, isCutOut }: { readonly isCutIn: boolean; readonly isCutOut: boolean }): void {
    const isMended = this.#isCutIn && !isCutIn;
    [this.#isCutIn, this.#isCutOut] = [isCutIn, isCutOut];
    if (isCutIn) this.#hangUp("cut off by an injected fault");
    if (isMended) this.#dial();
    if (!isCutOut) return;
    this.#outgoing?.destroy();
    for (const post of this.#posts) post.destroy();
  }

  send(frame: Uint8Array): void {
    // A leader that batches its entries is always probing, so it needs every reply.
    const isWithheld = this.#entryPace?.hold(frame) ?? this.#repeatedAcks.isNeedless(frame, this.connection);
    if (!isWithheld) this.#send(frame);
  }

  #send(frame: Uint8Array): void {
    if (this.#isEtcd && isPeerRequestFrame(frame)) return this.#askEtcd(frame);
    if (this.#outgoing === null) return this.#postMessage(frame);
    if (this.#batchBytes + this.#outgoing.writableLength + frame.length > QUEUED_BYTES_MAX) {
      this.traffic.failureCount += 1;
      return;
    }
    // All messages of one step of the member are sent together.
    if (this.#batch.length === 0) queueMicrotask(() => this.#flush());
    this.#batch.push(frame);
    this.traffic.sentBytes += frame.length;
    this.#batchBytes += LENGTH_BYTES + frame.length;
  }

  /** An append may wait a moment for the next one. */
  sendAppend(append: Message): void {
    this.#appendPace.add(append);
  }

  /**
   * The peer has dialled. Messages go over this socket from now on, as chunks. A second dial replaces the
   * first.
   */
  attach(socket: net.Socket): void {
    const before = this.#outgoing;
    this.connection += 1;
    this.#outgoing = socket;
    this.#attachedAtMs = performance.now();
    this.#unreachable = false;
    before?.destroy();
    // A peer that has just started need not wait for this member's next attempt.
    if (this.#incoming === null && this.#version === null) this.#dial();
    socket.on("close", () => {
      if (this.#outgoing !== socket) return;
      this.#outgoing = null;
      this.#batch = [];
      this.#batchBytes = 0;
      this.#reportUnreachable();
    });
  }

  /** A peer posts a message if it has no stream, so one that seems to have a stream has restarted unnoticed. */
  onPost(): void {
    if (this.state === "silent") this.#hangUp(null);
  }

  /** Resolves when the peer was told that the stream ends. etcd logs an error when a stream breaks off. */
  close(): Promise<void> {
    this.#closed = true;
    this.traffic.close();
    this.#appendPace.clear();
    this.#entryPace?.clear();
    clearInterval(this.#heartbeatTimer);
    clearInterval(this.#quietTimer);
    if (this.#redialTimer !== null) clearTimeout(this.#redialTimer);
    this.#hangUp(null);
    for (const post of this.#posts) post.destroy();
    const stream = this.#outgoing;
    return stream === null ? Promise.resolve() : new Promise((resolve) => {
      stream.on("close", () => resolve());
      stream.end(LAST_CHUNK, () => stream.destroy());
    });
  }

  #flush(): void {
    const batch = this.#batch;
    this.#batch = [];
    this.#batchBytes = 0;
    if (batch.length > 0) this.#outgoing?.write(chunkOf(batch));
  }

  #sendHeartbeat(): void {
    this.#silentBeatCount += 1;
    if (this.#silentBeatCount * HEARTBEAT_MS > SILENCE_MS_MAX) {
      this.#hangUp(`silent for ${SILENCE_MS_MAX} ms`);
    }
    if (this.#outgoing !== null && this.#batch.length === 0) {
      this.#outgoing.write(chunkOf([LINK_HEARTBEAT]));
      const { headers } = this.#context;
      this.traffic.probeIfDue(() => this.#request("/raft/probing", { headers, agent: false }));
    }
  }

  #reportUnreachable(): void {
    if (this.#unreachable || this.#closed) return;
    this.#unreachable = true;
    this.#context.events.onUnreachable(this.peer);
  }

  // --- The peer's stream

  #dial(): void {
    if (this.#redialTimer !== null) clearTimeout(this.#redialTimer);
    if (this.#closed || this.#isCutIn) return;
    const { headers, localId, tls } = this.#context;
    const request = {
      path: `/raft/stream/message/${shortId(localId)}`,
      headers: { ...headers, "X-Raft-To": shortId(this.peer) },
    };
    const reader = new FrameReader(STREAM_FRAME_BYTES_MAX);
    this.#silentBeatCount = 0;
    this.#incoming = openPeerStream(this.#url, request, tls, {
      onHead: (head) => {
        if (head.status === 200) this.#onAccepted(head);
        else this.#hangUp(this.#refusedBecause(head));
      },
      onBody: (bytes) => this.#onStreamBytes(reader.take(bytes)),
      onEnd: (why) => this.#redialLater(why),
    });
    if (this.#incoming === null) this.#redialLater("invalid redirect URL");
  }

  /** Ends the stream that this member has dialled, and dials again. */
  #hangUp(why: string | null): void {
    if (this.#incoming === null) return;
    this.#incoming.close();
    this.#redialLater(why);
  }

  #onAccepted({ headers }: ResponseHead): void {
    this.connection += 1;
    this.#redialMs = REDIAL_MS_MIN;
    this.#heardAtMs = performance.now();
    this.#quietMs = 0;
    this.#version = headers.get("x-server-version") || this.#version;
    // etcd's streams begin without a content type.
    this.#isEtcd = !headers.has("content-type");
    this.#isOurs = !this.#isEtcd;
    this.#dialled();
    if (this.#isEtcd && this.#context.events.admitsEtcd?.(this.#version ?? "") === false) {
      this.#context.events.onEtcdRefused?.(this.#version ?? "");
      return this.#hangUp(null);
    }
    const program: Program = this.#isEtcd ? { kind: "etcd", version: this.#version } : { kind: "flotilla" };
    this.#context.events.onProgram?.(this.peer, program);

    // The peer is reachable. If it cannot dial this member, POST works again.
    this.#unreachable = false;
    const id = shortId(this.peer);
    if (this.#lastError !== "") {
      this.#context.events.info(`peer ${id} became active`, { msg: "peer became active", "peer-id": id });
    }
    this.#lastError = "";
  }

  #dialled(): void {
    for (const proceed of this.#onDialled.splice(0)) proceed();
  }

  #onStreamBytes(frames: Uint8Array[] | null): void {
    this.#silentBeatCount = 0;
    this.#quietMs = 0;
    const nowMs = this.#heardAtMs = performance.now();
    if (frames === null) return this.#hangUp("it sent a frame larger than the limit");
    for (const frame of frames) {
      if (isLinkHeartbeat(frame)) continue;
      this.traffic.receivedBytes += frame.length;
      this.leadership.onFrame(frame, nowMs);
      this.#appendPace.onFrame(frame);
      this.#entryPace?.onFrame(frame);
      this.#context.events.onFrame(frame, this.peer);
    }
  }

  #refusedBecause({ status, reason, headers }: ResponseHead): string {
    const theirs = headers.get("x-etcd-cluster-id") ?? "";
    if (status === 410) this.#context.events.onRemoved();
    if (status === 412 && theirs !== "" && theirs !== this.#context.headers["X-Etcd-Cluster-ID"]) {
      return `request sent was ignored (cluster ID mismatch: peer[${shortId(this.peer)}]=${theirs}, ` +
        `local=${this.#context.headers["X-Etcd-Cluster-ID"]})`;
    }
    return `answered ${status} ${reason}`.trimEnd();
  }

  #redialLater(why: string | null): void {
    if (this.#heardAtMs !== null) this.connection += 1;
    this.#incoming = this.#heardAtMs = null;
    this.#isOurs = false;
    this.#dialled();
    if (this.#closed) return;
    if (why !== null && why !== this.#lastError) {
      this.#lastError = why;
      const id = shortId(this.peer);
      this.#context.events.warn(`peer ${id} at ${this.#url} is not reachable: ${why}`, {
        msg: "peer became inactive (message send to peer failed)",
        "peer-id": id,
        error: why,
      });
    }
    this.#urlAt += 1;
    const waitMs = this.#redialMs * (0.5 + Math.random() / 2);
    this.#redialMs = Math.min(REDIAL_MS_MAX, this.#redialMs * 2);
    this.#redialTimer = setTimeout(() => this.#dial(), waitMs);
  }

  // --- Single requests

  #postMessage(frame: Uint8Array): void {
    // While the peer is unreachable, only the dialling tests whether it is back. The peer dials this member,
    // too.
    if (this.#unreachable || this.#posts.size >= POSTS_MAX) {
      this.traffic.failureCount += 1;
      return;
    }
    this.#post("/raft", { sizeBytes: frame.length, chunks: () => [frame] }, SILENCE_MS_MAX, (ok) => {
      if (!ok) this.traffic.failureCount += 1;
    });
  }

  /** Reports the outcome by `onSnapshotSent`. */
  async sendSnapshot(message: Message & { readonly snapshot: Snapshot }): Promise<void> {
    // The stream's headers identify the peer as etcd or Flotilla. Wait for them, because converting a large
    // state to etcd's format blocks the event loop.
    if (this.#heardAtMs === null) await new Promise<void>((resolve) => this.#onDialled.push(resolve));
    // Use etcd's format, which both can read, unless the peer is known to be Flotilla. Given our format, etcd
    // would store an empty database, prefer it to the next snapshot with that index, and exit.
    const body = this.#isOurs ? await bodyForFlotilla(message) : await bodyForEtcd(message);
    if (this.#closed) return;
    if (isInvalidFile(body)) {
      this.#context.events.warn(`peer ${shortId(this.peer)} cannot be sent a snapshot: ${body.reason}`);
      return this.#context.events.onSnapshotSent(this.peer, false);
    }
    this.#post("/raft/snapshot", body, SNAPSHOT_MS_MAX, (ok) => {
      if (this.#closed) return;
      if (ok) this.#logSnapshot(message.snapshot.meta.index, body.sizeBytes);
      this.#context.events.onSnapshotSent(this.peer, ok);
    });
  }

  #logSnapshot(index: LogIndex, bytes: number): void {
    const to = shortId(this.peer);
    this.#context.events.info(`database snapshot [index: ${index}, to: ${to}] sent out successfully`, {
      msg: "sent database snapshot",
      "snapshot-index": index,
      "remote-peer-id": to,
      bytes,
    });
  }

  /** Translates a forwarded request into etcd's HTTP call, and the response back into a frame. */
  #askEtcd(frame: Uint8Array): void {
    const asked = decodePeerRequest(frame);
    if (asked.kind !== "peerRequest") return;
    const answer = (response: ForwardedResponse | null) => {
      if (response === null || this.#closed) return;
      const { from: to, to: from, startId, requestNumber } = asked;
      this.#context.events.onFrame(
        encodePeerRequest({ kind: "peerResponse", from, to, startId, requestNumber, response }),
        this.peer,
      );
    };
    const begin = (path: string, options: http.RequestOptions) =>
      this.#request(path, { ...options, headers: { ...this.#context.headers, ...options.headers } });
    const request = askLeader(asked.request, begin, answer);
    if (request === null) return;
    this.#posts.add(request);
    request.on("close", () => this.#posts.delete(request));
  }

  #post(path: string, body: Body, timeoutMs: number, onDone: (ok: boolean) => void): void {
    const request = this.#request(path, {
      method: "POST",
      headers: {
        ...this.#context.headers,
        "X-Raft-To": shortId(this.peer),
        "Content-Type": path === "/raft" ? "application/protobuf" : "application/octet-stream",
        "Content-Length": body.sizeBytes,
      },
      agent: false,
      timeout: timeoutMs,
    });
    if (request === null) {
      this.#reportUnreachable();
      return onDone(false);
    }
    this.#posts.add(request);
    let over = false;
    const end = (ok: boolean) => {
      if (over) return;
      over = true;
      this.#posts.delete(request);
      request.destroy();
      if (!ok && this.#outgoing === null) this.#reportUnreachable();
      if (ok) this.traffic.sentBytes += body.sizeBytes;
      onDone(ok);
    };
    request.on("timeout", () => end(false));
    request.on("error", () => end(false));
    request.on("close", () => end(false));
    request.on("response", (response) => {
      response.resume();
      end(response.statusCode === 204);
    });
    void writeBody(request, body);
  }

  #request(path: string, options: http.RequestOptions): http.ClientRequest | null {
    return this.#isCutOut ? null : requestPeer(this.#url, path, options, this.#context.tls);
  }
}
