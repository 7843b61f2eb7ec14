// The client workload of a drill. It writes and reads continuously, like an application on etcd's client
// library, and counts successes and failures. These counts show when an incident starts, what it costs and
// when it ends.

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { Revision } from "#core/base/ids.ts";
import { prefixEnd, putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import type { OnResponse } from "#core/member/driver.ts";
import type { ClientRequest, ClientResponse, WatchMessage } from "#core/member/io.ts";

export interface ClientPlan {
  readonly writesPerSecond: number;
  readonly readsPerSecond: number;
  /** The names of the machines that the clients connect to. */
  readonly endpoints: readonly string[];
  /** Reads are answered from a copy that a watch keeps up to date, as in Kubernetes. */
  readonly areCached: boolean;
  /** The prefix of the keys that the clients write. */
  readonly prefix: string;
}

/** A member, as a client reaches it. */
export interface Server {
  readonly hasEnded: boolean;
  /** @returns a function that cancels the request. */
  ask(request: ClientRequest, onResponse: OnResponse): () => void;
  /** Opens a stream with this first message. */
  stream(request: ClientRequest, message: WatchMessage, onResponse: OnResponse): () => void;
}

/** The environment that the clients run in: simulated machines or real processes. */
export interface ClientEnvironment {
  readonly time: {
    readonly nowMs: number;
    readonly clockText: string;
    after(delayMs: number, run: () => void): void;
  };
  /** The member URLs that the clients are configured with. They are read at startup. */
  clientEndpoints(plan: ClientPlan): readonly string[];
  /** Null when no member serves clients at this URL. */
  serverAt(endpoint: string): Server | null;
  /** The keys with this prefix, in the member that has applied most. */
  keysUnder(prefix: string): ReadonlySet<string>;
}

/** Request counts for one second. A request counts for the second in which it was sent. */
export interface Tally {
  writesAnswered: number;
  writesLost: number;
  readsAnswered: number;
  /** Reads that failed or returned stale data. */
  readsLost: number;
}

const SECOND_MS = 1_000;
/** A request that takes longer than this counts as failed. */
const REQUEST_TIMEOUT_MS = 3_000;
/** A cached answer may be this much behind the newest write. */
const STALE_MS = 5_000;
const RETRY_MS = 500;

export class Clients {
  readonly #site: ClientEnvironment;
  readonly #plan: ClientPlan;
  readonly beganMs: number;
  readonly #tallies: Tally[] = [];
  /** The keys of acknowledged writes, which must never be lost. */
  readonly #acknowledged = new Set<string>();
  #nextKey = 1;
  #endpoints: readonly string[] = [];
  /** Reads and writes have separate round-robin counters, so that neither always hits the same member. */
  readonly #turns = { writes: 0, reads: 0 };
  #isRunning = true;
  /** When the application was last started or stopped, on the machines' clocks. */
  #changedAt = "";
  #cache: WatchCache | null = null;

  constructor(site: ClientEnvironment, plan: ClientPlan) {
    this.#site = site;
    this.#plan = plan;
    this.beganMs = site.time.nowMs;
    this.restart();
    this.#repeat(plan.writesPerSecond, () => this.#write());
    this.#repeat(plan.readsPerSecond, () => this.#read());
  }

  get prefix(): string {
    return this.#plan.prefix;
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** The URLs to which the clients keep a connection. */
  get endpoints(): readonly string[] {
    return this.#isRunning ? this.#endpoints : [];
  }

  /** Whether the copy that a watch keeps has this key. */
  isInCache(key: string): boolean {
    return this.#cache?.has(key) ?? false;
  }

  /** One tally for each second since the clients began. */
  get tallies(): readonly Tally[] {
    return this.#tallies;
  }

  /** As `systemctl status` prints it. */
  get state(): string {
    return `${this.#isRunning ? "active (running)" : "inactive (dead)"} since ${
      this.#changedAt.slice(0, 19)
    }`;
  }

  /** Restarts the application, which rereads its unit file and drops its cache. */
  restart(): void {
    this.stop();
    this.#isRunning = true;
    this.#endpoints = this.#site.clientEndpoints(this.#plan);
    this.#cache = this.#plan.areCached
      ? new WatchCache(this.#site, this.prefix, () => this.#connect("reads"))
      : null;
  }

  /** Stops the application. All requests fail until it restarts. */
  stop(): void {
    this.#isRunning = false;
    this.#changedAt = this.#site.time.clockText;
    this.#cache?.close();
    this.#cache = null;
  }

  /** The keys of acknowledged writes, in order of acknowledgement. */
  get acknowledged(): ReadonlySet<string> {
    return this.#acknowledged;
  }

  /** The keys of acknowledged writes that the cluster has lost. */
  gone(): readonly string[] {
    const keys = this.#site.keysUnder(this.prefix);
    return [...this.#acknowledged].filter((key) => !keys.has(key));
  }

  #repeat(perSecond: number, run: () => void): void {
    if (perSecond === 0) return;
    const { time } = this.#site;
    const next = (): void => {
      run();
      time.after(Math.round(SECOND_MS / perSecond), next);
    };
    time.after(0, next);
  }

  #tallyNow(): Tally {
    const second = Math.floor((this.#site.time.nowMs - this.beganMs) / SECOND_MS);
    while (this.#tallies.length <= second) {
      this.#tallies.push({ writesAnswered: 0, writesLost: 0, readsAnswered: 0, readsLost: 0 });
    }
    return this.#tallies[second]!;
  }

  #write(): void {
    const tally = this.#tallyNow();
    const key = `${this.prefix}${String(this.#nextKey++).padStart(7, "0")}`;
    const sentAtMs = this.#site.time.nowMs;
    this.#ask("writes", putRequest({ key: utf8(key), value: utf8("paid") }), (response) => {
      if (response === null || isEtcdError(response)) tally.writesLost += 1;
      else {
        tally.writesAnswered += 1;
        this.#acknowledged.add(key);
        this.#cache?.written(key, sentAtMs, response.header.revision);
      }
    });
  }

  #read(): void {
    const tally = this.#tallyNow();
    if (this.#cache !== null) {
      // Reads wait while the application starts, and are not counted.
      if (this.#cache.isStarting) return;
      if (this.#cache.isFresh()) tally.readsAnswered += 1;
      else tally.readsLost += 1;
      return;
    }
    // Read the oldest acknowledged key.
    const [key] = this.#acknowledged;
    this.#ask("reads", rangeRequest({ key: utf8(key ?? this.prefix) }), (response) => {
      const found = response === null || isEtcdError(response) ? null : response.result;
      if (found?.kind === "range" && (key === undefined || found.count > 0)) tally.readsAnswered += 1;
      else tally.readsLost += 1;
    });
  }

  /** Sends a request. Like etcd's client, it uses the endpoints round-robin and skips unreachable ones. */
  #ask(
    turn: "writes" | "reads",
    request: ClientRequest,
    onAnswer: (response: ClientResponse | null) => void,
  ): void {
    const etcd = this.#connect(turn);
    if (etcd === null) onAnswer(null);
    else requestWithTimeout(this.#site, etcd, request, onAnswer);
  }

  #connect(turn: "writes" | "reads"): Server | null {
    const { endpoints } = this;
    for (let tried = 0; tried < endpoints.length; tried++) {
      const server = this.#site.serverAt(endpoints[this.#turns[turn]++ % endpoints.length]!);
      if (server !== null) return server;
    }
    return null;
  }
}

