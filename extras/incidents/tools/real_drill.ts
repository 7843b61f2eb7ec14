// A drill on real processes: sets up an incident on loopback, runs the client workload and builds the report.

import { fileURLToPath } from "node:url";
import type { IncidentCase } from "../core/case.ts";
import { Clients, type Tally } from "../core/clients.ts";
import { holds } from "../core/conditions.ts";
import { DrillProgress, firstFailureAtMs } from "../core/progress.ts";
import type { Condition, SetupStep } from "../core/incident.ts";
import { appService } from "../core/machines/app_unit.ts";
import { countLosses, type DrillHelp, type DrillReport } from "../core/report/report.ts";
import { remarksOfLoss, remarksOfMachines } from "../core/report/remarks.ts";
import { allOnLoopback } from "../core/loopback_text.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { Control } from "./control.ts";
import { makeDrillFolder, markOff, startWatchdog, writeMachine, writePrograms } from "./drill_folder.ts";
import { runBackdated } from "./certificate_dates.ts";
import { jobScript } from "./job_scripts.ts";
import { refusalOfAddresses } from "./loopback.ts";
import { PeerSwitch } from "./peer_switch.ts";
import { addBallast, fill, write } from "./preparation.ts";
import { type Call, machinePrograms, type Program } from "./programs.ts";
import { RealMachine } from "./real_machine.ts";
import { RealDatacenter } from "./real_datacenter.ts";
import { pause } from "./real_time.ts";
import type { DrillFolder } from "./shell_scripts.ts";
import { notedCommands } from "./shell_start.ts";
import { mountSmallDisk } from "./small_disks.ts";
import {
  limitMemory,
  prolongDefragmentation,
  runCron,
  stallUnlessFollowing,
  standInsOf,
} from "./stand_ins.ts";
import { closedEtcd } from "#workers/tools/local_members/closed_flags.ts";
import { signalIfRunning } from "#workers/tools/cli/signal.ts";
import { entryUrl } from "#workers/bundle/entry_url.ts";

const SECOND_MS = 1_000;
const START_MS_MAX = 60_000;
const CHECK_MS = 100;
/** The timeout for one setup command. */
const COMMAND_MS_MAX = 120_000;
/** Caps `wait` steps, which cost real time here. It is long enough for clients to notice a failure. */
const WAIT_MS_MAX = 10_000;
/** After the preparation, clients notice within this time. */
const OUTAGE_WAIT_MS_MAX = 90_000;

export interface DrillPlan {
  readonly incident: IncidentCase;
  /** The etcd that the units run. */
  readonly etcd: string;
  /** The one that an incident upgrades to. */
  readonly newEtcd?: string;
  /** Flotilla's command that restores snapshots, or null if the members are real etcd. */
  readonly restore: readonly string[] | null;
  /** The environment of its processes. */
  readonly env: Readonly<Record<string, string>>;
  /** Called at the start of each phase. */
  readonly onProgress: (what: "start" | "prepare" | "ready") => void;
  readonly onSolved: () => void;
}

const ASK = fileURLToPath(entryUrl("./ask_main.ts", import.meta.url));

export class RealDrill {
  readonly #plan: DrillPlan;
  readonly #incident: IncidentCase["incident"];
  readonly #folder: DrillFolder;
  readonly #cleanUp: () => Promise<void>;
  readonly #control: Control;
  readonly #programs = new Map<string, Program>();
  readonly #progress: DrillProgress;
  /** The time of day of the drill's beginning. */
  readonly #beganAt = new Date();
  readonly site: RealDatacenter;
  #clients: Clients | null = null;
  #openedAtMs = Infinity;
  /** The clients' keys at the end of the preparation, by the member that had them. */
  #copiesAtOpening: ReadonlyMap<string, ReadonlySet<string>> = new Map();
  #isOver = false;
  readonly #running = new Set<Deno.ChildProcess>();
  help: DrillHelp = { hints: 0, ring: false, solution: false };

  /** Makes the folders of the machines. Whatever happens afterwards, call `end`. */
  static open(plan: DrillPlan): RealDrill | Refusal {
    const { machines, needs } = allOnLoopback(plan.incident.incident), { slug } = plan.incident;
    if (standInsOf(plan.incident.incident).includes("releases") && !areReleases(plan)) {
      return refusal(
        `${slug} needs two releases of etcd`,
        "add --etcd PATH with a 3.5, and --new-etcd PATH with a 3.6",
      );
    }
    if (needs === "etcd" && plan.restore !== null) {
      return refusal(`${slug} needs real etcd`, "add --etcd PATH");
    }
    return refusalOfAddresses(machines.map(({ address }) => address)) ?? new RealDrill(plan);
  }

