// Runs one drill for the page: handles its requests, advances time, and sends updates.

import type { Term } from "#core/base/ids.ts";
import { assert } from "#core/base/assert.ts";
import { isSshLogin } from "../core/command_kinds.ts";
import { Drill, replay } from "../core/drill.ts";
import { buildReport, findDamage } from "../core/report/report.ts";
import type { Machine } from "../core/machines/machine.ts";
import { commandText } from "../core/machines/unit.ts";
import { remarksOfMachines } from "../core/report/remarks.ts";
import { completeShellLine } from "./completion.ts";
import type {
  DrillRequest,
  DrillState,
  DrillTraffic,
  DrillUpdate,
  JournalLine,
  MachineState,
  RingMember,
} from "./drill_protocol.ts";
import { runToEnd } from "#core/base/steps.ts";

/** Seconds of traffic that the page can show. */
const TRAFFIC_SECONDS = 300;

export class DrillHost {
  readonly #send: (update: DrillUpdate) => void;
  #drill: Drill | null = null;
  #isRingShown = false;
  #isNew = true;
  #sentLineId = 0;
  #sentInputCount = 0;
  /** The second and command count of the last traffic update. */
  #sentTraffic = "";
  /** For each machine, the number of log lines sent so far and the last of them. */
  #journals = new Map<string, { count: number; last: object | undefined }>();
  /** The newest term of each machine's member. */
  #terms = new Map<string, Term>();
  isHeld = false;

  constructor(send: (update: DrillUpdate) => void) {
    this.#send = send;
  }

  handle(request: DrillRequest): void {
    if (request.kind === "begin") {
      const { incident, day, behaviour, untilMs } = request;
      return this.#set(untilMs === null ? new Drill(incident, day, behaviour) : replay(request, { untilMs }));
    }
    const drill = this.#drill;
    assert(drill !== null, `${request.kind} before the drill has begun`);
    switch (request.kind) {
      case "act":
        drill.act(request.action);
        return this.sendState();
      case "hold":
        this.isHeld = request.isHeld;
        return;
      case "showRing":
        this.#isRingShown = request.isShown;
        return this.sendState();
      case "complete":
        return this.#send({
          kind: "completion",
          line: request.line,
          completion: completeShellLine(request.line, drill),
        });
      case "report":
        return this.#send({
          kind: "report",
          report: buildReport(drill, request.slug, request.help),
          inputs: drill.inputs,
        });
      case "goBack":
        return this.#goBack(drill, request.command);
      case "measure":
        return this.#measure(drill);
    }
  }

  /** Lets so much time pass, unless the drill is held. */
  advance(ms: number): void {
    if (this.#drill === null || this.isHeld) return;
    this.#drill.runFor(ms);
    this.sendState();
  }

  sendState(): void {
    const drill = this.#drill;
    if (drill === null) return;
    const lines = drill.lines.filter(({ id }) => id > this.#sentLineId);
    this.#sentLineId = lines.at(-1)?.id ?? this.#sentLineId;
    const journals = Object.fromEntries(
      drill.site.machines.map((machine) => [machine.name, this.#journalOf(machine)]),
    );
    for (const { name, etcd } of drill.site.machines) {
      if (etcd !== null) this.#terms.set(name, etcd.member.term);
    }
    const state = stateOf(drill, this.#isRingShown ? ringOf(drill, this.#terms) : null);
    const inputs = this.#isNew || drill.inputs.length !== this.#sentInputCount ? drill.inputs : null;
    const moment = `${secondsOf(drill)} ${drill.commands.length}`;
    const traffic = this.#isNew || moment !== this.#sentTraffic ? trafficOf(drill) : null;
    this.#sentTraffic = moment;
    this.#send({ kind: "state", state, traffic, lines, journals, inputs, isNew: this.#isNew });
    this.#sentInputCount = drill.inputs.length;
    this.#isNew = false;
  }

  #goBack(drill: Drill, command: number): void {
    const { input, atMs } = drill.commands[command]!;
    // Keep earlier input from the same millisecond.
    const inputs = drill.inputs.slice(0, input);
    this.#set(
      replay(
        { incident: drill.incident, day: drill.day, behaviour: drill.behaviour, inputs },
        { untilMs: atMs + 1 },
      ),
    );
  }

  #set(drill: Drill): void {
    this.#drill = drill;
    this.#sentLineId = 0;
    this.#journals = new Map();
    this.#terms = new Map();
    this.#isNew = true;
    this.sendState();
  }

  #measure(drill: Drill): void {
    const harm = runToEnd(findDamage(drill), (progress) => this.#send({ kind: "measuring", ...progress }));
    this.#send({ kind: "measured", harm });
  }

  /** The log lines not sent yet. Machines drop old lines, so this searches for the last one sent. */
  #journalOf({ name, logLines }: Machine): readonly JournalLine[] {
    const sent = this.#journals.get(name) ?? { count: 0, last: undefined };
    const from = logLines.findLastIndex((line) => line === sent.last) + 1;
    const update = logLines.slice(from).map((line, at) => ({ id: sent.count + at, ...line }));
    this.#journals.set(name, { count: sent.count + update.length, last: logLines.at(-1) });
    return update;
  }
}

