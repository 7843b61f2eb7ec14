// The event loop around a member, the same on every host. It gives the member its inputs in batches (ticks,
// frames, requests, finished writes) and passes the outputs on to the disk, the network and the clients.

import { InvariantViolation } from "../base/assert.ts";
import type { Credentials } from "./auth/requests.ts";
import type { MemberId } from "../base/ids.ts";
import { InFlightMap } from "../base/in_flight_map.ts";
import { Queue } from "../base/queue.ts";
import type { Message } from "./raft/message.ts";
import { decodeMessage, encodeMessage } from "./wire/peer_codec.ts";
import { decodePeerRequest, encodePeerRequest, isPeerRequestFrame } from "./wire/peer_request_codec.ts";
import type { ClientRequest, ClientResponse, Input, Output, WatchMessage } from "./io.ts";
import type { Disk, Network } from "./ports.ts";
import type { StopCause, TraceEvent } from "./trace.ts";
import type { Reason } from "../base/reason.ts";
import { isQuorumQuery } from "./clients/request_kinds.ts";

/** Inputs that are handled before the host does other work: a few milliseconds. */
const TURN_INPUTS_MAX = 256;
/** Requests with larger values are handled one in a turn, and others overtake them. */
const LARGE_BYTES = 256 * 1024;
/** Limits the large requests that wait for the same disk write, so that encoding a write stays fast. */
const LARGE_UNWRITTEN_MAX = 2;

/** The part of `Member` that a driver needs. */
export interface EventMachine {
  readonly id: MemberId;
  /** Takes the inputs in order, as one step: they share a write and messages. */
  handle(inputs: readonly Input[]): readonly Output[];
}

/**
 * Called once for most requests. For a stream it is called until `last`, unless the stream is cancelled or
 * the member stops.
 */
export type OnResponse = (response: ClientResponse, last: boolean) => void;

export interface DriverOptions {
  readonly member: EventMachine;
  readonly disk: Disk;
  readonly network: Network;
  /**
   * Runs `flush` soon. Inputs that arrive until then share one step. Group commit and batched appends depend
   * on this under load. The simulator runs it at once.
   */
  readonly schedule: (flush: () => void) => void;
  /**
   * Runs the next step of long work, or of very many inputs, after whatever else the host has to do. Left out
   * where `schedule` does so.
   */
  readonly pause?: (next: () => void) => void;
  readonly onTrace: (event: TraceEvent) => void;
  /**
   * The member has stopped for good: it was removed, its disk failed, or an invariant of the code was
   * violated.
   */
  readonly onStopped: (reason: StopReason) => void;
  /** Called with every input just before the member handles it, for a journal that replays the member. */
  readonly onInput?: (input: Input) => void;
  /** The first request number. A member restored from a keyframe continues its numbers. Default 1. */
  readonly firstRequestId?: number;
}

export type StopReason =
  | { readonly kind: "removed" }
  | { readonly kind: "diskFailed"; readonly why: Reason }
  | { readonly kind: "violation"; readonly error: Error };

export class MemberDriver {
  readonly #options: DriverOptions;
  readonly #waiting = new InFlightMap<number, OnResponse>();
  #inputs: Input[] = [];
  /** Requests with large values. They wait only where the host has a `pause`. */
  readonly #largeInputs = new Queue<Input>();
  /** The number of large requests handled since the last write began. */
  #largeUnwritten = 0;
  #isWriting = false;
  #nextRequestId: number;
  #scheduled = false;
  #running = false;
  #stopped = false;
  #malformedFrameCount = 0;

  /** @param outputs the outputs of the recovery. */
  constructor(options: DriverOptions, outputs: readonly Output[]) {
    this.#options = options;
    this.#nextRequestId = options.firstRequestId ?? 1;
    this.#dispatch(outputs);
  }

  /** The number for the next request. */
  get nextRequestId(): number {
    return this.#nextRequestId;
  }

  get stopped(): boolean {
    return this.#stopped;
  }

  /** Dropped frames: those that held neither a raftpb.Message nor a peer request for this member. */
  get malformedFrameCount(): number {
    return this.#malformedFrameCount;
  }

  /**
   * One tick of the member's own time. A host that is late calls it once and not several times, which would
   * start elections.
   */
  tick(): void {
    this.#enqueue({ kind: "tick" });
  }

