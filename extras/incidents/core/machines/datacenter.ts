// The simulated machines of a drill and their network. It starts and stops etcd, resolves URLs to processes
// and delivers messages.

import { FLOTILLA } from "#core/base/command_name.ts";
import { type MemberId, shortId } from "#core/base/ids.ts";
import { assert } from "#core/base/assert.ts";
import { Prng } from "#core/base/prng.ts";
import type { ClusterAnswer } from "#core/etcd/start/first_start.ts";
import { type Endpoint, parseUrl } from "#core/etcd/flags/urls.ts";
import type { MemberAddress } from "#core/member/io.ts";
import type { SimFrame } from "#core/cluster/sim/frame.ts";
import type { ClientEnvironment, ClientPlan, Server } from "../clients.ts";
import type { ClusterView, Gauge, MemberReport } from "../cluster_view.ts";
import { appEndpoints } from "./app_unit.ts";
import { keysOf } from "./data_copies.ts";
import { EtcdProcess, type ProcessHost } from "./etcd_process.ts";
import { measureGauge } from "./gauges.ts";
import { Machine, type MachinePlan, MEMORY_BYTES } from "./machine.ts";
import { missingTlsFile, PeerTls } from "./peer_tls.ts";
import type { Service } from "./service.ts";
import type { UnitCommand } from "./unit.ts";
import { VirtualTime } from "./virtual_time.ts";

/** The one-way network latency. */
const LATENCY_MS = 1;
const SSH_PORT = 22;
/** etcd repeats a warning about an unreachable member at this interval. */
const LOG_THROTTLE_MS = 10_000;

export type Contact =
  | { readonly kind: "process"; readonly etcd: EtcdProcess }
  /** No process listens at that port. */
  | { readonly kind: "refused" }
  /** Nothing answers at all. */
  | { readonly kind: "silent" }
  /** The two do not accept each other's certificates. */
  | { readonly kind: "rejected"; readonly why: string };

interface DatacenterOptions {
  readonly seed: number;
  /** The time at the beginning, in milliseconds since 1970. */
  readonly beganMs: number;
  /** That of its members. */
  readonly behaviour: number;
}

export class Datacenter implements ClientEnvironment, ClusterView {
  readonly time: VirtualTime;
  readonly machines: readonly Machine[];
  readonly #prng: Prng;
  readonly #behaviour: number;
  readonly #lastLoggedAtMs = new Map<string, number>();
  /** The "machine peerId" pairs whose last send succeeded. */
  readonly #activePeers = new Set<string>();
  /** Caches parsed URLs. Parsing one for every message would take a sixth of the run time. */
  readonly #endpoints = new Map<string, Endpoint>();

  /** Pairs of machines that do not reach each other. */
  readonly #cuts = new Set<string>();
  readonly #peerTls = new PeerTls();