function stateOf(drill: Drill, ring: DrillState["ring"]): DrillState {
  const { nowMs, openedAtMs, troubleAtMs, solvedAtMs, isBusy, readsLine, editing } = drill;
  return {
    nowMs,
    openedAtMs,
    troubleAtMs,
    solvedAtMs,
    isBusy,
    readsLine,
    machine: drill.machine.name,
    editing: editing && {
      machine: editing.machine,
      path: editing.path,
      text: drill.site.machine(editing.machine)!.readText(editing.path),
    },
    machines: drill.site.machines.map(machineState),
    commandCount: drill.commands.filter(({ line }) => !isSshLogin(line)).length,
    remarks: solvedAtMs === null
      ? []
      : remarksOfMachines(drill.site.machines, drill).filter(({ kind }) => kind === "forceLeft"),
    ring,
  };
}

/** Whole seconds since the clients began. */
function secondsOf({ nowMs, clients }: Drill): number {
  return Math.floor((nowMs - clients.beganMs) / 1000);
}

function trafficOf(drill: Drill): DrillTraffic {
  const { clients: { beganMs, tallies }, commands, calmSeconds } = drill;
  const seconds = secondsOf(drill);
  return {
    toMs: beganMs + seconds * 1000,
    tallies: tallies.slice(Math.max(0, seconds - TRAFFIC_SECONDS), seconds),
    commands: commands.flatMap(({ line, atMs, lineId }) => isSshLogin(line) ? [] : [{ atMs, lineId }]),
    calmSeconds,
  };
}

function machineState({ name, address, isOn, services }: Machine): MachineState {
  const [[service, running] = [null, null]] = services;
  const [word] = (running?.state() ?? "").split(" ");
  const state = !isOn ? "off" : word === "active" ? "runs" : word === "failed" ? "failed" : "stopped";
  const unit = running?.unit;
  const command = unit === undefined ? "" : commandText(unit.command("disk"));
  const started = unit?.starts.at(-1)?.command;
  const isOld = state === "runs" && started !== undefined && commandText(started) !== command;
  return {
    name,
    address,
    service,
    state,
    unitPath: unit?.path ?? "",
    unit: unit?.texts[0]?.text ?? "",
    startLines: command.split("\n"),
    pending: unit?.needsReload ? "reload" : isOld ? "restart" : null,
  };
}

/** All members that run, and those that do not but are in the list of one that does. */
function ringOf({ site: { machines } }: Drill, terms: ReadonlyMap<string, Term>): readonly RingMember[] {
  const listed = new Set(
    machines.flatMap(({ etcd }) => etcd?.member.machine.members.list().map(({ name }) => name) ?? []),
  );
  return machines.filter(({ name, etcd }) => etcd !== null || listed.has(name)).map(({ name, etcd }) => ({
    name,
    view: etcd?.member.view({ hashed: false }) ?? null,
    term: terms.get(name) ?? null,
  }));
}
