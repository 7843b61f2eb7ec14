// One member's slot in a simulated cluster. The disk and the clock stay; each start creates a new member on
// them, with the same member and driver code that runs in tabs and processes.
//
//            start                 crash, full disk
//   stopped ──────▶ running ─────────────────────────▶ stopped
//      │             │   ▲                                │ wipe, rot
//      │       pause ▼   │ resume                         ▼
//      │            paused                    refused: its disk must not be used again
//      └──────────── removed: the cluster has removed it

import type { ClusterId, MemberId } from "../../base/ids.ts";
import { clonePlain } from "../../base/clone.ts";
import { ETCD_ERRORS, type EtcdError, otherError } from "../../base/etcd_error.ts";
import type { Prng } from "../../base/prng.ts";
import { MemberDriver, type StopReason } from "../../member/driver.ts";
import type { ClientResponse, MemberInfo, Output } from "../../member/io.ts";
import { type ForcedCluster, forceNewCluster } from "../../member/membership/force_new_cluster.ts";
import { Member, type MemberState } from "../../member/member.ts";
import {
  type Bootstrap,
  MEMBER_DEFAULTS,
  type MemberOptions,
  SERVER_BEHAVIOUR,
  SLOW_LINK_BEHAVIOUR,
} from "../../member/options.ts";
import type { Disk, Network } from "../../member/ports.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { RaftAlgorithm } from "../../member/raft/raft.ts";
import type { RaftRules } from "../../member/raft/rules.ts";
import type { Step } from "../../member/raft/step_trace.ts";
import { imitatesEtcd, type SimSettings } from "./sim_settings.ts";
import { eventOf, type EventQueue, type SavedEvent, savedEvent, type SimEvent } from "./event_queue.ts";
import type { SimFrame } from "./frame.ts";
import { SimDisk, type SimDiskState } from "./sim_disk.ts";
import type { SimNetwork } from "./sim_network.ts";
import { type Reason, verbatim } from "../../base/reason.ts";
import { REASONS } from "../reasons.ts";
import { SLOW_SYNC_MS } from "../behaviour.ts";
import { refusalOfEmptyDisk, type Surroundings } from "../network/empty_disk.ts";
import {
  connectedPeers,
  type PeerLinks,
  type SilentPeers,
  silentPeersAfter,
} from "../network/peer_connections.ts";

export type SimMemberState = "running" | "paused" | "stopped" | "refused" | "removed";

/** A member's slot, as checkers and views see it. */
export type SimMember = Pick<
  MemberSlot,
  "info" | "bootstrap" | "state" | "why" | "refusal" | "member" | "disk" | "damaged" | "wiped" | "isLearner"
>;

/** What the cluster provides to each slot. */
export interface SlotHost {
  readonly plan: SimSettings;
  readonly clusterId: ClusterId;
  readonly queue: EventQueue;
  readonly network: SimNetwork;
  /** A member's Raft rules; null means the correct ones. */
  readonly raftRules: (id: MemberId) => RaftRules | null;
  /** The Raft of all members; null: `RaftNode`. */
  readonly algorithm: RaftAlgorithm | null;
  /** One generator for all slots. The order of draws is the same in every run. */
  readonly prng: Prng;
  peerLinksOf(member: MemberId): PeerLinks;
  surroundings(): Surroundings;
  /** Whether any member has run on a wiped disk. */
  hasLostDisk(): boolean;
  onEmptyRestart(): void;
  readonly tracesFacts: boolean;
  onTrace(member: MemberId, event: TraceEvent): void;
  onSend(from: MemberId, to: MemberId, frame: SimFrame, isLost: boolean): void;
  onCrash(member: MemberId): void;
  onRestart(member: MemberId): void;
  onWipe(member: MemberId): void;
  onResponse(requestId: number, response: ClientResponse, last: boolean): void;
  /** Null when no observer needs steps. */
  readonly onStep: ((step: Step) => void) | null;
}

