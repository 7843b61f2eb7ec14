// The journal of a live member and its replay. A member is a function of its inputs. With its first disk and
// its inputs it can be brought to any moment again, in another place and as often as needed.
//
//   live:    inputs ─▶ MemberRecorder ─▶ Member ─▶ outputs      a step leaves before its outputs do
//                            │ steps, with a digest of the outputs
//   replay:                  ▼
//            MemberJournal: recover, then handle every step ── keyframe ── keyframe ── head
//                                                                 └─ restore, replay up to T: the member at T
//
// Each step has a digest of all outputs of the live member so far. The journal compares it with the outputs
// of its own member, so a replay that differs from the live run is detected at the first such step.

import { assert } from "../../base/assert.ts";
import { StateHash } from "../../base/bytes.ts";
import type { DiskImage, DiskWrite } from "../../base/disk.ts";
import type { KvStoreState } from "../kv/tables.ts";
import type { Message } from "../raft/message.ts";
import type { Entry } from "../raft/types.ts";
import type { Input, Output } from "../io.ts";
import { Member } from "../member.ts";
import type { MemberOptions } from "../options.ts";
import type { JournalStep } from "./member_recorder.ts";
import { stateOf } from "../replication/state_snapshot.ts";
import { lightenSnapshot } from "./light_snapshot.ts";
import { RecordedDisk, type RecordedWrite, recordWrite, writeOf } from "./recorded_disk.ts";
import { SharedInputs } from "./shared_inputs.ts";
import { SlidingList } from "./sliding_list.ts";
import { type RecordedStep, StepGroup } from "./step_group.ts";
import { type Held, sizeOfHeld } from "./step_size.ts";
import { type JournalPosition, type MemberKeyframe, StepTracker } from "./step_tracker.ts";

/** The start of a member, from which its journal is replayed. */
export interface RecordedStart {
  readonly options: MemberOptions;
  /** The disk as it was opened. */
  readonly image: DiskImage;
  readonly atMs: number;
}

/** Steps between two keyframes at first. Replaying half of them takes a millisecond. */
const KEYFRAME_STEPS = 128;
/** A keyframe is also taken once the steps since the last one reach this size. */
const KEYFRAME_BYTES = 2_000_000;
/** Beyond this number, every second keyframe is dropped, and the next ones are twice as far apart. */
const KEYFRAME_COUNT_MAX = 96;
const TICK: readonly Input[] = [{ kind: "tick" }];

/** A message that a replayed member sent, with its number since the member's start. */
export interface ReplayedMessage {
  readonly number: number;
  readonly atMs: number;
  readonly message: Message;
}

export interface ReplayedMember {
  readonly member: Member;
  readonly standing: JournalPosition & { readonly pendingWrite: DiskWrite | null };
  /** Messages sent between the keyframe and this moment. */
  readonly sends: readonly ReplayedMessage[];
  /** Every replayed step had the outputs of the live member. */
  readonly agrees: boolean;
}

/** A keyframe and the steps until the next one, which the journal forgets together. */
export interface JournalPart {
  /** Virtual time of the next keyframe; null for the last part. */
  readonly untilMs: number | null;
  readonly store: KvStoreState;
  /** Size of the steps and of the disk, without what they refer to. */
  readonly sizeBytes: number;
  readonly held: readonly Held[];
}

/** The bounded journal of one start of a member, with a member that replays it. */
export class MemberJournal {
  readonly options: MemberOptions;
  readonly #stepCountMax: number;
  /** The member at the newest step. Only for views, which must not change it. */
  readonly head: Member;
  readonly #tracker: StepTracker;
  /** A new one begins with each keyframe. */
  #groups: StepGroup[] = [new StepGroup(0)];
  #addedBytes = 0;
  /** Steps that were dropped from the journal. */
  #droppedCount = 0;
  #keyframes: MemberKeyframe[];
  #keyframeSteps = KEYFRAME_STEPS;
  /** What the steps since the last keyframe refer to. */
  #heldSinceKeyframe = new Set<unknown>();
  #bytesSinceKeyframe = 0;
  /** The disk as of the oldest keyframe. */
  readonly #disk: RecordedDisk;
  readonly #shared: SharedInputs;
  readonly #logs = new SlidingList<Entry>();
  readonly #seen = new SlidingList<string>();
  #agrees = true;