  /**
   * Bytes from the network. A frame that is not for this member, or that cannot be read, is dropped and
   * counted.
   */
  deliver(frame: Uint8Array): void {
    const input = decodeFrame(frame);
    if (input === null || input.to !== this.#options.member.id) {
      this.#malformedFrameCount += 1;
      return;
    }
    if (input.input.kind === "peerRequest") this.#enqueueRequest(input.input);
    else this.#enqueue(input.input);
  }

  /** A message that the host has decoded itself: one with a snapshot. */
  receive(message: Message): void {
    if (message.to === this.#options.member.id) this.#enqueue({ kind: "receive", message });
    else this.#malformedFrameCount += 1;
  }

  /**
   * Sends a client's request to the member. A watch stream stays open until its last response or `cancel`.
   */
  request(request: ClientRequest, onResponse: OnResponse, credentials?: Credentials): number {
    const requestId = this.#nextRequestId++;
    this.#waiting.set(requestId, onResponse);
    const input = { kind: "request", requestId, request, ...(credentials ? { credentials } : {}) } as const;
    this.#enqueueRequest(input);
    return requestId;
  }

  #enqueueRequest(input: Extract<Input, { kind: "request" | "peerRequest" }>): void {
    const needsConnections = isQuorumQuery(input.request) || input.request.kind === "memberUpdate";
    const connectedPeers = needsConnections && this.#options.network.connectedPeers?.();
    this.#enqueue(connectedPeers ? { ...input, connectedPeers } : input);
  }