/** What a slot keeps between its member's starts. */
interface SlotFacts {
  readonly info: MemberInfo;
  readonly bootstrap: Bootstrap;
  state: SimMemberState;
  /** Why it does not run, for "refused". */
  why: string | null;
  /** Number of this member's start. Events that were planned for an earlier start do nothing. */
  start: number;
  tickEveryMs: number;
  diskDelayMs: { readonly min: number; readonly max: number };
  /** Events that arrived while the member was paused, in order. */
  held: SimEvent[];
  /** Driver's request number to the run's request number. */
  requests: Map<number, number>;
  /** The driver's first request number in this start. */
  firstRequestId: number;
  /**
   * Identifies this start in request ids. As in etcd, there are 256 of them for each millisecond between two
   * starts.
   */
  startId: number;
  /** The seed for the election deadlines of this start. */
  seed: number;
  /** Its disk was replaced by an empty one. */
  wiped: boolean;
  /** Its disk no longer holds what was made durable on it: it was wiped, corrupted or overwritten. */
  damaged: boolean;
  /** It has run on a wiped disk. */
  restartedEmpty?: true;
  /** `why` as data, where the disk cannot tell it. */
  exit?: Reason;
  /** Left out while there are none. */
  silentPeers?: SilentPeers;
  /** Its disk refuses writes. */
  full: boolean;
  /** While it is stopped: its last applied index, which etcd would have in its database file. */
  appliedAtStop?: number;
  /** The disk that a wipe removed and kept, and whether it was damaged. */
  shelf?: { readonly disk: SimDiskState; readonly damaged: boolean };
}

export type SlotState = Omit<SlotFacts, "held"> & {
  readonly held: readonly SavedEvent[];
  readonly member: MemberState | null;
  readonly disk: SimDiskState;
};

export class MemberSlot {
  readonly #host: SlotHost;
  readonly #facts: SlotFacts;
  #disk: SimDisk;
  /** Both null unless running or paused. */
  #member: Member | null = null;
  #driver: MemberDriver | null = null;
  #refusal: { readonly why: string; readonly reason: Reason } | null = null;

  private constructor(host: SlotHost, facts: SlotFacts, disk: SimDisk) {
    this.#host = host;
    this.#facts = facts;
    this.#disk = disk;
  }

  /** A slot with an empty disk. `start` starts its member for the first time. */
  static create(host: SlotHost, info: MemberInfo, bootstrap: Bootstrap): MemberSlot {
    const { timing, clockDriftPerMille, diskDelayMsMin, diskDelayMsMax } = host.plan;
    const driftMs = Math.floor((timing.tickMs * clockDriftPerMille) / 1000);
    const tickEveryMs = host.prng.between(timing.tickMs - driftMs, timing.tickMs + driftMs);
    const facts: SlotFacts = {
      info,
      bootstrap,
      state: "stopped",
      why: null,
      start: 0,
      tickEveryMs: Math.max(1, tickEveryMs),
      diskDelayMs: { min: diskDelayMsMin, max: diskDelayMsMax },
      held: [],
      requests: new Map(),
      firstRequestId: 1,
      startId: 0,
      seed: 0,
      wiped: false,
      damaged: false,
      full: false,
    };
    return new MemberSlot(host, facts, new SimDisk());
  }

