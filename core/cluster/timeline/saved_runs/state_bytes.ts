// A simulated cluster at one moment in few bytes, for a link. The reader computes what follows from the rest:
//
//   the disk of a member   from its log and hard state: one write, and the write in flight
//   its keys and members   from its log, if that begins with the first entry
//   random choices         from the seed and the time
//
// Two things are left out: how the log on disk was divided into writes, and clients' requests without a
// response yet.

import { concatBytes, equalBytes, StateHash } from "#core/base/bytes.ts";
import type { LogIndex } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { Pace, runToEnd } from "#core/base/steps.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { MemberState } from "#core/member/member.ts";
import { bootstrapLog } from "#core/member/replication/bootstrap.ts";
import { applyEntry } from "#core/member/replication/applier.ts";
import { SILENT_LISTENER } from "#core/member/replication/consensus_listener.ts";
import { Proposals } from "#core/member/replication/proposals.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { EMPTY_CONFIG } from "#core/member/raft/membership.ts";
import type { Message } from "#core/member/raft/message.ts";
import type { Entry, HardState } from "#core/member/raft/types.ts";
import { clusterIdOf, initialMembers } from "../../identity.ts";
import { type ClusterPlan, isClusterPlan } from "../../plan.ts";
import { settingsOf } from "../../sim/sim_settings.ts";
import type { SimulatorState } from "../../sim/simulator.ts";
import type { SavedEvent } from "../../sim/event_queue.ts";
import { SimDisk, type SimDiskState } from "../../sim/sim_disk.ts";
import type { SimNetworkState } from "../../sim/sim_network.ts";
import type { WalIdentity } from "#core/member/wal/segment.ts";
import { recover } from "#core/member/wal/wal_reader.ts";
import { WalWriter, type WalWriterState } from "#core/member/wal/wal_writer.ts";
import { decodeMessage, encodeMessage } from "#core/member/wire/peer_codec.ts";
import { entriesIn, readEntries, writeEntries } from "./entry_table.ts";
import { PlainReader, PlainWriter, samePlain, type SharedContext } from "../../encoding/plain_bytes.ts";
import { BASELINE_EVENT, baselineSlot, WORDS } from "./compression_dictionary.ts";
import { Failure } from "#core/base/reason.ts";
import { REASONS } from "../../reasons.ts";

type Slot = SimulatorState["slots"][number];
type Consensus = MemberState["consensus"];

/** The content of a disk, without its division into writes. */
interface DiskLog {
  readonly hardState: HardState | null;
  readonly entries: readonly Entry[];
}

/** A packed disk: its log and the write in flight, or all its bytes when it holds anything else. */
type PackedDisk =
  | { readonly log: DiskLog; readonly pending: (DiskLog & { readonly writeId: number }) | null }
  | { readonly bytes: SimDiskState };

/** A frame is stored as its message, which shares the entries of the logs. */
type PackedEvent = SavedEvent | { readonly kind: "frame"; readonly message: Message };

interface PackedSlot {
  readonly facts: Omit<Slot, "member" | "disk" | "seed" | "requests" | "shelf" | "held"> & {
    readonly held: readonly PackedEvent[];
  };
  readonly disk: PackedDisk;
  readonly member: PackedMember | null;
}

/** Null stands for a value that follows from the log or the disk. */
type PackedMember = Omit<MemberState, "consensus"> & {
  readonly consensus:
    & Omit<Consensus, "wal" | "prng" | "lastRoster" | "machine" | "proposals">
    & {
      readonly applied: LogIndex;
      readonly wal: WalWriterState | null;
      readonly machine: Uint8Array | null;
      readonly proposals: {
        readonly waiting: Consensus["proposals"]["waiting"];
        readonly seen: readonly string[];
      };
    };
};

/** A cluster at one moment, to continue from. */
export interface SavedState {
  readonly plan: ClusterPlan;
  readonly state: SimulatorState;
  /** Number of the last event before it. */
  readonly eventNumber: number;
}