  constructor(plans: readonly MachinePlan[], { seed, beganMs, behaviour }: DatacenterOptions) {
    this.#behaviour = behaviour;
    this.time = new VirtualTime(beganMs);
    this.#prng = new Prng(seed);
    this.machines = plans.map((plan) => {
      const machine = new Machine(plan, this.time);
      if (plan.flags !== null) machine.services.set("etcd", this.#etcdService(machine));
      machine.save("/etc/hosts", plans.map(({ name, address }) => `${address} ${name}\n`).join(""));
      machine.logOfKernel("EXT4-fs (vda1): mounted filesystem with ordered data mode");
      return machine;
    });
  }

  machine(name: string): Machine | null {
    return this.machines.find((machine) => machine.name === name || machine.address === name) ?? null;
  }

  cut(one: Machine, other: Machine): void {
    this.#cuts.add(`${one.name} ${other.name}`).add(`${other.name} ${one.name}`);
  }

  reaches(from: Machine | null, to: Machine): boolean {
    return to.isOn && (this.#cuts.size === 0 || !this.#cuts.has(`${from?.name} ${to.name}`));
  }

  /**
   * Starts etcd as its unit file says, or as it was typed.
   * @returns whether it runs.
   */
  start(machine: Machine, typed?: UnitCommand): boolean {
    assert(machine.etcd === null, `etcd runs on ${machine.name}`);
    machine.hasFailed = false;
    machine.changedAt = this.time.clockText;
    const host = this.#hostOf(machine);
    const command = typed ?? machine.unit.start(this.time.nowMs);
    if (command.kind === "none") {
      machine.logOfSystemd(command.why);
      machine.hasFailed = true;
      return false;
    }
    const config = machine.configOf(command);
    if (config.kind === "refused") return this.#fail(machine, config.message);
    for (const warning of config.warnings) host.log(`W | etcdmain: ${warning}`);
    const missing = missingTlsFile(machine, config);
    if (missing !== null) return this.#fail(machine, missing);
    const { files } = machine;
    const isNew = files.dataDir(config.dataDir) === null;
    const disk = files.dataDir(config.dataDir) ?? files.addDataDir(config.dataDir);
    const etcd = EtcdProcess.start(config, disk, host);
    if (etcd instanceof EtcdProcess) {
      machine.etcd = etcd;
      this.#peerTls.started(etcd, machine);
      return true;
    }
    // etcd makes its folder before it finds out whether it may start.
    if (isNew) files.addDataDir(config.dataDir);
    // These machines have etcdctl, and a journal has one line for each message.
    const remedy = etcd.remedy.replaceAll(`${FLOTILLA} ctl`, "etcdctl").replace(/\n */g, " ");
    return this.#fail(machine, [etcd.message, remedy].filter(Boolean).join("; "));
  }

  /** Ends etcd as systemd does. `onStopped` is called when it is gone. */
  stop(machine: Machine, onStopped: () => void): void {
    const { etcd } = machine;
    // Changing `changedAt` cancels a scheduled restart.
    if (etcd === null) machine.changedAt = `${this.time.clockText} stopped`;
    if (etcd === null) return onStopped();
    etcd.stop(() => {
      if (machine.etcd === etcd) machine.etcd = null;
      machine.changedAt = this.time.clockText;
      onStopped();
    });
  }

  /** The machine loses its power, for good. */
  powerOff(machine: Machine): void {
    machine.etcd?.kill();
    machine.etcd = null;
    machine.isOn = false;
  }

  /**
   * The member that serves clients at this address.
   * @param from the machine that asks, for localhost.
   */
  clientPort(endpoint: string, from: Machine | null): Contact {
    return this.#contact(withScheme(endpoint), from, "client");
  }

  clientEndpoints({ endpoints }: ClientPlan): readonly string[] {
    const app = this.#app;
    if (app !== undefined) return appEndpoints(app.appUnit!, this.time.nowMs);
    const machines = this.machines.filter(({ name }) => endpoints.includes(name));
    return machines.map(({ address }) => `http://${address}:2379`);
  }

  serverAt(endpoint: string): Server | null {
    const contact = this.clientPort(endpoint, null);
    if (contact.kind === "process") return contact.etcd;
    const app = this.#app;
    if (app !== undefined) {
      this.#logThrottled(app, `W | shop: ${dialError(withScheme(endpoint), contact.kind)}`);
    }
    return null;
  }

  /** The machine on which the clients run, where the incident has one. */
  get #app(): Machine | undefined {
    return this.machines.find(({ appUnit }) => appUnit !== null);
  }

  keysUnder(prefix: string): ReadonlySet<string> {
    const [newest] = this.#processes.toSorted((a, b) =>
      b.member.machine.kv.revision - a.member.machine.kv.revision
    );
    return newest === undefined ? new Set() : keysOf(newest.member.machine.kv, prefix);
  }

