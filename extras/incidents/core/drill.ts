// A drill: an incident on simulated machines, plus the operator's commands. It is deterministic: the same
// inputs at the same times give the same result, so it can be rewound, or replayed without one command.

import { utf8 } from "#core/base/bytes.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import type { AlertSeries } from "./alerts.ts";
import { type ClientPlan, Clients } from "./clients.ts";
import type { ClusterHealth } from "./cluster_view.ts";
import { DrillProgress, firstFailureAtMs } from "./progress.ts";
import { fillingKey, fillingValue } from "./filling.ts";
import type { Incident, SetupStep, SlowDiskStep } from "./incident.ts";
import type { ClientRequest, ClientResponse, ClientResult } from "#core/member/io.ts";
import type { EtcdProcess } from "./machines/etcd_process.ts";
import type { Machine } from "./machines/machine.ts";
import { appService } from "./machines/app_unit.ts";
import { keysOfCopies } from "./machines/data_copies.ts";
import { Datacenter } from "./machines/datacenter.ts";
import { CRONTAB } from "./machines/home.ts";
import { addJob, dueCommands } from "./machines/jobs.ts";
import { isActive } from "./machines/service.ts";
import { Foreground, startJob } from "./shell/foreground.ts";
import { newWorld, type ShellWorld } from "./shell/program.ts";
import { runShellLine } from "./shell/shell.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";

export type DrillAction =
  | { readonly kind: "line"; readonly text: string }
  /** Ctrl+C, or an editor that was closed without a change. */
  | { readonly kind: "interrupt" | "close" }
  /** A file was edited: the start flags, most of the time. */
  | { readonly kind: "file"; readonly machine: string; readonly path: string; readonly text: string };

/** An action of the operator. `atMs` counts from the beginning of the drill's time. */
export type DrillInput = DrillAction & { readonly atMs: number };

export interface TerminalLine {
  readonly id: number;
  readonly atMs: number;
  readonly kind: "typed" | "out" | "error";
  readonly machine: string;
  readonly text: string;
}

/** A line that was run as a command, and its result. */
export interface DrillCommand {
  /** The index in `inputs`. */
  readonly input: number;
  /** The terminal line that echoes the command. */
  readonly lineId: number;
  readonly atMs: number;
  readonly machine: string;
  readonly line: string;
  /** Null while it runs. */
  readonly endedAtMs: number | null;
  readonly status: number | null;
}

const SECOND_MS = 1_000;
const MINUTE_MS = 60 * SECOND_MS;
const LINES_MAX = 2_000;
/** The timeout for one setup command. */
const SETUP_TIMEOUT_MS = 120 * SECOND_MS;
const WRITES_AT_ONCE = 100;
const SEED = 1;

export class Drill {
  readonly incident: Incident;
  readonly site: Datacenter;
  /** The simulated date, such as 2026-01-31. */
  readonly day: string;
  /** That of its members. A drill that is continued keeps the one that it began with. */
  readonly behaviour: number;
  #world: ShellWorld;
  readonly #clients: Clients | null = null;
  readonly #inputs: DrillInput[] = [];
  readonly #progress: DrillProgress;
  #commands: DrillCommand[] = [];
  #lines: TerminalLine[] = [];
  #nextLineId = 1;
  #foreground: Foreground | null = null;
  /** Lines that were typed while a command ran. */
  readonly #waiting: { readonly text: string; readonly input: number }[] = [];
  readonly openedAtMs: number;
  /** The clients' keys in each copy of the data, at the end of the preparation. */
  readonly copiesAtOpening: ReadonlyMap<string, ReadonlySet<string>>;

  constructor(incident: Incident, day: string, behaviour: number = BEHAVIOUR) {
    this.incident = incident;
    this.day = day;
    this.behaviour = behaviour;
    this.#progress = new DrillProgress(incident);
    this.site = new Datacenter(incident.machines, {
      seed: SEED,
      beganMs: Date.parse(day) + incident.clockMs,
      behaviour,
    });
    const { site } = this;
    const first = site.machines.find(({ services }) => services.has("etcd"))!;
    this.#world = newWorld(site, first);
    this.#planCron();
    this.#clients = this.#prepare();
    this.#world = { ...newWorld(site, first), clients: this.#clients };
    this.openedAtMs = site.time.nowMs;
    this.copiesAtOpening = keysOfCopies(site.machines, incident.clients.prefix);
  }

