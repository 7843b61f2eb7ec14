// The process `etcd` on a simulated machine: started by its flags, with the same rules, member and log lines
// as a real process.

import { fromUtf8 } from "#core/base/bytes.ts";
import { type ClusterId, type MemberId, shortId, type Term } from "#core/base/ids.ts";
import { isNewer } from "#core/base/versions.ts";
import type { Refusal } from "#core/base/refusal.ts";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import { raiseCorrupt } from "#core/etcd/corruption.ts";
import { successorOf } from "#core/etcd/successor.ts";
import { duration, quoted } from "#core/etcd/ctl/go_text.ts";
import { MemberLog } from "#core/etcd/member_log.ts";
import { MemberDriver, type OnResponse, type StopReason } from "#core/member/driver.ts";
import type { ClientRequest, MemberAddress, WatchMessage } from "#core/member/io.ts";
import type { Credentials } from "#core/member/auth/requests.ts";
import type { Member } from "#core/member/member.ts";
import type { MemberOptions } from "#core/member/options.ts";
import type { Disk, Network } from "#core/member/ports.ts";
import type { Message } from "#core/member/raft/message.ts";
import { SimFrame } from "#core/cluster/sim/frame.ts";
import type { SimDisk } from "#core/cluster/sim/sim_disk.ts";
import { type ReleaseName, RELEASES } from "#core/member/release.ts";
import { ProcessCounts } from "./process_counts.ts";
import type { ProcessMachine } from "./process_machine.ts";
import { differingPeers, recoverMember, type Started } from "./process_start.ts";
import { addsOnlyToDraft, withoutDraft } from "#core/base/disk.ts";

export interface ProcessHost extends ProcessMachine {
  /** Sends a message to whatever listens at one of these URLs. */
  send(from: EtcdProcess, to: MemberAddress, frame: SimFrame): void;
}

const CHECK_MS = 50;
const VERSION_MS = 500;
/** Slower writes get a line in the log. (wal: warnSyncDuration) */
const SYNC_MS_EXPECTED = 1_000;
/** Slower reads get a line in the log. (etcdserver: warnApplyDuration) */
const READ_MS_EXPECTED = 100;
const IDLE_BYTES = 48 * 1024 ** 2;
/** How long a range request over all keys holds its memory. */
const LIST_MS = 8_000;
const NO_RESPONSE: OnResponse = () => {};

export class EtcdProcess {
  readonly config: MemberConfig;
  readonly member: Member;
  readonly counts = new ProcessCounts();
  /** The range requests over all keys that are in flight, each with its client address and memory use. */
  readonly lists = new Set<{ readonly from: string; readonly bytes: number }>();
  isDefragmenting = false;
  #fileBytes = 0;
  #leader: MemberId | null = null;
  readonly #options: MemberOptions;
  readonly #host: ProcessHost;
  readonly #disk: SimDisk;
  readonly #driver: MemberDriver;
  readonly #log: MemberLog;
  #peers = new Map<MemberId, MemberAddress>();
  /** The process is blocked by an fsync or a defragmentation until this time. */
  #busyUntilMs = 0;
  #isServing = false;
  #hasEnded = false;
  /** The newest heartbeat to each member. */
  readonly #heartbeats = new Map<MemberId, { readonly term: Term; readonly atMs: number }>();
  /** The term in which this member stood for election last. */
  #campaignTerm = 0;

  /** Starts the process on this disk. Nothing is written when it refuses. */
  static start(config: MemberConfig, disk: SimDisk, host: ProcessHost): EtcdProcess | Refusal {
    const started = recoverMember(config, disk, host);
    return started.kind === "refused" ? started : new EtcdProcess(started, host);
  }