/** @param onAnswer receives null on timeout. */
function requestWithTimeout(
  { time }: ClientEnvironment,
  etcd: Server,
  request: ClientRequest,
  onAnswer: (response: ClientResponse | null) => void,
): void {
  let isOver = false;
  const end = (response: ClientResponse | null): void => {
    if (!isOver) onAnswer(response);
    isOver = true;
  };
  const cancel = etcd.ask(request, end);
  time.after(REQUEST_TIMEOUT_MS, () => {
    if (!isOver) cancel();
    end(null);
  });
}

/** A watch cache like that of a Kubernetes API server: it lists once, then watches from that revision. */
class WatchCache {
  readonly #site: ClientEnvironment;
  readonly #prefix: string;
  readonly #connect: () => Server | null;
  #revision: Revision = 0;
  #listed = { revision: 0, atMs: 0 };
  #stop: (() => void) | null = null;
  #isClosed = false;
  /** The send time of each acknowledged write that has not reached the cache yet, by key. */
  readonly #missing = new Map<string, number>();
  readonly #seen = new Set<string>();
  readonly #beganMs: number;

  constructor(site: ClientEnvironment, prefix: string, connect: () => Server | null) {
    this.#prefix = prefix;
    this.#site = site;
    this.#beganMs = site.time.nowMs;
    this.#connect = connect;
    this.#list();
  }