  private constructor(plan: DrillPlan) {
    this.#plan = plan;
    this.#incident = allOnLoopback(plan.incident.incident);
    this.#folder = makeDrillFolder();
    this.#cleanUp = startWatchdog(this.#folder);
    const { root, own } = this.#folder, standIns = standInsOf(this.#incident);
    const peerSwitch = standIns.includes("switch")
      ? new PeerSwitch(this.#incident.machines.map(({ address }) => address))
      : null;
    const hosts = this.#incident.machines.flatMap(({ name, address }) => [name, address]);
    const etcdArguments = (words: readonly string[]) => {
      const placed = peerSwitch === null ? words : words.map(PeerSwitch.behind);
      return plan.restore === null ? [...closedEtcd(hosts), ...placed.map(withoutV2)] : placed;
    };
    this.site = new RealDatacenter(
      this.#incident.machines.map((machine) => {
        writeMachine(this.#folder, machine);
        const folder = `${root}/${machine.name}`;
        Deno.mkdirSync(folder);
        if (standIns.includes("smallDisk")) mountSmallDisk(folder);
        return new RealMachine(machine, {
          folder,
          etcdArguments,
          program: plan.etcd,
          env: plan.env,
          nowMs: () => this.site.time.nowMs,
          onStarted: (pid) => Deno.writeTextFileSync(`${own}/pids/${pid}`, ""),
        });
      }),
      peerSwitch,
    );
    this.#progress = new DrillProgress(this.#incident);
    for (const [name, program] of Object.entries(machinePrograms(this.site))) this.addProgram(name, program);
    this.#control = new Control((program, call) => this.#runProgram(program, call));
    writePrograms(this.#folder, {
      ask: askingCommand(this.#control.address, `${own}/control`),
      asking: [...this.#programs.keys()],
      tools: plan.restore === null ? plan.etcd.slice(0, plan.etcd.lastIndexOf("/")) : "",
      restore: plan.restore,
    });
  }

  /** A program of the drill's shell. */
  addProgram(name: string, program: Program): void {
    this.#programs.set(name, program);
  }

  get solvedAtMs(): number | null {
    return this.#progress.solvedAtMs;
  }

  /** Each condition of the end, and whether it holds now. */
  get conditions(): readonly { readonly condition: Condition; readonly isMet: boolean }[] {
    return this.#incident.solved.map((condition) => ({
      condition,
      isMet: this.#clients !== null && holds(condition, this.site, this.#clients),
    }));
  }

  /** What clients got in each second. */
  get tallies(): readonly Tally[] {
    return this.#clients?.tallies ?? [];
  }

  /** The time of the first failed request; null if none has failed. */
  get outageAt(): Date | null {
    const atMs = this.#clients === null ? null : firstFailureAtMs(this.#clients);
    return atMs === null ? null : new Date(this.#beganAt.getTime() + atMs);
  }

  /** The machine of the first prompt. */
  get firstMachine(): RealMachine {
    return this.site.machines.find(({ hasEtcd }) => hasEtcd)!;
  }

  /** The words that run a command on a machine of the drill. */
  commandOn(machine: string, ...words: readonly string[]): readonly string[] {
    return [`${this.#folder.own}/on`, machine, ...words];
  }

  /** The command of the user's own shell on a machine. */
  shellOn(machine: string): readonly string[] {
    return this.commandOn(machine, `${this.#folder.own}/shell`);
  }

  /** Runs a line on a machine, as its shell does. A command that does not end is ended. */
  async run(machine: string, line: string): Promise<{ readonly status: number; readonly output: string }> {
    const [program, ...args] = this.commandOn(machine, "sh", "-c", 'exec "$FLOTILLA_SH" -c "$1"', "sh", line);
    const child = new Deno.Command(program!, {
      args,
      detached: true,
      stdin: "null",
      stdout: "piped",
      stderr: "piped",
    }).spawn();
    this.#running.add(child);
    const timer = setTimeout(() => signalIfRunning(-child.pid, "SIGKILL"), COMMAND_MS_MAX);
    const { code, stdout, stderr } = await child.output();
    clearTimeout(timer);
    this.#running.delete(child);
    const [out, error] = [stdout, stderr].map((bytes) => new TextDecoder().decode(bytes));
    return { status: code, output: out! + error };
  }

  /** The report as the page draws it. */
  async report(): Promise<DrillReport> {
    const clients = this.#clients!;
    // Copy these first: a write acknowledged during the read may be missing from its result.
    const answered = [...clients.acknowledged];
    const keys = await this.site.clientKeys(this.#incident.clients.prefix);
    const gone = keys === null ? [] : answered.filter((key) => !keys.keys.has(key));
    const beganAtMs = this.#beganAt.getTime();
    const { tallies, beganMs } = clients;
    const noted = notedCommands(Deno.readTextFileSync(`${this.#folder.own}/commands`));
    const commands = noted.map(({ machine, beganAt, endedAt, status, line }) => ({
      atMs: Math.max(this.#openedAtMs, beganAt * SECOND_MS - beganAtMs),
      endedAtMs: Math.max(this.#openedAtMs, endedAt * SECOND_MS - beganAtMs),
      machine,
      line,
      status,
      output: null,
    }));
    const midnight = new Date(this.#beganAt).setHours(0, 0, 0, 0);
    return {
      incident: this.#plan.incident.slug,
      clockMs: beganAtMs - midnight,
      fromMs: beganMs,
      toMs: this.site.time.nowMs,
      tallies,
      health: this.#progress.health,
      troubleAtMs: firstFailureAtMs(clients),
      openedAtMs: this.#openedAtMs,
      solvedAtMs: this.solvedAtMs,
      lost: { ...countLosses(clients), gone: gone.length },
      commands,
      help: this.help,
      harm: null,
      remarks: [
        ...remarksOfLoss(gone, this.#copiesAtOpening, commands),
        ...remarksOfMachines(this.site.machines, { commands, openedAtMs: this.#openedAtMs }),
      ],
      isOnLoopback: true,
      alert: this.#progress.alert && { rule: this.#progress.alert.rule, values: this.#progress.alert.values },
    };
  }

  /**
   * Writes a file that is removed with the drill.
   * @returns its path.
   */
  keepFile(name: string, text: string): string {
    const path = `${this.#folder.own}/${name}`;
    Deno.writeTextFileSync(path, text);
    return path;
  }

  /** Ends every process, and removes every file. */
  async end(): Promise<void> {
    if (this.#isOver) return;
    this.#isOver = true;
    this.site.time.stop();
    this.#control.close();
    for (const child of this.#running) signalIfRunning(-child.pid, "SIGKILL");
    await Promise.all(this.site.machines.map((machine) => machine.end()));
    this.site.peerSwitch?.close();
    await this.#cleanUp();
  }

  /**
   * Starts the machines and runs the incident's setup steps.
   * @returns the reason for a failure, or null.
   */
  async prepare(): Promise<Refusal | null> {
    const { spare, before } = this.#incident;
    this.#plan.onProgress("start");
    const first = this.site.machines.filter(({ name, hasEtcd }) => hasEtcd && !spare.includes(name));
    await Promise.all(first.map((machine) => machine.service.start(() => machine.isServing)));
    for (let waited = 0; !first.every(({ isServing }) => isServing); waited += CHECK_MS) {
      const stopped = first.find(({ service }) => service.pid === null);
      if (stopped !== undefined || waited > START_MS_MAX) return refusalToStart(stopped ?? first[0]!);
      await pause(CHECK_MS);
    }
    if (!before.some(({ kind }) => kind === "clients")) this.#beginClients();
    this.#plan.onProgress("prepare");
    for (const step of before) {
      const refused = this.#isOver ? null : await this.#runSetupStep(step);
      if (refused) return refused;
    }
    if (standInsOf(this.#incident).includes("cron")) {
      runCron(
        this.site,
        this.#incident.clockMs + 60 * SECOND_MS,
        (machine, line) => void this.run(machine, line),
      );
    }
    const untilMs = this.site.time.nowMs + OUTAGE_WAIT_MS_MAX;
    while (!this.#isOver && this.outageAt === null && this.site.time.nowMs < untilMs) await pause(CHECK_MS);
    const newest = await this.site.clientKeys(this.#incident.clients.prefix);
    if (newest !== null) this.#copiesAtOpening = new Map([[newest.machine, newest.keys]]);
    this.#openedAtMs = this.site.time.nowMs;
    this.#plan.onProgress("ready");
    return null;
  }

  async #runSetupStep(step: SetupStep): Promise<Refusal | void> {
    const { site } = this;
    const serving = site.machines.find(({ isServing }) => isServing);
    switch (step.kind) {
      case "wait":
        return await pause(Math.min(step.ms, WAIT_MS_MAX));
      case "command":
        return await runBackdated(step.line, {
          folder: site.machine(step.machine)!.folder,
          run: (line) => this.run(step.machine, line),
        });
      case "clients":
        return this.#beginClients();
      case "disk":
        return stallUnlessFollowing(site.machine(step.machine)!, step.syncMs, site.time);
      case "powerOff":
        markOff(this.#folder, step.machine);
        return await site.machine(step.machine)!.powerOff();
      case "job": {
        const machine = site.machine(step.machine)!;
        if (step.name === "export") void limitMemory(site);
        return await machine.addJob(step.name, jobScript(step.name, machine, site.machines));
      }
      case "cut":
        return site.peerSwitch!.cut(
          site.machine(step.machine)!.address,
          site.machine(step.other)!.address,
        );
      case "ballast":
        for (const { name, disk } of this.#incident.machines) {
          prolongDefragmentation(site.machine(name)!, step.bytes / disk.rewriteBytesPerMs);
        }
        return await (serving && addBallast(serving, step.bytes));
      case "releases":
        return this.#install(step.versions);
      case "fill":
        return await (serving && fill(serving, step.share));
      case "write":
        return await (serving && write(serving, step.count));
    }
  }

  /** Installs the user's two etcd binaries under these version numbers. */
  #install(versions: readonly string[]): void {
    const scripts = [this.#plan.etcd, this.#plan.newEtcd!].map((path) =>
      `#!/bin/sh\nexec ${shellWord(path)} "$@"\n`
    );
    for (const machine of this.site.machines) {
      for (const [at, version] of versions.entries()) {
        machine.install(`/opt/etcd-v${version}/etcd`, scripts[at]!);
      }
      machine.useOwnProgram(scripts[0]!);
    }
  }

  #beginClients(): void {
    const clients = this.#clients = new Clients(this.site, this.#incident.clients);
    for (const { services, appUnit } of this.site.machines) {
      if (appUnit !== null) services.set("app", appService(clients, appUnit));
    }
    void this.#monitor(clients);
  }

  /** Samples the cluster once a second until the drill ends. */
  async #monitor(clients: Clients): Promise<void> {
    const comparesKeys = this.#incident.solved.some(({ kind }) => kind === "equal");
    const { time } = this.site;
    while (!this.#isOver) {
      const second = this.#progress.health.length + 1;
      await pause(Math.max(0, clients.beganMs + second * SECOND_MS - time.nowMs));
      await this.site.poll({ comparesKeys });
      if (this.#isOver) return;
      const wasOpen = this.solvedAtMs === null;
      const isOpen = time.nowMs > this.#openedAtMs;
      this.#progress.sample({ nowMs: time.nowMs, isOpen, cluster: this.site, clients });
      if (wasOpen && this.solvedAtMs !== null) this.#plan.onSolved();
    }
  }

  async #runProgram(name: string, call: Call): Promise<number> {
    const program = this.#programs.get(name);
    if (program !== undefined && this.site.machine(call.machine) !== null) return await program(call);
    call.error(`${name}: command not found`);
    return 127;
  }
}

/**
 * The command that runs `ask_main.ts` with minimal permissions.
 * @param file receives the port and key.
 */
function askingCommand(address: Control["address"], file: string): readonly string[] {
  Deno.writeTextFileSync(file, JSON.stringify(address), { mode: 0o600 });
  const permissions = [`--allow-read=${file}`, `--allow-net=127.0.0.1:${address.port}`];
  const flags = ["run", "--quiet", "--no-prompt", "--no-config", "--no-remote", ...permissions];
  // Not even a proxy of the user's may come between.
  return ["env", "NO_PROXY=127.0.0.1", Deno.execPath(), ...flags, ASK, file];
}

/** Any page can POST to the v2 API. The flag itself stays, because the upgrade is about etcd 3.6 refusing it. */
function withoutV2(word: string): string {
  return /^--?enable-v2(=|$)/.test(word) ? "--enable-v2=false" : word;
}

function areReleases({ etcd, newEtcd, restore }: DrillPlan): boolean {
  const hasVersion = (program: string, release: string) =>
    new TextDecoder().decode(new Deno.Command(program, { args: ["--version"] }).outputSync().stdout)
      .includes(`etcd Version: ${release}.`);
  return restore === null && newEtcd !== undefined && hasVersion(etcd, "3.5") && hasVersion(newEtcd, "3.6");
}

function refusalToStart({ name, journal }: RealMachine): Refusal {
  const last = journal.lines.filter(({ pid }) => pid !== null).slice(-3).map(({ text }) => text).join("\n");
  return refusal(`etcd does not start on ${name}:\n${last}`, "");
}