  private constructor({ config, options, member, outputs, disk }: Started, host: ProcessHost) {
    this.config = config;
    this.member = member;
    this.#options = options;
    this.#host = host;
    this.#disk = disk;
    this.#log = new MemberLog(
      {
        // For Raft lines, prefer etcd's wording (the structured message) to Flotilla's.
        info: (part, line, structured) =>
          host.log(`I | ${part}: ${part === "raft" ? structured?.msg ?? line : line}`),
        error: (part, line) => host.log(`E | ${part}: ${line}`),
      },
      member,
      options,
    );
    this.#log.onStep(outputs);
    this.#driver = new MemberDriver({
      member: {
        id: member.id,
        handle: (inputs) => {
          const made = member.handle(inputs);
          this.#log.onStep(made);
          if (member.leader !== null && member.leader !== this.#leader) this.counts.leaderChanges += 1;
          this.#leader = member.leader;
          this.#fileBytes = Math.max(this.#fileBytes, member.machine.kv.heldBytes);
          return made;
        },
      },
      disk: this.#diskPort(),
      network: this.#networkPort(),
      // Inputs that queued up behind the disk are handled as one batch, which costs one write.
      schedule: (flush) => host.time.after(0, flush),
      onTrace: () => {},
      onStopped: (reason) => this.#onStopped(reason),
    }, outputs);
    host.time.after(1 + host.prng.below(config.heartbeatMs), this.#tick);
    host.time.after(CHECK_MS, this.#publish);
    if (config.release !== "3.4") this.#every(VERSION_MS, () => this.#raiseClusterVersion());
    const { intervalMs } = config.recent.corruptionChecks;
    if (intervalMs > 0) this.#every(intervalMs, () => this.#compareHashes());
  }

  get clusterId(): ClusterId {
    return this.#options.clusterId;
  }

  get release(): ReleaseName {
    return this.config.release;
  }

  get usedBytes(): number {
    return this.member.machine.kv.heldBytes + this.#host.ballastBytes;
  }

  get databaseBytes(): number {
    return this.#fileBytes + this.#host.ballastBytes;
  }

  get memoryBytes(): number {
    return [...this.lists].reduce((sum, { bytes }) => sum + bytes, IDLE_BYTES + this.databaseBytes);
  }

  /** A client asks for all keys at once. etcd builds the whole answer in its memory. */
  listEverything(from: string, bytes: number): void {
    const list = { from, bytes };
    this.lists.add(list);
    this.counts.slowReads += 1;
    this.#host.log(
      `W | etcdserver: read-only range request "key:\\"\\\\000\\" range_end:\\"\\\\000\\" " with result "range_response_count:${this.member.machine.kv.keyCount} size:${this.usedBytes}" took too long (2.4s) to execute`,
    );
    this.#host.time.after(LIST_MS, () => this.lists.delete(list));
    this.#host.onMemory(this.memoryBytes);
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Whether clients are served: the member has had a leader, and its name is in the member list. */
  get isServing(): boolean {
    return this.#isServing && !this.#hasEnded;
  }

  get isBusy(): boolean {
    return this.#host.time.nowMs < this.#busyUntilMs;
  }

  // --- Inputs: they wait while the process is busy

  deliver(frame: SimFrame): void {
    this.#whenFree(() => {
      if (frame.message === null) this.#driver.deliver(frame.bytes);
      else this.#driver.receive(frame.message);
    });
  }

  unreachable(peer: MemberId): void {
    this.#whenFree(() => this.#driver.unreachable(peer));
  }

  /** @returns a function that cancels the request. */
  ask(request: ClientRequest, onResponse: OnResponse, credentials?: Credentials): () => void {
    let id: number | null = null;
    let isCancelled = false;
    this.#whenFree(() => {
      if (isCancelled) return;
      if (request.kind === "defragment") return this.#defragment(onResponse);
      const answer = request.kind === "range"
        ? this.#timed(request, onResponse)
        : this.#withBallast(onResponse);
      id = this.#driver.request(request, answer, credentials);
    });
    return () => {
      isCancelled = true;
      if (id !== null) this.#driver.cancel(id);
    };
  }

  #withBallast(onResponse: OnResponse): OnResponse {
    const { ballastBytes } = this.#host;
    return (response, last) => {
      if (response.kind !== "ok" || response.result.kind !== "status") return onResponse(response, last);
      const { result } = response;
      const sizes = {
        dbSizeBytes: result.dbSizeBytes + ballastBytes,
        dbSizeInUseBytes: result.dbSizeInUseBytes + ballastBytes,
      };
      onResponse({ ...response, result: { ...result, ...sizes } }, last);
    };
  }

  #timed({ key }: Extract<ClientRequest, { kind: "range" }>, onResponse: OnResponse): OnResponse {
    const { time, log } = this.#host;
    const beganMs = time.nowMs;
    return (response, last) => {
      const tookMs = time.nowMs - beganMs;
      if (tookMs > READ_MS_EXPECTED) {
        this.counts.slowReads += 1;
        const result = response.kind === "ok" && response.result.kind === "range"
          ? `range_response_count:${response.result.kvs.length}`
          : "error:etcdserver: request timed out";
        const asked = quoted(`key:${quoted(fromUtf8(key))} `);
        log(
          `W | etcdserver: read-only range request ${asked} with result ${quoted(result)} took too long (${
            duration(tookMs)
          }) to execute`,
        );
      }
      onResponse(response, last);
    };
  }

  /** Opens a stream with this first message. Every response is acknowledged at once. */
  stream(request: ClientRequest, message: WatchMessage, onResponse: OnResponse): () => void {
    let id: number | null = null;
    this.#whenFree(() => {
      id = this.#driver.request(request, (response, last) => {
        if (!last && id !== null) this.#driver.ackResponses(id);
        onResponse(response, last);
      });
      this.#driver.streamMessage(id, message);
    });
    return () => {
      if (id !== null) this.#driver.cancel(id);
    };
  }

  /** Shuts down as on SIGTERM: a leader transfers leadership first. Calls `onEnded` after the exit. */
  stop(onEnded: () => void): void {
    this.#host.log("N | pkg/osutil: received terminated signal, shutting down...");
    const successor = this.#hasEnded ? null : successorOf(this.member);
    let isOver = false;
    const end = (): void => {
      if (isOver) return;
      isOver = true;
      this.kill();
      onEnded();
    };
    if (successor === null || this.isBusy) return end();
    this.#host.time.after(this.config.electionMs, end);
    this.#driver.request({ kind: "moveLeader", target: successor }, end, { kind: "member" });
  }

  /** Ends at once, as by a power failure. */
  kill(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#driver.stop();
    this.#disk.crash(this.#host.prng);
  }

  #whenFree(run: () => void): void {
    if (this.#hasEnded) return;
    const { time } = this.#host;
    if (time.nowMs >= this.#busyUntilMs) run();
    else time.after(this.#busyUntilMs - time.nowMs, () => this.#whenFree(run));
  }

  /**
   * Runs a task periodically, with jitter. In lockstep with the clients' requests, it would always find the
   * followers one entry behind.
   */
  #every(ms: number, run: () => void): void {
    this.#host.time.after(ms + this.#host.prng.below(CHECK_MS), () => {
      if (this.#hasEnded) return;
      if (!this.isBusy) run();
      this.#every(ms, run);
    });
  }

  // --- What the process does by itself

  /** A busy process gets one tick afterwards, and not all that it has missed. */
  readonly #tick = (): void => {
    if (this.#hasEnded) return;
    const { time } = this.#host;
    if (this.isBusy) return time.after(this.#busyUntilMs - time.nowMs, this.#tick);
    time.after(this.config.heartbeatMs, this.#tick);
    this.#driver.tick();
  };

  readonly #publish = (): void => {
    if (this.#hasEnded) return;
    const { id, name, clientUrls } = this.#options;
    if (!this.isBusy) {
      const { member } = this;
      if (this.#isAlone && !member.leads) this.#driver.request({ kind: "campaign" }, NO_RESPONSE);
      const own = member.machine.members.get(id);
      const isPublished = own?.name === name && own.clientUrls.join() === clientUrls.join();
      if (member.leader !== null && isPublished) {
        this.#isServing = true;
        this.#log.serving();
        return this.#host.log("I | embed: ready to serve client requests");
      }
    }
    this.#host.time.after(CHECK_MS, this.#publish);
  };

  get #isAlone(): boolean {
    return this.member.machine.members.list().every(({ id }) => id === this.member.id);
  }

  /** What is in use is copied to a new file. Meanwhile requests wait. (mvcc/backend: defrag) */
  #defragment(onResponse: OnResponse): void {
    const { time, log, diskSpeed } = this.#host;
    log("I | etcdserver/api/v3rpc: starting to defragment the storage backend...");
    this.isDefragmenting = true;
    this.#busyUntilMs = time.nowMs + Math.ceil(this.usedBytes / diskSpeed.rewriteBytesPerMs);
    this.#whenFree(() => {
      log("I | etcdserver/api/v3rpc: finished defragmenting the storage backend");
      this.isDefragmenting = false;
      const fileBytesBefore = this.#fileBytes;
      this.#fileBytes = 0;
      this.#driver.request({ kind: "defragment" }, (response, last) => {
        if (response.kind !== "ok" && this.#host.isDiskFull) this.#fileBytes = fileBytesBefore;
        onResponse(response, last);
      });
    });
  }

  /**
   * The leader sets the cluster version to the oldest release, once all members report theirs.
   * (monitorVersions)
   */
  #raiseClusterVersion(): void {
    const { leads, machine } = this.member;
    if (!leads) return;
    const releases = machine.members.list().map(({ peerUrls }) => this.#host.releaseAt(peerUrls[0]!));
    if (releases.includes(null)) return;
    const version = RELEASES[releases.toSorted()[0]!].clusterVersion;
    if (machine.clusterVersion !== null && !isNewer(version, machine.clusterVersion)) return;
    this.#driver.request({ kind: "clusterVersion", version }, NO_RESPONSE, { kind: "member" });
  }

  /** The leader raises an alarm for members whose keys differ from its own. (etcdserver/corrupt.go) */
  #compareHashes(): void {
    if (!this.member.leads) return;
    const differing = differingPeers(this.member, this.#host);
    raiseCorrupt(this.member, this.#driver, differing, (line) => this.#host.log(`E | etcdserver: ${line}`));
  }

  #onStopped(reason: StopReason): void {
    this.#hasEnded = true;
    this.#disk.crash(this.#host.prng);
    // A data directory that was emptied or replaced can break an invariant. etcd ends with a panic then.
    if (reason.kind === "violation") this.#host.log(`C | raft: ${panicText(reason.error.message)}`);
    else if (reason.kind === "diskFailed") this.#host.log(`C | etcdserver: ${reason.why.text}`);
    else this.endAsRemoved();
    this.#host.onEnded();
  }

  /** Called when another member reports that the cluster has removed this one. */
  endAsRemoved(): void {
    const { log } = this.#host;
    log("E | rafthttp: the member has been permanently removed from the cluster");
    log("E | etcdserver: the data-dir used by this member must be removed.");
    if (this.#hasEnded) return;
    this.kill();
    this.#host.onEnded();
  }

  // --- Ports

  #diskPort(): Disk {
    const host = this.#host;
    const { time, prng } = host;
    return {
      write: (write, onWritten) => {
        const { diskSpeed } = host;
        const isDraftDiscarded = host.isDiskFull && addsOnlyToDraft(write);
        if (host.isDiskFull && !isDraftDiscarded) return time.after(0, () => this.#endOfFullDisk());
        this.#disk.begin(isDraftDiscarded ? withoutDraft(write) : write);
        const delayMs = diskSpeed.syncMs + prng.below(2);
        this.counts.onSync(delayMs);
        // etcd does nothing else while it waits for a sync.
        if (diskSpeed.syncMs > CHECK_MS) this.#busyUntilMs = time.nowMs + delayMs;
        time.after(delayMs, () => {
          if (this.#hasEnded) return;
          this.#disk.complete(write.writeId);
          if (delayMs > SYNC_MS_EXPECTED) {
            host.log(`W | wal: sync duration of ${duration(delayMs)}, expected less than 1s`);
          }
          onWritten(isDraftDiscarded);
        });
      },
      close: () => {},
    };
  }

  #endOfFullDisk(): void {
    if (this.#hasEnded) return;
    this.#host.log(
      `C | etcdserver: raft save state and entries error: write ${this.config.dataDir}/member/wal/0.tmp: no space left on device`,
    );
    this.kill();
    this.#host.onEnded();
  }

  #logCampaign(term: number): void {
    if (term === this.#campaignTerm) return;
    this.#campaignTerm = term;
    const { log } = this.#host, id = shortId(this.member.id);
    log(`I | raft: ${id} is starting a new election at term ${term - 1}`);
    log(`I | raft: ${id} became candidate at term ${term}`);
  }

  /**
   * A heartbeat that leaves too late is the first sign of a slow disk. (pkg/contention, etcdserver/raft.go)
   */
  #warnOfLate({ kind, to, term }: Message): void {
    if (kind !== "heartbeat") return;
    const { log, time: { nowMs } } = this.#host;
    const { heartbeatMs } = this.config;
    const before = this.#heartbeats.get(to);
    this.#heartbeats.set(to, { term, atMs: nowMs });
    const lateMs = before?.term === term ? nowMs - before.atMs - 2 * heartbeatMs : 0;
    if (lateMs <= 0) return;
    this.counts.lateHeartbeats += 1;
    const how = `exceeded the ${duration(heartbeatMs)} timeout for ${duration(lateMs)}, to ${shortId(to)}`;
    log(`W | etcdserver: failed to send out heartbeat on time (${how})`);
    log("W | etcdserver: server is likely overloaded");
  }

  #networkPort(): Network {
    const send = (to: MemberId, frame: SimFrame): void => {
      const peer = this.#peers.get(to);
      if (peer !== undefined) this.#host.send(this, peer, frame);
    };
    return {
      send: (to, bytes) => send(to, SimFrame.ofBytes(bytes)),
      sendMessage: (message) => {
        this.#warnOfLate(message);
        if (message.kind === "vote") this.#logCampaign(message.term);
        send(message.to, SimFrame.ofMessage(message));
      },
      setPeers: (members) => {
        this.#peers = new Map(members.map((member) => [member.id, member]));
      },
      close: () => {},
    };
  }
}

/** Translates an invariant violation into etcd's panic message, if etcd has one. (raft/log.go) */
function panicText(why: string): string {
  const [, commit, last] = /^told to commit (\d+), but the log ends at (\d+)/.exec(why) ?? [];
  return commit === undefined
    ? why
    : `tocommit(${commit}) is out of range [lastIndex(${last})]. Was the raft log corrupted, truncated, or lost?`;
}