  get members(): readonly MemberReport[] {
    return this.#processes.map((etcd): MemberReport => {
      const { id, term, commit, leads, machine } = etcd.member;
      return {
        id,
        clusterId: etcd.clusterId,
        term,
        commit,
        leads,
        isServing: etcd.isServing,
        isBusy: etcd.isBusy,
        voters: machine.members.list().filter(({ isLearner }) => !isLearner).map((member) => member.id),
        hasAlarm: machine.alarms.has("noSpace") || machine.alarms.has("corrupt"),
      };
    });
  }

  gauge(name: Gauge): number | null {
    const value = measureGauge(name, this.machines, this.time.unixSeconds);
    return Number.isFinite(value) ? value : null;
  }

  haveEqualKeys(): boolean {
    const stores = this.#processes.filter(({ isServing }) => isServing).map(({ member }) =>
      member.machine.kv
    );
    // Members apply the newest entries at different moments.
    const revision = Math.min(...stores.map((kv) => kv.revision)) - 1;
    const hashes = stores.map((kv) => kv.hashKv(revision)).map((answer) =>
      answer.kind === "hashKv" ? answer.hash : 0
    );
    return hashes.length > 0 && new Set(hashes).size === 1;
  }

  get #processes(): readonly EtcdProcess[] {
    return this.machines.flatMap(({ etcd }) => etcd === null ? [] : [etcd]);
  }

  #peerPort(url: string, from: Machine): Contact {
    const contact = this.#contact(url, from, "peer");
    if (contact.kind !== "process" || !url.startsWith("https:")) return contact;
    const to = this.machines.find(({ etcd }) => etcd === contact.etcd)!;
    const problem = this.#peerTls.connect(from, to, this.time.unixSeconds);
    if (problem === null) return contact;
    const { there } = problem;
    this.#logThrottled(
      to,
      `I | embed: rejected connection from "${from.address}" (error "${there}", ServerName "")`,
    );
    return { kind: "rejected", why: problem.here };
  }

  /** Whether something listens at a port, whatever it speaks. */
  listens(to: Machine, port: number): boolean {
    const { listenClientUrls = [], listenPeerUrls = [] } = to.etcd?.config ?? {};
    return port === SSH_PORT || [...listenClientUrls, ...listenPeerUrls].some((url) => url.port === port);
  }

  #contact(url: string, from: Machine | null, port: "client" | "peer"): Contact {
    const endpoint = this.#endpoints.get(url) ?? parseUrl(url);
    if ("why" in endpoint) return { kind: "silent" };
    this.#endpoints.set(url, endpoint);
    const isLocal = ["localhost", "", "0.0.0.0"].includes(endpoint.host) || endpoint.host.startsWith("127.");
    // Machines on one computer have addresses of its loopback.
    const machine = this.machine(endpoint.host) ?? (isLocal ? from : null);
    if (machine === null || !this.reaches(from, machine)) return { kind: "silent" };
    const { etcd } = machine;
    if (etcd === null || etcd.hasEnded) return { kind: "refused" };
    const { listenClientUrls, listenPeerUrls } = etcd.config;
    const [isOpen, listens] = port === "client" ? [etcd.isServing, listenClientUrls] : [true, listenPeerUrls];
    const isThere = listens.some(({ port, host, scheme }) =>
      port === endpoint.port && scheme === endpoint.scheme &&
      (isLocal || host === "" || host === "0.0.0.0" || host === machine.address)
    );
    return isOpen && isThere ? { kind: "process", etcd } : { kind: "refused" };
  }

  #fail(machine: Machine, why: string): false {
    machine.log(`C | etcdmain: ${why}`);
    this.#onFailed(machine);
    return false;
  }

  /** The process has ended by itself. With Restart=, systemd starts it again. */
  #onFailed(machine: Machine): void {
    const { time } = this;
    machine.etcd = null;
    machine.hasFailed = true;
    const changedAt = machine.changedAt = time.clockText;
    const delayMs = machine.unit.restartDelayMs(time.nowMs);
    if (delayMs === null) return;
    time.after(delayMs, () => {
      if (!machine.isOn || !machine.hasFailed || machine.changedAt !== changedAt) return;
      machine.logOfSystemd("etcd.service: Scheduled restart job.");
      this.start(machine);
    });
  }

  #etcdService(machine: Machine): Service {
    return {
      about: `etcd member ${machine.name}`,
      unit: machine.unit,
      state: () => {
        const { etcd, hasFailed, changedAt } = machine;
        const state = etcd !== null
          ? "active (running)"
          : hasFailed
          ? "failed (Result: exit-code)"
          : "inactive (dead)";
        return `${state} since ${changedAt.slice(0, 19)}`;
      },
      start: (done) => done(this.start(machine)),
      stop: (done) => this.stop(machine, done),
      kill: (done) => {
        machine.etcd?.kill();
        machine.etcd = null;
        done();
      },
    };
  }

  #hostOf(machine: Machine): ProcessHost {
    const { time } = this;
    return {
      time,
      prng: this.#prng,
      get diskSpeed() {
        return machine.diskSpeed;
      },
      get ballastBytes() {
        return machine.ballastBytes;
      },
      get isDiskFull() {
        return machine.files.freeBytes === 0;
      },
      lacksDatabase: (dataDir) => machine.files.lacksDatabase(dataDir),
      onMemory: (bytes) => {
        if (bytes < MEMORY_BYTES) return;
        machine.logOfKernel("etcd invoked oom-killer: order=0, oom_score_adj=0");
        machine.logOfKernel(
          `Out of memory: Killed process (etcd) anon-rss:${Math.round(MEMORY_BYTES * 0.95 / 1024)}kB`,
        );
        machine.logOfSystemd("etcd.service: Main process exited, code=killed, status=9/KILL");
        machine.etcd?.kill();
        this.#onFailed(machine);
      },
      log: (line) => machine.log(line),
      membersAt: (url) => this.#membersAt(url, machine),
      releaseAt: (url) => {
        const contact = this.#peerPort(url, machine);
        return contact.kind === "process" ? contact.etcd.release : null;
      },
      hashAt: (url, revision) => {
        const contact = this.#peerPort(url, machine);
        if (contact.kind !== "process") return null;
        const hash = contact.etcd.member.machine.kv.hashKv(revision);
        return hash.kind === "hashKv" ? hash : null;
      },
      behaviour: this.#behaviour,
      send: (from, to, frame) => this.#send(machine, from, to, frame),
      onEnded: () => this.#onFailed(machine),
    };
  }

  #membersAt(url: string, from: Machine): ClusterAnswer | null {
    const contact = this.#peerPort(url, from);
    if (contact.kind !== "process") return null;
    const { etcd } = contact;
    const members = etcd.member.machine.members.list();
    return members.length === 0 ? null : { clusterId: etcd.clusterId, members };
  }

  #send(machine: Machine, from: EtcdProcess, to: MemberAddress, frame: SimFrame): void {
    this.time.after(LATENCY_MS, () => {
      const contacts = to.peerUrls.map((url) => ({ url, contact: this.#peerPort(url, machine) }));
      const found = contacts.find(({ contact }) => contact.kind === "process") ?? contacts[0]!;
      const { contact, url } = found;
      this.#noteActive(machine, to.id, contact.kind === "process");
      if (contact.kind === "process") return this.#deliver(machine, from, to.id, contact.etcd, frame);
      const why = contact.kind === "rejected" ? contact.why : dialError(url, contact.kind);
      this.#logThrottled(
        machine,
        `W | rafthttp: health check for peer ${shortId(to.id)} could not connect: ${why}`,
      );
      from.unreachable(to.id);
    });
  }

  #noteActive(machine: Machine, peer: MemberId, isActive: boolean): void {
    const key = `${machine.name} ${peer}`;
    if (this.#activePeers.has(key) === isActive) return;
    const how = isActive ? "active" : "inactive (message send to peer failed)";
    if (isActive) this.#activePeers.add(key);
    else this.#activePeers.delete(key);
    machine.log(`I | rafthttp: peer ${shortId(peer)} became ${how}`);
  }

  /** Delivers a message. A member accepts only its own cluster's, and rejects removed members. (rafthttp) */
  #deliver(machine: Machine, from: EtcdProcess, to: MemberId, etcd: EtcdProcess, frame: SimFrame): void {
    if (from.hasEnded) return;
    if (etcd.clusterId !== from.clusterId) {
      return this.#logThrottled(
        machine,
        `W | rafthttp: request sent was ignored (cluster ID mismatch: peer[${shortId(to)}]=${
          shortId(etcd.clusterId)
        }, local=${shortId(from.clusterId)})`,
      );
    }
    if (etcd.member.isRemoved(from.member.id)) return from.endAsRemoved();
    if (etcd.member.id !== to) {
      return this.#logThrottled(
        machine,
        `W | rafthttp: failed to find member ${shortId(to)} in cluster ${shortId(from.clusterId)}`,
      );
    }
    etcd.deliver(frame);
  }

  /** Writes a line to the machine's log, unless the same one was written a moment ago. */
  #logThrottled(machine: Machine, line: string): void {
    // Ignore timestamps when comparing warnings.
    const key = `${machine.name} ${line.replace(/current time \S+/, "")}`;
    const { nowMs } = this.time;
    if (nowMs - (this.#lastLoggedAtMs.get(key) ?? -LOG_THROTTLE_MS) < LOG_THROTTLE_MS) return;
    this.#lastLoggedAtMs.set(key, nowMs);
    machine.log(line);
  }
}

function dialError(url: string, kind: Exclude<Contact["kind"], "process">): string {
  const endpoint = parseUrl(url);
  const address = "why" in endpoint ? url : `${endpoint.host}:${endpoint.port}`;
  return `dial tcp ${address}: ${kind === "refused" ? "connect: connection refused" : "i/o timeout"}`;
}

function withScheme(endpoint: string): string {
  return /^[a-z]+:\/\//i.test(endpoint) ? endpoint : `http://${endpoint}`;
}