  close(): void {
    this.#isClosed = true;
    this.#stop?.();
  }

  get isStarting(): boolean {
    return this.#revision === 0 && this.#site.time.nowMs - this.#beganMs < REQUEST_TIMEOUT_MS;
  }

  written(key: string, sentAtMs: number, revision: Revision): void {
    // The list already had this write. The revision alone cannot tell, because a restore reuses revisions.
    if (revision <= this.#listed.revision && sentAtMs <= this.#listed.atMs) return;
    // The watch event may arrive before the write's response.
    if (!this.#seen.delete(key)) this.#missing.set(key, sentAtMs);
  }

  has(key: string): boolean {
    return !this.#missing.has(key);
  }

  isFresh(): boolean {
    const [oldestMs] = this.#missing.values();
    return this.#revision > 0 && (oldestMs === undefined || this.#site.time.nowMs - oldestMs < STALE_MS);
  }

  #later(run: () => void): void {
    this.#site.time.after(RETRY_MS, () => {
      if (!this.#isClosed) run();
    });
  }

  #list(): void {
    const etcd = this.#connect();
    if (etcd === null) return this.#later(() => this.#list());
    const request = rangeRequest({ key: utf8(this.#prefix), keysOnly: true, limit: 1 });
    requestWithTimeout(this.#site, etcd, request, (response) => {
      if (this.#isClosed) return;
      if (response === null) return this.#list();
      if (isEtcdError(response)) return this.#later(() => this.#list());
      this.#missing.clear();
      this.#seen.clear();
      this.#revision = response.header.revision;
      this.#listed = { revision: this.#revision, atMs: this.#site.time.nowMs };
      this.#watch();
    });
  }

  #watch(): void {
    const etcd = this.#connect();
    if (etcd === null) return this.#later(() => this.#watch());
    const key = utf8(this.#prefix);
    let isOver = false;
    let cancel = (): void => {};
    this.#stop = () => cancel();
    const end = (goOn: () => void): void => {
      if (isOver || this.#isClosed) return;
      isOver = true;
      cancel();
      goOn();
    };
    cancel = etcd.stream(
      { kind: "watch", requireLeader: true },
      {
        kind: "create",
        create: {
          key,
          rangeEnd: prefixEnd(key),
          watchId: 0,
          startRevision: this.#revision + 1,
          prevKv: false,
          noPut: false,
          noDelete: false,
          progressNotify: false,
          fragment: false,
        },
      },
      (response, last) => {
        if (isOver || this.#isClosed) return;
        const result = isEtcdError(response) || response.result.kind !== "watch" ? null : response.result;
        // If the start revision was compacted, list again.
        if (result !== null && result.compactRevision > 0) return end(() => this.#later(() => this.#list()));
        if (last || result === null || result.cancelled) return end(() => this.#later(() => this.#watch()));
        for (const { kv } of result.events) {
          this.#revision = Math.max(this.#revision, kv.modRevision);
          const name = fromUtf8(kv.key);
          if (!this.#missing.delete(name)) this.#seen.add(name);
        }
      },
    );
    this.#watchEnd(etcd, () => end(() => this.#watch()));
  }

  /** Polls until the member's process exits, which breaks the stream. */
  #watchEnd(etcd: Server, onEnd: () => void): void {
    this.#later(() => etcd.hasEnded ? onEnd() : this.#watchEnd(etcd, onEnd));
  }
}