  static restore(host: SlotHost, { member: state, disk, held, ...facts }: SlotState): MemberSlot {
    const slot = new MemberSlot(
      host,
      { ...clonePlain(facts), held: held.map(eventOf) },
      SimDisk.restore(disk),
    );
    if (!state) return slot;
    slot.#attachDriver(Member.restore(slot.#options(facts.seed), state), []);
    for (const [driverRequestId, requestId] of slot.#facts.requests) {
      slot.#driver!.adopt(
        driverRequestId,
        (response, last) => slot.#answer({ driverRequestId, requestId }, response, last),
      );
    }
    return slot;
  }

  capture(): SlotState {
    const { held, ...facts } = this.#facts;
    return {
      ...clonePlain(facts),
      held: held.map(savedEvent),
      firstRequestId: this.#driver?.nextRequestId ?? 1,
      member: this.#member?.capture() ?? null,
      disk: this.#disk.capture(),
    };
  }

  get info(): MemberInfo {
    return this.#facts.info;
  }

  get bootstrap(): Bootstrap {
    return this.#facts.bootstrap;
  }

  get restartedEmpty(): boolean {
    return this.#facts.restartedEmpty ?? false;
  }

  get state(): SimMemberState {
    return this.#facts.state;
  }

  /** Why it does not run, for "refused". */
  get why(): string | null {
    return this.#facts.why;
  }

  /** Why it refused to start, as data. Saved runs hold only the English `why`, so the disk is asked again. */
  get refusal(): Reason | null {
    const { state, why, wiped, info, exit } = this.#facts;
    if (exit?.text === why) return exit;
    if (state !== "refused" || why === null) return null;
    if (wiped) return REASONS.bootstrapped(info.id);
    if (this.#refusal?.why !== why) {
      const recovery = Member.recover(this.#options(0), this.#disk.image());
      this.#refusal = { why, reason: (recovery.kind === "refused" && recovery.damage) || verbatim(why) };
    }
    return this.#refusal.reason;
  }

  /**
   * The member itself; null unless running or paused. Only for checkers and views, which must not change it.
   */
  get member(): Member | null {
    return this.#member;
  }

  get disk(): SimDisk {
    return this.#disk;
  }

  /** Its disk no longer holds what was made durable on it: it was wiped, corrupted or overwritten. */
  get damaged(): boolean {
    return this.#facts.damaged;
  }

  /** Its disk was replaced by an empty one. */
  get wiped(): boolean {
    return this.#facts.wiped;
  }

  /** According to the member's own configuration, which is read from disk if it is stopped. */
  get isLearner(): boolean {
    if (this.#member === null) return this.#forcedLog(0)?.wasLearner ?? false;
    return (this.#member.machine.members.get(this.info.id) ?? this.info).isLearner;
  }

  get tickEveryMs(): number {
    return this.#facts.tickEveryMs;
  }

  /** By how many milliseconds its disk was slowed, and whether it is full; null when neither. */
  get diskFault(): { readonly slowMs: number; readonly full: boolean } | null {
    const { full, diskDelayMs } = this.#facts;
    const slowMs = diskDelayMs.min > this.#host.plan.diskDelayMsMax ? diskDelayMs.min : 0;
    return slowMs > 0 || full ? { slowMs, full } : null;
  }

  // --- Starts and stops: each method returns why it changes nothing, or null when it was done

  /** Starts the member from its disk. The state becomes "refused" when the disk must not be used. */
  start(): void {
    const facts = this.#facts;
    const refusal = this.#refusalOfEmptyDisk();
    if (refusal !== null) {
      facts.exit = refusal;
      return this.#refuse(refusal.text);
    }
    delete facts.exit;
    if (facts.wiped) {
      Object.assign(facts, { wiped: false, restartedEmpty: true });
      delete facts.shelf;
      this.#host.onEmptyRestart();
    }
    const { prng, queue } = this.#host;
    facts.start += 1;
    facts.startId = queue.nowMs + facts.start;
    facts.firstRequestId = 1;
    const options = this.#options(prng.nextUint32());
    const recovery = Member.recover(options, this.#disk.image());
    if (recovery.kind === "refused") return this.#refuse(recovery.message);
    facts.state = "running";
    facts.why = null;
    facts.seed = options.seed;
    delete facts.appliedAtStop;
    this.#attachDriver(recovery.member, recovery.outputs);
    const phaseMs = 1 + prng.below(facts.tickEveryMs);
    queue.plan(phaseMs, { kind: "tick", member: facts.info.id, start: facts.start });
  }

  #refusalOfEmptyDisk(): Reason | null {
    const { info, bootstrap, wiped, start } = this.#facts;
    if (!imitatesEtcd(this.#host.plan)) return wiped ? REASONS.bootstrapped(info.id) : null;
    const isEmpty = wiped || (start === 0 && bootstrap.kind === "join");
    return isEmpty ? refusalOfEmptyDisk(info.id, bootstrap, this.#host.surroundings()) : null;
  }

  #refuse(why: string): void {
    this.#facts.state = "refused";
    this.#facts.why = why;
  }

  restart(): Reason | null {
    if (this.state !== "stopped" && this.state !== "refused") return this.#wrongStateReason();
    this.start();
    this.#host.onRestart(this.info.id);
    return this.refusal;
  }

  crash(): Reason | null {
    if (this.#member === null) return REASONS.notRunning(this.info.name);
    this.#host.onCrash(this.info.id);
    this.#driver?.stop();
    this.#endProcess("stopped", null);
    return null;
  }

  /** Ends a running member's process, which gives this reason. */
  shutDown(why: Reason): void {
    if (this.state === "running" && this.crash() === null) this.#facts.why = why.text;
  }

  stopAsRemoved(): void {
    this.#driver?.removed();
  }

  onLinksChanged(before: PeerLinks): void {
    const facts = this.#facts, after = this.#host.peerLinksOf(facts.info.id);
    facts.silentPeers = silentPeersAfter(facts.silentPeers ?? {}, {
      before,
      after,
      nowMs: this.#host.queue.nowMs,
    });
    if (Object.keys(facts.silentPeers).length === 0) delete facts.silentPeers;
  }

  /**
   * Restarts the member as a cluster of one. etcd writes each new commit index to its log, so the one in
   * memory counts.
   */
  force(from: "log" | "snapshot"): Reason | null {
    if (this.state === "removed" || this.wiped) return this.#wrongStateReason();
    const commit = this.#member?.commit ?? (from === "snapshot" ? this.#facts.appliedAtStop ?? 0 : 0);
    this.crash();
    this.#disk.begin({ writeId: 0, ops: this.#forcedLog(commit)?.ops ?? [] });
    this.#disk.complete(0);
    this.start();
    return null;
  }

  #forcedLog(commit: number): ForcedCluster | null {
    const { clusterId, plan } = this.#host;
    const identity = { clusterId, memberId: this.info.id };
    return forceNewCluster(this.#disk.image(), identity, this.info, plan.segmentBytesMax, commit);
  }

  pause(): Reason | null {
    if (this.state !== "running") return this.#wrongStateReason();
    this.#facts.state = "paused";
    return null;
  }

  resume(): Reason | null {
    if (this.state !== "paused") return this.#wrongStateReason();
    const { held } = this.#facts;
    this.#facts.state = "running";
    this.#facts.held = [];
    for (const event of held) this.#host.queue.plan(0, event);
    return null;
  }

  /** Advances the clock by several ticks at once, as a jump of the system time does. */
  leap(ticks: number): Reason | null {
    if (this.state !== "running") return this.#wrongStateReason();
    for (let i = 0; i < ticks && this.#driver !== null; i++) this.#driver.tick();
    return null;
  }

  /** Sets the interval between the clock's ticks. */
  setClock(tickEveryMs: number): void {
    this.#facts.tickEveryMs = tickEveryMs;
  }

  #wrongStateReason(): Reason {
    return REASONS.isInState(this.info.name, this.state);
  }

  #attachDriver(member: Member, outputs: readonly Output[]): void {
    const { id } = this.info;
    this.#member = member;
    this.#driver = new MemberDriver({
      member,
      disk: this.#diskPort(),
      network: this.#networkPort(),
      schedule: (flush) => flush(),
      onTrace: (event) => this.#host.onTrace(id, event),
      onStopped: (reason) => this.#onStopped(reason),
      firstRequestId: this.#facts.firstRequestId,
    }, outputs);
  }

  #networkPort(): Network {
    const host = this.#host, { id } = this.info;
    const port = host.network.portOf(id, {
      onSend: (to, frame, isLost) => host.onSend(id, to, frame, isLost),
      // A student's algorithm may put anything into its messages, so they are always encoded.
      sendsBytes: host.algorithm !== null,
    });
    if (!imitatesEtcd(host.plan)) return port;
    return {
      ...port,
      connectedPeers: () =>
        connectedPeers(host.peerLinksOf(id), this.#facts.silentPeers ?? {}, host.queue.nowMs),
    };
  }

  #onStopped(reason: StopReason): void {
    if (reason.kind === "violation" && !this.#host.hasLostDisk()) throw reason.error;
    this.#host.onCrash(this.info.id);
    if (reason.kind === "removed") this.#endProcess("removed", REASONS.removed().text);
    else if (reason.kind === "diskFailed") this.#endProcess("stopped", reason.why.text);
    else {
      this.#facts.exit = REASONS.panicked();
      this.#endProcess("stopped", this.#facts.exit.text);
    }
  }

  /** Ends the member's process. Its disk stays as the last write left it, possibly torn. */
  #endProcess(state: SimMemberState, why: string | null): void {
    const facts = this.#facts;
    this.#disk.crash(this.#host.prng);
    const lost = [...facts.requests.values()];
    // Requests that arrived while it was paused are lost too.
    for (const event of facts.held) if (event.kind === "request") lost.push(event.requestId);
    Object.assign(facts, { state, why, held: [], requests: new Map() });
    delete facts.silentPeers;
    facts.appliedAtStop = this.#member?.applied ?? 0;
    this.#member = null;
    this.#driver = null;
    // Clients that wait for a response lose their connection. The result of their requests stays unknown.
    for (const requestId of lost) {
      this.#host.onResponse(requestId, ETCD_ERRORS.timeoutDueToConnectionLost, true);
    }
  }

  #options(seed: number): MemberOptions {
    const { info, bootstrap, startId } = this.#facts;
    const { plan, clusterId, algorithm, onStep } = this.#host;
    const raftRules = this.#host.raftRules(this.info.id);
    const { appendBytesMax } = plan;
    return {
      ...MEMBER_DEFAULTS,
      id: info.id,
      clusterId,
      name: info.name,
      clientUrls: info.clientUrls,
      bootstrap,
      timing: plan.timing,
      rules: plan.rules,
      ...(plan.quotaBytes !== undefined && { quotaBackendBytes: plan.quotaBytes }),
      raft: {
        ...(appendBytesMax !== undefined && { messageBytesMax: appendBytesMax }),
        ...(raftRules !== null && { rules: raftRules }),
        ...(onStep !== null && { onStep }),
      },
      ...(algorithm !== null && { algorithm }),
      seed,
      startId,
      snapshotCount: plan.snapshotCount,
      catchUpEntries: plan.catchUpEntries,
      segmentBytesMax: plan.segmentBytesMax,
      ...(plan.link.bytesPerSecond !== undefined && SLOW_LINK_BEHAVIOUR),
      ...(plan.catchUpBytes !== undefined && { ...SERVER_BEHAVIOUR, catchUpBytes: plan.catchUpBytes }),
      ...(plan.ignoresSlowLinks && { toleratesSlowLinks: false }),
      ...(plan.nonVoters !== undefined && { learnerCountMax: plan.nonVoters.length }),
      ...(imitatesEtcd(plan) && { waitsForFirstLeader: true }),
      trace: true,
      tracesFacts: this.#host.tracesFacts,
    };
  }

  // --- Its disk

  /** Sets how long each write takes. */
  slowDisk(delayMs: number): void {
    this.#facts.diskDelayMs = { min: delayMs, max: delayMs };
  }

  fillDisk(): Reason | null {
    if (this.#facts.full) return REASONS.fullAlready();
    this.#facts.full = true;
    return null;
  }

  freeDisk(): Reason | null {
    if (!this.#facts.full) return REASONS.notFull();
    this.#facts.full = false;
    return null;
  }

  corruptDisk(how: "rot" | "misdirect", prng: Prng): Reason | null {
    const why = this.#disk.corrupt(how, prng);
    if (why === null) this.#facts.damaged = true;
    return why;
  }

  /** Replaces the disk with an empty one. With `keep`, the old disk can be restored later. */
  wipe(keep: boolean): Reason | null {
    const facts = this.#facts;
    if (this.#member !== null) return this.#wrongStateReason();
    if (keep && facts.wiped) return REASONS.emptyAlready(facts.info.name);
    if (keep) facts.shelf = { disk: this.#disk.capture(), damaged: facts.damaged };
    this.#disk.wipe();
    facts.wiped = true;
    facts.damaged = true;
    this.#host.onWipe(facts.info.id);
    return null;
  }

  restoreDisk(): Reason | null {
    const facts = this.#facts;
    if (this.#member !== null) return this.#wrongStateReason();
    if (facts.shelf === undefined) return REASONS.noDiskKept(facts.info.name);
    // The member has not run since the wipe, so the old disk still holds every vote and entry.
    this.#disk = SimDisk.restore(facts.shelf.disk);
    Object.assign(facts, { damaged: facts.shelf.damaged, wiped: false, state: "stopped", why: null });
    delete facts.shelf;
    return null;
  }

  #diskPort(): Disk {
    const { prng, queue } = this.#host;
    const { info, start } = this.#facts;
    return {
      write: (write) => {
        const { diskDelayMs, full } = this.#facts;
        this.#disk.begin(write);
        const delayMs = prng.between(diskDelayMs.min, diskDelayMs.max);
        if (full) queue.plan(delayMs, { kind: "refusedWrite", member: info.id, start });
        else queue.plan(delayMs, { kind: "written", member: info.id, start, writeId: write.writeId });
      },
      blocksLeader: () => imitatesEtcd(this.#host.plan) && this.#facts.diskDelayMs.max >= SLOW_SYNC_MS,
      close: () => {},
    };
  }

  // --- Events

  /** @returns whether the member handled the event. */
  take(event: SimEvent): boolean {
    const { state, start } = this.#facts;
    if (state !== "running") {
      this.#handleWhileDown(event);
      return false;
    }
    const driver = this.#driver!;
    switch (event.kind) {
      case "tick":
        if (event.start !== start) return false;
        this.#host.queue.plan(this.#facts.tickEveryMs, event);
        driver.tick();
        return true;
      case "written":
        if (event.start !== start) return false;
        this.#disk.complete(event.writeId);
        driver.written(event.writeId);
        return true;
      case "refusedWrite":
        if (event.start !== start) return false;
        driver.diskFailed(REASONS.noSpace());
        return true;
      case "frame":
        if (this.#host.network.isCut(event.from, event.to)) return false;
        if (event.frame.message === null) driver.deliver(event.frame.bytes);
        else driver.receive(event.frame.message);
        return true;
      case "snapshotSent":
        driver.snapshotSent(event.peer, event.ok);
        return true;
      case "request":
        this.#ask(driver, event);
        return true;
      case "say":
      case "taken":
      case "cancel":
        this.#handleStreamEvent(driver, event);
        return true;
    }
  }

  /** An event arrives while the member does not run. */
  #handleWhileDown(event: SimEvent): void {
    const { state, start, held } = this.#facts;
    if (state === "paused") {
      // A paused process handles no events and loses none. Its clock stands still.
      if (!isBoundToStart(event) || event.start === start) held.push(event);
    } else if (event.kind === "request") {
      this.#host.onResponse(event.requestId, CONNECTION_REFUSED, true);
    }
  }

  #ask(driver: MemberDriver, { requestId, request }: SimEvent & { kind: "request" }): void {
    let driverRequestId = 0;
    let isOver = false;
    driverRequestId = driver.request(request, (response, last) => {
      isOver = last;
      this.#answer({ driverRequestId, requestId }, response, last);
    });
    if (!isOver) this.#facts.requests.set(driverRequestId, requestId);
  }

  #handleStreamEvent(driver: MemberDriver, event: SimEvent & { kind: "say" | "taken" | "cancel" }): void {
    const { requests } = this.#facts;
    for (const [driverRequestId, requestId] of requests) {
      if (requestId !== event.requestId) continue;
      if (event.kind === "say") return driver.streamMessage(driverRequestId, event.message);
      if (event.kind === "taken") return driver.ackResponses(driverRequestId, event.count);
      requests.delete(driverRequestId);
      return driver.cancel(driverRequestId);
    }
  }

  #answer(
    ids: { readonly driverRequestId: number; readonly requestId: number },
    response: ClientResponse,
    last: boolean,
  ): void {
    if (last) this.#facts.requests.delete(ids.driverRequestId);
    this.#host.onResponse(ids.requestId, response, last);
  }
}

/**
 * Whether the event is only for one start of a member. Later starts ignore its ticks and completed writes.
 */
function isBoundToStart(event: SimEvent): event is SimEvent & { readonly start: number } {
  return event.kind === "tick" || event.kind === "written" || event.kind === "refusedWrite";
}

/** The error when no member listens at the address: the request was certainly not carried out. */
export const CONNECTION_REFUSED: EtcdError = otherError("connection refused", "unavailable");