  get nowMs(): number {
    return this.site.time.nowMs;
  }

  get inputs(): readonly DrillInput[] {
    return this.#inputs;
  }

  get commands(): readonly DrillCommand[] {
    return this.#commands;
  }

  get lines(): readonly TerminalLine[] {
    return this.#lines;
  }

  /** The machine whose prompt is shown. */
  get machine(): Machine {
    return this.#world.machine;
  }

  /** The folder in which commands run. */
  get folder(): string {
    return this.#world.folder;
  }

  get isBusy(): boolean {
    return this.#foreground !== null;
  }

  /** Whether the running program reads a line. */
  get readsLine(): boolean {
    return this.#foreground?.awaited?.kind === "line";
  }

  /** The file that a command has opened for editing. */
  get editing(): { readonly machine: string; readonly path: string } | null {
    const awaited = this.#foreground?.awaited;
    return awaited?.kind === "edit" ? awaited : null;
  }

  get clients(): Clients {
    return this.#clients!;
  }

  /** One for each second since the clients began. */
  get health(): readonly ClusterHealth[] {
    return this.#progress.health;
  }

  /** For how long all conditions have held now. */
  get calmSeconds(): number {
    return this.#progress.calmSeconds;
  }

  /** When all conditions had held for ten seconds; null before. */
  get solvedAtMs(): number | null {
    return this.#progress.solvedAtMs;
  }

  get alert(): AlertSeries | null {
    const { alert } = this.#progress;
    return alert && { rule: alert.rule, values: alert.values };
  }

  /** The time of the first failed request; null if none has failed. */
  get troubleAtMs(): number | null {
    return firstFailureAtMs(this.clients);
  }

  runFor(ms: number): void {
    this.site.time.runFor(ms);
  }

  // --- The operator's actions