/** The part of a plan that a link shows as plain text. */
export type OpenPlan = Pick<ClusterPlan, "size" | "profile" | "rules" | "seed">;

/**
 * @throws Error when logs contradict each other, which can happen without a rule of Raft. Such a cluster has
 * no short form.
 */
export function savedStateToBytes({ plan, state, eventNumber }: SavedState): Uint8Array {
  const { queue, network, hash, nextRequestId } = state;
  const { size: _, profile: __, rules: ___, seed: ____, ...unseen } = plan;
  const head = new PlainWriter(HEADER_CONTEXT);
  head.write(unseen, {});
  const members = initialMembers(plan.size, plan.addresses);
  const slots = state.slots.map(packSlot);
  const planned = [...queue.planned].sort((a, b) => a.atMs - b.atMs || a.order - b.order)
    .map(({ atMs, event }) => ({ inMs: atMs - queue.nowMs, ...packEvent(event) }));
  const first = firstEntries(members);
  const entries = entriesIn([first, slots, planned]);
  const writer = new PlainWriter(sharedContext(members, entries));
  writeEntries(writer, entries.slice(first.length), members);
  for (const count of [queue.nowMs, eventNumber, nextRequestId]) writer.varint(count);
  for (const half of hash) writer.varint(half >>> 0);
  writer.write(planned, [BASELINE_EVENT]);
  writer.write([network.settings, network.cut], [new Map(), new Set()]);
  writer.varint(slots.length);
  let baseline = firstBaseline(members);
  for (const [place, slot] of slots.entries()) {
    writer.write(slot, baseline(place));
    baseline = nextBaseline(slot, baseline);
  }
  return concatBytes([head.bytes, writer.bytes]);
}

/** @throws Error when `savedStateToBytes` did not write these bytes for such a plan. */
export function savedStateFromBytes(bytes: Uint8Array, open: OpenPlan): SavedState {
  const head = new PlainReader(bytes, HEADER_CONTEXT);
  const plan = { ...head.read({}) as Omit<ClusterPlan, keyof OpenPlan>, ...open };
  if (!isClusterPlan(plan)) throw new Failure(REASONS.badPlan());
  const members = initialMembers(plan.size, plan.addresses);
  const entries = [...firstEntries(members)];
  // The reader uses the same table, which is complete after the first section.
  const reader = new PlainReader(head.rest, sharedContext(members, entries));
  readEntries(reader, entries, members);
  const [nowMs, eventNumber, nextRequestId, ...hash] = Array.from({ length: 5 }, () => reader.varint());
  const planned = reader.read([BASELINE_EVENT]) as readonly (PackedEvent & { readonly inMs: number })[];
  const [settings, cut] = reader.read([new Map(), new Set()]) as [
    SimNetworkState["settings"],
    SimNetworkState["cut"],
  ];
  const slots: PackedSlot[] = [];
  let baseline = firstBaseline(members);
  const count = reader.varint();
  while (slots.length < count) {
    const slot = reader.read(baseline(slots.length)) as PackedSlot;
    slots.push(slot);
    baseline = nextBaseline(slot, baseline);
  }
  if (!reader.isAtEnd) throw new Error("there is more than a cluster");
  const random = new Prng(momentSeed(plan, nowMs!));
  const state: SimulatorState = {
    queue: {
      planned: planned.map(({ inMs, ...event }, order) => ({
        atMs: nowMs! + inMs,
        order,
        event: unpackEvent(event),
      })),
      nowMs: nowMs!,
      nextOrder: planned.length,
    },
    network: {
      prng: random.fork().state(),
      base: settingsOf(plan).link,
      settings,
      cut,
      counts: { sent: 0, lost: 0, duplicated: 0, stopped: 0 },
    },
    slots: slots.map((slot) => unpackSlot(slot, plan, random)),
    prng: random.state(),
    hash: [hash[0]! | 0, hash[1]! | 0],
    traceCount: 0,
    eventCount: 0,
    nextRequestId: nextRequestId!,
  };
  return { plan, state, eventNumber: eventNumber! };
}