  /** A client's message on a stream that `request` opened. Ignored after the stream has ended. */
  streamMessage(requestId: number, message: WatchMessage): void {
    if (this.#waiting.has(requestId)) this.#enqueue({ kind: "streamMessage", requestId, message });
  }

  /**
   * Acknowledges `count` responses of a stream, once the host has passed them on. Every response must be
   * acknowledged, whatever its kind: a stream gets no events while 16 of them are not, and is ended at
   * 65,536.
   */
  ackResponses(requestId: number, count = 1): void {
    if (this.#waiting.has(requestId)) this.#enqueue({ kind: "responsesAcked", requestId, count });
  }

  /**
   * A write is durable. The disk's callback calls this. A host that restores a member during a write calls it
   * itself.
   */
  written(writeId: number, isDraftDiscarded = false): void {
    if (isDraftDiscarded) this.#enqueue({ kind: "snapshotDiscarded" });
    this.#isWriting = false;
    this.#enqueue({ kind: "written", writeId });
  }

  /** The disk refused a write: the member stops for good. */
  diskFailed(why: Reason): void {
    this.#stopFor({ kind: "diskFailed", why });
  }

  /** A peer has answered that this member was removed: it stops for good. */
  removed(): void {
    this.#stopFor({ kind: "removed" });
  }

  /** Continues a request that a restored member got before its keyframe was taken. */
  adopt(requestId: number, onResponse: OnResponse): void {
    this.#waiting.set(requestId, onResponse);
  }

  cancel(requestId: number): void {
    if (this.#waiting.delete(requestId)) this.#enqueue({ kind: "cancel", requestId });
  }

  saveCommit(): void {
    this.#enqueue({ kind: "saveCommit" });
  }

  unreachable(peer: MemberId): void {
    this.#enqueue({ kind: "unreachable", peer });
  }

  snapshotSent(peer: MemberId, ok: boolean): void {
    this.#enqueue({ kind: "snapshotSent", peer, ok });
  }

  /** Stops the member at once and without further outputs, like a crash. Idempotent. */
  stop(): void {
    if (this.#stopped) return;
    this.#stopped = true;
    this.#inputs = [];
    this.#largeInputs.clear();
    this.#waiting.clear();
    this.#options.disk.close();
    this.#options.network.close();
  }

  #enqueue(input: Input): void {
    if (this.#stopped) return;
    if (valueBytesOf(input) > LARGE_BYTES && this.#options.pause !== undefined) this.#largeInputs.push(input);
    // There is usually only one input, and the first `push` would allocate space for 16 more.
    else if (this.#inputs.length === 0) this.#inputs = [input];
    else this.#inputs.push(input);
    if (this.#scheduled || this.#running) return;
    this.#scheduled = true;
    this.#options.schedule(this.#flush);
  }

  readonly #flush = (): void => {
    this.#scheduled = false;
    if (this.#stopped || this.#running) return;
    this.#running = true;
    try {
      // The outputs of a step may cause new inputs, by callbacks of the host. The next round takes them.
      for (
        let left = TURN_INPUTS_MAX;
        (this.#inputs.length > 0 || this.#mayTakeLarge) && !this.#stopped;
      ) {
        if (left <= 0 && this.#options.pause !== undefined) {
          this.#scheduled = true;
          this.#options.pause(this.#flush);
          break;
        }
        const inputs = this.#takeInputs();
        left -= inputs.length;
        if (this.#mayTakeLarge) {
          inputs.push(this.#largeInputs.shift()!);
          this.#largeUnwritten += 1;
          left = 0;
        }
        if (this.#options.onInput) inputs.forEach(this.#options.onInput);
        this.#dispatch(this.#options.member.handle(inputs));
      }
    } catch (error) {
      this.#stopFor({ kind: "violation", error: error as Error });
      if (!(error instanceof InvariantViolation)) throw error;
    } finally {
      this.#running = false;
    }
  };

  get #mayTakeLarge(): boolean {
    return this.#largeInputs.length > 0 && !(this.#isWriting && this.#largeUnwritten >= LARGE_UNWRITTEN_MAX);
  }

  /**
   * Dequeues the oldest inputs. It takes half of a large backlog, so that new inputs never wait many turns.
   */
  #takeInputs(): Input[] {
    const inputs = this.#inputs;
    const count = this.#options.pause === undefined
      ? Infinity
      : Math.max(TURN_INPUTS_MAX, inputs.length >> 1);
    this.#inputs = inputs.length > count ? inputs.splice(count) : [];
    return inputs;
  }

  #dispatch(outputs: readonly Output[]): void {
    for (const output of outputs) {
      if (this.#stopped) return;
      switch (output.kind) {
        case "write": {
          const { writeId } = output.write;
          this.#isWriting = true;
          this.#largeUnwritten = 0;
          this.#options.disk.write(
            output.write,
            (isDraftDiscarded) => this.written(writeId, isDraftDiscarded),
            (why) => this.#stopFor({ kind: "diskFailed", why }),
          );
          if (this.#running && this.#options.disk.blocksLeader?.()) this.#enqueue({ kind: "slowWrite" });
          break;
        }
        case "send":
          this.#send(output.message);
          break;
        case "peerRequest":
        case "peerResponse":
          this.#options.network.send(output.to, encodePeerRequest(output));
          break;
        case "respond": {
          const onResponse = this.#waiting.get(output.requestId);
          if (output.last) this.#waiting.delete(output.requestId);
          onResponse?.(output.response, output.last);
          break;
        }
        case "peers":
          this.#options.network.setPeers(output.members);
          break;
        case "trace":
          this.#options.onTrace(output.event);
          break;
        case "continue":
          (this.#options.pause ?? this.#options.schedule)(() => this.#enqueue({ kind: "continue" }));
          break;
        case "removed":
          this.#stopFor({ kind: "removed" });
          break;
      }
    }
  }

  #send(message: Message): void {
    const { network } = this.#options;
    if (network.sendMessage) network.sendMessage(message);
    else if (message.kind === "snapshot" && network.sendSnapshot) network.sendSnapshot(message);
    else if (message.kind === "append" && network.sendAppend) network.sendAppend(message);
    else if (message.kind === "heartbeat" && network.sendHeartbeat) network.sendHeartbeat(message);
    else network.send(message.to, encodeMessage(message));
  }

  #stopFor(reason: StopReason): void {
    if (this.#stopped) return;
    this.#options.onTrace({ kind: "stopped", why: causeOf(reason) });
    this.stop();
    this.#options.onStopped(reason);
  }
}

/** Size of the values that a request writes. */
function valueBytesOf(input: Input): number {
  if (input.kind !== "request") return 0;
  const { request } = input;
  if (request.kind === "put") return request.value.length;
  if (request.kind !== "txn") return 0;
  let sizeBytes = 0;
  for (const ops of [request.success, request.failure]) {
    for (const op of ops) if (op.kind === "put") sizeBytes += op.value.length;
  }
  return sizeBytes;
}

/** Null when the frame cannot be read. */
function decodeFrame(frame: Uint8Array): { readonly to: MemberId; readonly input: Input } | null {
  if (isPeerRequestFrame(frame)) {
    const input = decodePeerRequest(frame);
    return input.kind === "malformed" ? null : { to: input.to, input };
  }
  const message = decodeMessage(frame);
  return message.kind === "malformed" ? null : { to: message.to, input: { kind: "receive", message } };
}

function causeOf(reason: StopReason): StopCause {
  if (reason.kind === "removed") return reason;
  return { kind: reason.kind, error: reason.kind === "diskFailed" ? reason.why.text : reason.error.message };
}