  act(action: DrillAction): void {
    const input = this.#inputs.push({ ...action, atMs: this.nowMs }) - 1;
    switch (action.kind) {
      case "line":
        return this.#enter(action.text, input);
      case "interrupt":
        this.#waiting.length = 0;
        if (this.#foreground === null) return;
        this.#print("error", "^C");
        return this.#foreground.interrupt();
      case "file": {
        // If no editor is open, show the change in the terminal as a `vi` command.
        if (this.editing === null) this.#noteEdit(action.machine, action.path, input);
        const error = this.site.machine(action.machine)?.save(action.path, action.text);
        if (error) this.#print("error", `${action.path}: not written: ${error.why}`);
        return this.#closeEditor();
      }
      case "close":
        return this.#closeEditor();
    }
  }

  /** Enter was pressed. */
  type(text: string): void {
    this.act({ kind: "line", text });
  }

  /** Passes the line to a program that is reading input, queues it behind a busy one, or else runs it. */
  #enter(text: string, input: number): void {
    if (this.readsLine) {
      this.#print("typed", text);
      this.#foreground!.sendInput(text);
    } else if (this.#foreground !== null) this.#waiting.push({ text, input });
    else this.#run(text, input);
  }

  #noteEdit(machine: string, path: string, input: number): void {
    const { nowMs } = this;
    const line = `vi ${path.slice(path.lastIndexOf("/") + 1)}`;
    this.#print("typed", line, machine);
    this.#commands = [...this.#commands, {
      input,
      lineId: this.#nextLineId - 1,
      atMs: nowMs,
      machine,
      line,
      endedAtMs: nowMs,
      status: 0,
    }];
  }

  #closeEditor(): void {
    if (this.editing !== null) this.#foreground!.sendInput(null);
  }

  #run(line: string, input: number): void {
    this.#print("typed", line);
    if (line.trim() === "") return;
    const place = this.#commands.length;
    const { machine } = this.#world;
    this.#commands = [...this.#commands, {
      input,
      lineId: this.#nextLineId - 1,
      atMs: this.nowMs,
      machine: machine.name,
      line: line.trim(),
      endedAtMs: null,
      status: null,
    }];
    this.#start(line, (status) => {
      this.#commands = this.#commands.with(place, {
        ...this.#commands[place]!,
        endedAtMs: this.nowMs,
        status,
      });
      const next = this.#waiting.shift();
      if (next !== undefined) this.#run(next.text, next.input);
    });
  }

  #start(line: string, onEnd: (status: number) => void): void {
    this.#foreground = new Foreground(runShellLine(line, this.#world), this.#world, {
      onPrint: (stream, text) => this.#print(stream, text),
      onEnd: (status) => {
        this.#foreground = null;
        onEnd(status);
      },
    });
    this.#foreground.start();
  }

  #print(kind: TerminalLine["kind"], text: string, machine = this.#world.machine.name): void {
    const line = { id: this.#nextLineId++, atMs: this.nowMs, kind, machine, text };
    this.#lines = [...this.#lines, line].slice(-LINES_MAX);
  }

  // --- Before the operator begins

  #prepare(): Clients {
    const { machines, spare, before, clients } = this.incident;
    const { site } = this;
    for (const { name, flags } of machines) {
      if (flags !== null && !spare.includes(name)) site.start(site.machine(name)!);
    }
    this.runFor(3 * SECOND_MS);
    let running = before.some(({ kind }) => kind === "clients") ? null : this.#begin(clients);
    this.#world.isPreparing = true;
    for (const step of before) {
      if (step.kind === "clients") running = this.#begin(clients);
      else this.#runSetupStep(step);
    }
    this.#world.isPreparing = false;
    this.#lines = [];
    return running!;
  }

  #begin(plan: ClientPlan): Clients {
    const clients = new Clients(this.site, plan);
    for (const { appUnit, services } of this.site.machines) {
      if (appUnit !== null) services.set("app", appService(clients, appUnit));
    }
    const { site } = this;
    const look = (): void => {
      // During the preparation all conditions may hold.
      const isOpen = this.openedAtMs !== undefined && this.nowMs > this.openedAtMs;
      this.#progress.sample({ nowMs: this.nowMs, isOpen, cluster: site, clients });
      site.time.after(SECOND_MS, look);
    };
    site.time.after(SECOND_MS, look);
    return clients;
  }

  #runSetupStep(step: Exclude<SetupStep, { kind: "clients" }>): void {
    const { site } = this;
    switch (step.kind) {
      case "wait":
        return this.runFor(step.ms);
      case "disk":
        return this.#slowDown(step);
      case "powerOff":
        return site.powerOff(site.machine(step.machine)!);
      case "job":
        return addJob(step.name, site.machine(step.machine)!, site);
      case "cut":
        return site.cut(site.machine(step.machine)!, site.machine(step.other)!);
      case "ballast":
        return site.machines.forEach((machine) => machine.ballastBytes = step.bytes);
      case "releases":
        return site.machines.forEach((machine) => machine.install(step.versions));
      case "fill":
        return this.#fill(step.share);
      case "write":
        return this.#write(step.count);
      case "command": {
        this.#world.machine = site.machine(step.machine)!;
        let isOver = false;
        this.#start(step.line, () => {
          isOver = true;
        });
        const untilMs = this.nowMs + SETUP_TIMEOUT_MS;
        while (!isOver && this.nowMs < untilMs) this.runFor(50);
        // Interrupt a command that is still running, as closing its terminal would.
        (this.#foreground as Foreground | null)?.interrupt();
      }
    }
  }

  /** At each full minute, the machines that run cron run what is due. */
  #planCron(): void {
    const { site } = this, { time } = site;
    time.after(MINUTE_MS - time.nowMs % MINUTE_MS, () => {
      for (const machine of site.machines) {
        const cron = machine.services.get("cron");
        if (cron === undefined || !isActive(cron) || !machine.isOn) continue;
        for (const line of dueCommands(machine.readText(CRONTAB), time)) {
          const world = newWorld(site, machine);
          machine.log(`CRON: (root) CMD (${line})`, "cron");
          startJob(runShellLine(line, world), world, () => {});
          machine.cronJobs = [...machine.cronJobs.filter(({ running }) => running.size > 0), {
            command: line,
            running: world.jobs,
          }];
        }
      }
      this.#planCron();
    });
  }

  #slowDown({ machine: name, syncMs, period }: SlowDiskStep): void {
    const machine = this.site.machine(name)!;
    const normalSpeed = machine.diskSpeed;
    const begin = (): void => {
      machine.diskSpeed = { ...normalSpeed, syncMs };
      if (period === null) return;
      this.site.time.after(period.slowMs, () => {
        machine.diskSpeed = normalSpeed;
      });
      this.site.time.after(period.everyMs, begin);
    };
    begin();
  }

  #fill(share: number): void {
    const etcd = this.#servingEtcd();
    for (let written = 0; etcd !== null; written++) {
      const status = this.#awaitResult(etcd, { kind: "status" });
      if (status?.kind !== "status") return;
      const value = fillingValue(share * etcd.config.quotaBackendBytes - status.dbSizeBytes);
      if (value === null) return;
      this.#awaitResult(etcd, putRequest({ key: fillingKey(written), value }));
    }
  }

  #write(count: number): void {
    const etcd = this.#servingEtcd();
    for (let written = 0; etcd !== null && written < count; written++) {
      const request = putRequest({ key: fillingKey(written), value: utf8("x") });
      // Only the last write of each batch waits for its response.
      if (written % WRITES_AT_ONCE === WRITES_AT_ONCE - 1) this.#awaitResult(etcd, request);
      else etcd.ask(request, () => {});
    }
  }

  #servingEtcd(): EtcdProcess | null {
    return this.site.machines.find(({ etcd }) => etcd?.isServing === true)?.etcd ?? null;
  }

  /** Advances time until the response arrives. Returns null on an error or a timeout. */
  #awaitResult(etcd: EtcdProcess, request: ClientRequest): ClientResult | null {
    let answer: ClientResponse | null = null;
    etcd.ask(request, (response) => {
      answer = response;
    });
    for (let waited = 0; answer === null && waited < SECOND_MS; waited++) this.runFor(1);
    const given = answer as ClientResponse | null;
    return given?.kind === "ok" ? given.result : null;
  }
}