// --- Events

function packEvent(event: SavedEvent): PackedEvent {
  if (event.kind !== "frame") return event;
  const message = decodeMessage(event.frame);
  if (message.kind === "malformed" || message.from !== event.from || message.to !== event.to) return event;
  return equalBytes(encodeMessage(message), event.frame) ? { kind: "frame", message } : event;
}

function unpackEvent(event: PackedEvent): SavedEvent {
  if (!("message" in event) || event.kind !== "frame") return event as SavedEvent;
  const { from, to } = event.message;
  return { kind: "frame", from, to, frame: encodeMessage(event.message) };
}

// --- Members

function packSlot({ member, disk, seed: _, requests: __, shelf: ___, ...facts }: Slot): PackedSlot {
  const packed = packDisk(disk);
  const held = facts.held.map(packEvent);
  return {
    facts: { ...facts, held },
    disk: packed,
    member: member === null ? null : packMember(member, "log" in packed),
  };
}

function unpackSlot({ facts, disk, member }: PackedSlot, plan: ClusterPlan, random: Prng): Slot {
  const identity = {
    clusterId: clusterIdOf(initialMembers(plan.size, plan.addresses)),
    memberId: facts.info.id,
  };
  const { segmentBytesMax } = settingsOf(plan);
  const unpacked = unpackDisk(disk, identity, segmentBytesMax);
  return {
    ...facts,
    held: facts.held.map(unpackEvent),
    requests: new Map(),
    seed: random.nextUint32(),
    disk: unpacked.disk,
    member: member === null ? null : unpackMember(member, unpacked.wal, random),
  };
}

/** Values that can be computed from the log are null. */
function packMember({ consensus, service, ...rest }: MemberState, hasLog: boolean): PackedMember {
  if (service.watches.hub.kept !== undefined) {
    throw new Error("history that is kept for watches does not fit");
  }
  const { wal, prng: _, lastRoster: __, machine, proposals, ...kept } = consensus;
  const actual = StateMachine.restore(machine).encode();
  const made = replayed(kept.raft.core.log.entries, machine.applied);
  const isMade = made !== null && equalBytes(made.machine.encode(), actual);
  const { seen, ...waiting } = proposals;
  return {
    ...rest,
    service: { ...service, pending: [] },
    consensus: {
      ...kept,
      applied: machine.applied,
      wal: hasLog ? null : wal,
      machine: isMade ? null : actual,
      proposals: { ...waiting, seen: seen.filter((id) => !made?.seen.has(id)) },
    },
  };
}

function unpackMember(
  { consensus, ...rest }: PackedMember,
  made: WalWriterState | null,
  random: Prng,
): MemberState {
  const { applied, wal, machine: bytes, proposals: { seen, ...waiting }, ...kept } = consensus;
  const own = replayed(kept.raft.core.log.entries, applied);
  const machine = bytes === null ? own?.machine : StateMachine.decode(bytes, applied);
  const writer = wal ?? made;
  if (!machine || writer === null) throw new Error("a member's keys or log cannot be read");
  return {
    ...rest,
    consensus: {
      ...kept,
      wal: writer,
      prng: random.fork().state(),
      machine: machine.capture(),
      proposals: { ...waiting, seen: [...own?.seen ?? [], ...seen] },
      // After the restore, the member reports its peers to its host once more.
      lastRoster: "",
    },
  };
}

/** The result of applying the log to an empty store; null when the beginning of the log is gone. */
function replayed(
  entries: readonly Entry[],
  applied: LogIndex,
): { readonly machine: StateMachine; readonly seen: ReadonlySet<string> } | null {
  if (applied > 0 && (entries[0]?.index !== 1 || entries.length < applied)) return null;
  const machine = new StateMachine();
  const proposals = new Proposals();
  const raft = { applyConfChange: () => EMPTY_CONFIG };
  const pace = new Pace(Infinity);
  for (const entry of entries.slice(0, applied)) {
    const target = {
      machine,
      raft,
      proposals,
      listener: SILENT_LISTENER,
      pace,
      // This is part of the format. A state that differs from the result is stored in full.
      keepsDeletions: false,
      onMembersChanged() {},
      onSkipped() {},
    };
    const steps = applyEntry(entry, target);
    if (typeof steps === "object" && steps !== null) runToEnd(steps);
  }
  return { machine, seen: new Set(proposals.capture().seen) };
}