  /**
   * @param stepCountMax beyond this number, the oldest steps are dropped, always up to the next keyframe.
   * @param shared by the journals of a cluster.
   * @throws InvariantViolation when the member cannot be recovered from this start. Then the live member
   * could not, either.
   */
  constructor(
    { options, image, atMs }: RecordedStart,
    stepCountMax = Infinity,
    shared = new SharedInputs(),
  ) {
    this.options = options;
    this.#stepCountMax = stepCountMax;
    this.#shared = shared;
    this.#disk = new RecordedDisk(image);
    const recovery = Member.recover(options, image);
    assert(recovery.kind === "running", () => `${options.name} did not come from this disk`);
    this.head = recovery.member;
    this.#tracker = new StepTracker({
      stepCount: 0,
      atMs,
      digest: new StateHash().capture(),
      sentCount: 0,
      tickedAtMs: null,
      nextRequestId: 1,
      pendingWrite: null,
    });
    this.#shared.noteLog(this.head, 0);
    this.#disk.shareLog(this.#shared);
    const write = this.#follow(recovery.outputs);
    if (write !== null) this.#disk.beginFirst(write);
    this.#keyframes = [this.#keyframe()];
    this.#shareSnapshot();
    this.#disk.shareSnapshots({ clusterId: options.clusterId, memberId: options.id });
  }

  /** Virtual time of the oldest moment that can be replayed. */
  get fromMs(): number {
    return this.#keyframes[0]!.atMs;
  }

  /** True when the journal reaches back to the member's start. */
  get isWhole(): boolean {
    return this.#droppedCount === 0;
  }

  /** Virtual time of the newest step. */
  get toMs(): number {
    return this.#tracker.atMs;
  }

  get stepCount(): number {
    return this.#tracker.stepCount - this.#droppedCount;
  }

  /** Size of all steps that were added, with what each group of them refers to. */
  get addedBytes(): number {
    return this.#addedBytes;
  }

  /** Every step so far had the outputs of the live member. */
  get agrees(): boolean {
    return this.#agrees;
  }

  /** All parts, oldest first. */
  parts(): readonly JournalPart[] {
    return this.#keyframes.map(({ state, stepCount }, i) => {
      const next = this.#keyframes[i + 1];
      const groups = this.#groups.filter(({ firstStep }) =>
        firstStep >= stepCount && (next === undefined || firstStep < next.stepCount)
      );
      return {
        untilMs: next?.atMs ?? null,
        store: state.consensus.machine.kv,
        // The disk stays as long as the journal.
        sizeBytes: groups.reduce(
          (sum, { sizeBytes }) => sum + sizeBytes,
          next === undefined ? this.#disk.ownBytes : 0,
        ),
        held: groups.flatMap(({ held }) => held as readonly Held[]),
      };
    });
  }

  /** The keys in the large snapshots that the journal holds. */
  *snapshotStores(): Generator<KvStoreState> {
    const latest = this.#keyframes.flatMap(({ state }) => state.consensus.latestSnapshot ?? []);
    for (const snapshot of new Set([...latest, ...this.#disk.snapshots()])) {
      const state = stateOf(snapshot);
      if (state !== null) yield state.kv;
    }
  }

  /** Steps must be added in order. */
  add(steps: readonly JournalStep[]): void {
    for (const { atMs, inputs: received, digest } of steps) {
      // Most steps are a single tick.
      const isTick = received.length === 1 && received[0]!.kind === "tick";
      const inputs = isTick ? TICK : this.#shared.share(received);
      const { lastIndex } = this.head;
      this.#tracker.before(atMs, inputs);
      const outputs = this.head.handle(inputs);
      lightenSnapshot(this.head, outputs);
      this.#shared.noteLog(this.head, lastIndex);
      const write = this.#follow(outputs);
      if (this.#tracker.hash.capture()[0] !== digest) this.#agrees = false;
      this.#keep({ atMs, inputs, write, digest });
      if (
        this.#tracker.stepCount % this.#keyframeSteps === 0 || this.#bytesSinceKeyframe >= KEYFRAME_BYTES
      ) {
        this.#bytesSinceKeyframe = 0;
        this.#heldSinceKeyframe.clear();
        this.#groups.at(-1)!.close();
        this.#groups.push(new StepGroup(this.#tracker.stepCount));
        this.#keyframes.push(this.#keyframe());
        this.#thin();
        while (this.stepCount > this.#stepCountMax && this.dropOldest());
      }
    }
  }

  #keep(step: RecordedStep): void {
    const group = this.#groups.at(-1)!;
    const { sizeBytes, held: { length } } = group;
    group.add(step);
    let bytes = group.sizeBytes - sizeBytes;
    for (let at = length; at < group.held.length; at++) {
      bytes += sizeOfHeld(group.held[at] as Held, this.#heldSinceKeyframe);
    }
    this.#addedBytes += bytes;
    this.#bytesSinceKeyframe += bytes;
  }

  /** The member at the newest step, without copies of long lists. */
  #keyframe(): MemberKeyframe {
    const keyframe = this.#tracker.keyframe(this.head);
    const { consensus } = keyframe.state, { raft, proposals } = consensus, { core } = raft;
    const entries = this.#logs.keep(core.log.entries.map((entry) => this.#shared.entryOf(entry)));
    const seen = this.#seen.keep(proposals.seen);
    const log = {
      ...core.log,
      get entries() {
        return entries();
      },
    };
    const waiting = recordWrite({ writeId: 0, ops: consensus.housekeeping }, this.head, this.#shared);
    const light = {
      ...consensus,
      get housekeeping() {
        return writeOf(waiting).ops;
      },
      raft: { ...raft, core: { ...core, log } },
      proposals: {
        ...proposals,
        get seen() {
          return seen();
        },
      },
    };
    return { ...keyframe, state: { ...keyframe.state, consensus: light } };
  }

  /**
   * Follows the outputs of a step.
   * @returns the write that it has begun.
   */
  #follow(outputs: readonly Output[]): RecordedWrite | null {
    const write = this.#tracker.after(outputs);
    if (write === null) return null;
    return this.#tracker.pendingWrite = recordWrite(write, this.head, this.#shared);
  }

  /**
   * The member at this moment, after the last step at or before it. Null before the oldest keyframe.
   * @param lookbackMs start the replay at least this much earlier, if the journal reaches that far, so that
   * `sends` covers this time.
   */
  at(ms: number, lookbackMs = 0): ReplayedMember | null {
    const start = this.#keyframes.findLast(({ atMs }) => atMs <= ms - lookbackMs) ??
      this.#keyframes.find(({ atMs }) => atMs <= ms);
    if (start === undefined) return null;
    const member = Member.restore(this.options, start.state);
    const tracker = new StepTracker(start);
    const sends: ReplayedMessage[] = [];
    let agrees = true;
    for (const step of this.#stepsFrom(start.stepCount)) {
      if (step.atMs > ms) break;
      tracker.before(step.atMs, step.inputs);
      let number = tracker.sentCount;
      const outputs = member.handle(step.inputs);
      tracker.after(outputs);
      if (tracker.hash.capture()[0] !== step.digest) agrees = false;
      for (const output of outputs) {
        if (output.kind === "send") {
          sends.push({ number: ++number, atMs: step.atMs, message: output.message });
        }
      }
    }
    const position = tracker.position();
    const { pendingWrite } = position;
    return {
      member,
      standing: { ...position, pendingWrite: pendingWrite && writeOf(pendingWrite) },
      sends,
      agrees,
    };
  }

  /** The steps after this moment. */
  *stepsSince(ms: number): Generator<RecordedStep> {
    const start = this.#keyframes.findLast(({ atMs }) => atMs <= ms) ?? this.#keyframes[0]!;
    for (const step of this.#stepsFrom(start.stepCount)) if (step.atMs > ms) yield step;
  }

  /** @param firstStep must be the first step of a group. */
  *#stepsFrom(firstStep: number): Generator<RecordedStep> {
    for (const group of this.#groups) if (group.firstStep >= firstStep) yield* group.steps();
  }

  /** The disk after a power failure at this moment, without the write in flight. */
  filesAt(ms: number): Map<string, Uint8Array[]> {
    const disk = new RecordedDisk(this.#disk);
    for (const step of this.#stepsFrom(this.#droppedCount)) {
      if (step.atMs > ms) break;
      replayWrite(disk, step);
    }
    return disk.files();
  }

  /** The member at the oldest keyframe holds the state in the snapshot on its disk. */
  #shareSnapshot(): void {
    const { latestSnapshot } = this.#keyframes[0]!.state.consensus;
    if (latestSnapshot !== null) this.#disk.share(latestSnapshot);
  }

  #thin(): void {
    if (this.#keyframes.length <= KEYFRAME_COUNT_MAX) return;
    this.#keyframeSteps *= 2;
    this.#keyframes = this.#keyframes.filter((_, at) => at % 2 === 0);
  }

  /** Drops the steps up to the next keyframe. False when there is none. */
  dropOldest(): boolean {
    const next = this.#keyframes[1];
    if (next === undefined) return false;
    while (this.#groups[0]!.firstStep < next.stepCount) {
      for (const step of this.#groups.shift()!.steps()) replayWrite(this.#disk, step);
    }
    this.#droppedCount = next.stepCount;
    this.#keyframes = this.#keyframes.slice(1);
    this.#shareSnapshot();
    return true;
  }
}

/** Brings the disk to the end of a step. */
function replayWrite(disk: RecordedDisk, { inputs, write }: RecordedStep): void {
  if (inputs.some(({ kind }) => kind === "written")) disk.complete();
  if (write !== null) disk.begin(write);
}