export interface ReplayOptions {
  readonly untilMs: number;
  /** The index of an input to skip. If it opened an editor, the save is skipped too. */
  readonly without?: number;
  /** The remaining inputs are left out when the incident is solved. */
  readonly endsWhenSolved?: boolean;
}

/** Replays a drill's inputs on a fresh drill, up to `untilMs`. */
export function replay(
  drill: Pick<Drill, "incident" | "day" | "behaviour" | "inputs">,
  { untilMs, without, endsWhenSolved = false }: ReplayOptions,
): Drill {
  const again = new Drill(drill.incident, drill.day, drill.behaviour);
  const saved = without === undefined ? null : savedBy(drill.inputs, without);
  for (const [place, input] of drill.inputs.entries()) {
    if (input.atMs >= untilMs || place === without || place === saved) continue;
    again.runFor(input.atMs - again.nowMs);
    if (endsWhenSolved && again.solvedAtMs !== null) return again;
    again.act(input);
  }
  again.runFor(Math.max(0, untilMs - again.nowMs));
  return again;
}

const OPENS_EDITOR = /\b(?:vi|vim|nano|emacs|ed|systemctl\b.*\bedit|crontab -e)\b/;

/** The index of the input that saved or closed the editor opened by this input; null if there is none. */
function savedBy(inputs: readonly DrillInput[], place: number): number | null {
  const input = inputs[place]!;
  if (input.kind !== "line" || !OPENS_EDITOR.test(input.text)) return null;
  const end = inputs.findIndex(({ kind }, at) => at > place && (kind === "file" || kind === "close"));
  return end < 0 ? null : end;
}