// --- Disks

function packDisk(disk: SimDiskState): PackedDisk {
  const before = logOn(disk);
  if (before === null) return { bytes: disk };
  if (disk.pending === null) return { log: before, pending: null };
  const after = SimDisk.restore(disk);
  after.complete(disk.pending.writeId);
  const log = logOn(after.capture());
  if (log === null) return { bytes: disk };
  const kept = log.entries.findIndex((entry, at) => !samePlain(entry, before.entries[at]));
  const hardState = samePlain(log.hardState, before.hardState) ? null : log.hardState;
  const entries = kept === -1 ? [] : log.entries.slice(kept);
  return { log: before, pending: { writeId: disk.pending.writeId, hardState, entries } };
}

/** Null for a disk that holds anything else than one log. */
function logOn(disk: SimDiskState): DiskLog | null {
  const image = SimDisk.restore(disk).image();
  const verdict = recover(image, { identity: null, segmentBytesMax: 2 ** 26 });
  if (verdict.kind !== "recovered" || verdict.snapshot !== null) return null;
  const { hardState, entries } = verdict;
  return { hardState: hardState.term === 0 ? null : hardState, entries };
}

function unpackDisk(
  packed: PackedDisk,
  identity: WalIdentity,
  segmentBytesMax: number,
): { readonly disk: SimDiskState; readonly wal: WalWriterState | null } {
  if ("bytes" in packed) return { disk: packed.bytes, wal: null };
  const { log, pending } = packed;
  const { writer, ops } = WalWriter.create(identity, { segmentBytesMax });
  const disk = new SimDisk();
  disk.begin({ writeId: 0, ops: [...ops, ...writer.append({ ...log, snapshot: null })] });
  disk.complete(0);
  if (pending !== null) {
    const { writeId, ...batch } = pending;
    disk.begin({ writeId, ops: writer.append({ ...batch, snapshot: null }) });
  }
  return { disk: disk.capture(), wal: writer.capture() };
}

// --- What the writer and the reader both have

const HEADER_CONTEXT: SharedContext = { words: WORDS, entries: [] };

type SlotBaseline = (place: number) => PackedSlot;

/** The entries that every new cluster of these members has. */
function firstEntries(members: readonly MemberInfo[]): readonly Entry[] {
  return bootstrapLog({ kind: "new", members }).entries;
}

/** An idle follower for each member. */
function firstBaseline(members: readonly MemberInfo[]): SlotBaseline {
  const infos = [...members].sort((a, b) => (a.id < b.id ? -1 : 1));
  const baseline = baselineSlot(members, infos.map(({ id }) => id)) as unknown as PackedSlot;
  return (place) => ({ ...baseline, facts: { ...baseline.facts, info: infos[place] ?? infos[0]! } });
}

/**
 * Members are similar, so each one's baseline is the previous member or, if that is stopped, the last running
 * one.
 */
function nextBaseline(slot: PackedSlot, before: SlotBaseline): SlotBaseline {
  return (place) => {
    const baseline = before(place);
    return {
      ...slot,
      facts: { ...slot.facts, info: baseline.facts.info },
      member: slot.member ?? baseline.member,
    };
  };
}

function sharedContext(members: readonly MemberInfo[], entries: readonly Entry[]): SharedContext {
  return { words: [...members.map(({ id }) => id), ...WORDS], entries };
}

/** A seed that differs for each moment and is always the same for one moment. */
function momentSeed({ seed }: ClusterPlan, nowMs: number): number {
  return parseInt(new StateHash().addText(`moment ${seed} ${nowMs}`).digest().slice(0, 13), 16);
}
