// The terminal: its lines, its input and the running command. The commands are defined in core; this class
// carries out their steps on the run that is on the stage.

import { assert, violated } from "#core/base/assert.ts";
import { fromUtf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { ClientRequest } from "#core/member/io.ts";
import { keySpanOf } from "#core/member/kv/key_text.ts";
import {
  complete,
  type CtlAnswer,
  type CtlResume,
  type CtlRun,
  type CtlStep,
  EXIT,
  type KeptSnapshot,
  pastedLines,
  runLine,
  type SnapshotFigures,
  type WatchUpdate,
  withProgram,
} from "#core/etcd/ctl/mod.ts";
import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import { panelStrings } from "#web/text/panels.ts";
import { isUp, leaderOf, memberByName } from "#core/cluster/frame/reading.ts";
import { lessonCommandsFor } from "./lesson_commands.ts";
import { isQuery } from "./queries.ts";
import { FOLLOW_UP } from "#core/cluster/actions/operator_event.ts";
import { LineInput } from "#web/kit/terminal/line_input.svelte.ts";
import { saveFile } from "#web/kit/save_file.ts";
import type { Session } from "#web/watch/state/session.ts";
import { type Lane, rootOf } from "#web/watch/model/lane.ts";
import { type Reason, reasonOf } from "#core/base/reason.ts";

export interface TerminalLine {
  readonly id: number;
  /** "typed" lines follow a prompt; a "note" is a remark of the page. */
  readonly kind: "typed" | "out" | "error" | "note";
  readonly text: string;
}

const LINES_MAX = 600;
const HISTORY_KEY = "flotilla.terminal";
/** Real milliseconds between two checks during a wait in virtual time. */
const WAIT_POLL_MS = 50;

/** Ends the current wait of a command that is interrupted. Its message is the line to print. */
class Interrupted extends Error {
  override name = "Interrupted";
}

type WatchStep = Extract<CtlStep, { kind: "watch" }>;

/** Why a command cannot go on with the run that has come on the stage. */
type LeftBehind = "request" | "recording" | "cluster";

/** The state of one running command. Another part of the page can run a job alongside the terminal's own. */
class Job {
  readonly line: string;
  /** A command is one action, however many requests it sends. */
  pressId: number | null = null;
  isOver = false;
  onLine: ((line: string | null) => void) | null = null;
  /** Rejects when the command is interrupted. */
  readonly interruption = Promise.withResolvers<never>();
  /** The step that it is waiting for. */
  step: CtlStep["kind"] | null = null;
  /** That step began in the past, or while a branch was being made, so it belongs to the branch that comes next. */
  awaitsBranch = false;
  /** Counts the runs that it has followed. */
  runCount = 0;
  watched: WatchStep | null = null;
  /** The time to live, in seconds, of the last lease that a response named. */
  leaseTtl = 0;
  watchUpdates: WatchUpdate[] = [];
  onUpdate: ((update: WatchUpdate) => void) | null = null;
  stopWatch: (() => void) | null = null;
  /** Called when a command that runs until it is interrupted has been accepted. */
  onAccepted: (() => void) | null = null;

  constructor(line: string) {
    this.line = line;
    // Nothing awaits it between two steps.
    this.interruption.promise.catch(() => {});
  }

  interrupt(line: string): void {
    this.interruption.reject(new Interrupted(line));
  }
}

type Deps = Pick<Session, "page" | "player" | "presses" | "clients" | "operator">;

export class Terminal extends LineInput {
  lines: readonly TerminalLine[] = $state.raw([]);
  /** The prompt of the running command; null when it expects no input. */
  prompt: string | null = $state(null);
  busy = $state(false);
  /** Lines that were typed or pasted, and have not run yet. */
  pending: readonly string[] = $state.raw([]);
  /** The member that receives requests when a command names none. */
  endpoint: string = $state("");
  /** The last command line, for which the page shows the equivalent on a real cluster. */
  lastCommand: { readonly line: string; readonly atMs: number } | null = $state.raw(null);

  readonly #deps: Deps;
  /** Saved snapshots by file name: they take the place of files on disk. */
  readonly #files = new Map<string, Uint8Array<ArrayBuffer>>();
  #nextId = 1;
  #nextWatchId = 1;
  readonly #jobs = new Set<Job>();
  /** The command that reads the terminal's lines; null when none runs. */
  #foreground: Job | null = null;

  constructor(deps: Deps, greeting: string) {
    super(HISTORY_KEY);
    this.#deps = deps;
    const { frame } = deps.player;
    this.endpoint = firstEndpointIn(frame);
    this.#print("note", greeting);
  }

  /** Called when Enter is pressed. */
  submit(): void {
    const line = this.input;
    this.input = "";
    this.completion = null;
    this.#handleLine(line);
  }

  /** Runs pasted text line by line. A single line without a line break stays in the input to be edited. */
  paste(text: string): void {
    const lines = [...pastedLines(this.input + text)];
    const rest = lines.pop() ?? "";
    this.input = "";
    if (rest.trim() !== "" && lines.length === 0) this.input = rest;
    else this.pending = [...this.pending, ...lines, ...rest === "" ? [] : [rest]];
    this.#runPending();
  }

  interrupt(): void {
    this.completion = null;
    if (this.#foreground !== null) return this.#foreground.interrupt("^C");
    this.#dropPending();
    this.#print("typed", `${this.input}^C`);
    this.input = "";
  }

  /** Called when another run comes on the stage. Its commands go on there, or end and say why. */
  follow(lane: Lane, isSameCluster: boolean): void {
    for (const job of this.#jobs) {
      const why = whyLeftBehind(job, lane, isSameCluster);
      job.awaitsBranch = false;
      job.runCount += 1;
      job.stopWatch?.();
      if (why !== null) job.interrupt(`# ${this.#text.leftBehind[why]}`);
      else if (job.watched !== null) {
        this.#print("note", `# ${this.#text.watchFollows}`);
        this.#openWatch({ ...job.watched, create: { ...job.watched.create, startRevision: 0 } }, job, true);
      }
    }
  }

  /** Moves the endpoint if its member has left the cluster. A stopped member stays, to show how commands fail. */
  keepEndpointIn(frame: ClusterFrame): void {
    const { members } = frame, gone = this.endpoint;
    if (members.length === 0 || members.some(({ name }) => name === gone)) return;
    this.endpoint = firstEndpointIn(frame);
    if (gone !== "") this.#print("note", `# ${this.#text.endpointMoved(gone, this.endpoint)}`);
  }

  clear(): void {
    this.lines = [];
  }

  /** Completes the word at Tab. */
  completeWord(keys: readonly string[]): void {
    const frame = this.#deps.player.frame;
    const found = complete(this.input, {
      keys,
      endpoints: frame.members.map(({ name }) => name),
      members: frame.members.map(({ name, id }) => ({ name, id })),
      leases: [],
      processes: frame.members.map((_, at) => `etcd${at + 1}`),
    });
    this.offer(found);
  }

  // --- Lines

  #handleLine(line: string): void {
    const job = this.#foreground;
    if (job?.onLine) {
      this.#print("typed", line);
      const answer = job.onLine;
      job.onLine = null;
      this.prompt = null;
      return answer(line);
    }
    if (this.busy) {
      this.pending = [...this.pending, line];
      return;
    }
    void this.#run(line);
  }

  #runPending(): void {
    while (this.pending.length > 0 && (this.#foreground?.onLine || !this.busy)) {
      this.#handleLine(this.#takePending()!);
    }
  }

  #takePending(): string | undefined {
    const [first, ...rest] = this.pending;
    this.pending = rest;
    return first;
  }

  /** As in a shell, the lines behind an interrupted command do not run. They are named, and can be recalled. */
  #dropPending(): void {
    for (const line of this.pending.filter((one) => one.trim() !== "")) {
      this.remember(line);
      this.#print("note", `# ${this.#text.notRun(line)}`);
    }
    this.pending = [];
  }

  /**
   * Runs one line for another part of the page.
   * @returns its output so far, at the latest after `limitMs`.
   */
  async answerTo(line: string, limitMs: number): Promise<readonly TerminalLine[]> {
    const from = this.#nextId;
    const limit = new Promise<void>((resolve) => setTimeout(resolve, limitMs));
    await Promise.race([this.#run(line), limit]);
    return this.lines.filter(({ id, kind }) => id >= from && kind !== "typed");
  }

  async #run(line: string): Promise<void> {
    this.#print("typed", line);
    if (line.trim() === "") return;
    this.remember(line);
    if (line.trim() === "clear") return this.clear();
    const lesson = lessonCommandsFor(line);
    if (lesson !== null) {
      this.busy = true;
      try {
        const result = await lesson.run(line);
        if (result === null) this.#print("note", "^C");
        else this.#print(result.isError ? "error" : "out", result.answer);
      } catch (error) {
        this.#note(reasonOf(error));
      }
      this.busy = false;
      return this.#runPending();
    }
    const previous = this.lastCommand, command = { line: withProgram(line), atMs: this.#deps.player.now() };
    const job = new Job(command.line);
    job.onAccepted = () => this.lastCommand = command;
    this.#foreground ??= job;
    this.#jobs.add(job);
    this.busy = true;
    const { members } = this.#deps.player.frame;
    const world = {
      endpoints: [clientAddressOf(this.#deps.player.frame, this.endpoint)],
      processes: members.map(({ state }, at) => ({ name: `etcd${at + 1}`, isRunning: state === "running" })),
      unixSeconds: Math.floor(Date.now() / 1000),
    };
    let run: CtlRun | null = null;
    try {
      // etcd's flags are downloaded only for a line that needs them.
      const isEtcd = /^\s*(?:[$%]\s+)?(?:\S*\/)?etcd(?:\s|$)/.test(line);
      run = (isEtcd ? (await import("#core/etcd/ctl/etcd_line.ts")).runEtcdLine : runLine)(line, world);
      // A line that failed is no command to take to a real cluster.
      this.lastCommand = await this.#drive(run, job) === EXIT.success ? command : previous;
      this.#explainLease(job.leaseTtl);
    } catch (error) {
      // Whatever went wrong, the terminal takes the next line.
      if (error instanceof Interrupted) this.#print("note", error.message);
      else this.#note(reasonOf(error));
      if (error instanceof Interrupted && this.#foreground === job) this.#dropPending();
    } finally {
      run?.return(EXIT.interrupted);
      job.isOver = true;
      this.#jobs.delete(job);
      job.stopWatch?.();
    }
    if (this.#foreground !== job) return;
    this.#foreground = null;
    this.prompt = null;
    this.busy = false;
    this.#runPending();
  }

  async #drive(run: CtlRun, job: Job): Promise<number> {
    let resume: CtlResume = undefined;
    for (;;) {
      const next = run.next(resume);
      if (next.done === true) return next.value;
      if (next.value.kind === "watchNext" || next.value.kind === "wait") job.onAccepted?.();
      const { player } = this.#deps;
      job.step = next.value.kind;
      job.awaitsBranch = player.isPast || Boolean(player.branching);
      resume = await Promise.race([job.interruption.promise, this.#executeStep(next.value, job)]);
    }
  }

  /** The stage plays far slower than real time, so a short lease would seem never to expire. */
  #explainLease(ttl: number): void {
    if (ttl <= 0) return;
    const { scale } = this.#deps.player.frame.clock, slowdown = Math.round(1 / scale);
    if (slowdown < 2) return;
    this.#print("note", `# ${this.#text.leaseTakes({ ttl, slowdown, seconds: Math.round(ttl / scale) })}`);
  }

  async #executeStep(step: CtlStep, job: Job): Promise<CtlResume> {
    switch (step.kind) {
      case "print":
        this.#print(step.stream === "out" ? "out" : "error", step.text);
        return undefined;
      case "request":
        return await this.#request(step, job);
      case "line":
        return await this.#nextLine(step.prompt, job);
      case "wait":
        return await this.#wait(step.ms, job);
      case "process":
        return await this.#process(step.verb, step.name, job);
      case "keepSnapshot":
        return await this.#keepSnapshot(step.endpoint, step.file);
      case "restoreSnapshot":
        return violated("a page has no data directories");
      case "snapshotFigures":
        return await this.#snapshotFigures(step.file);
      case "watch":
        return await this.#watch(step, job);
      case "watchNext":
        return await nextWatchUpdate(job);
    }
  }

  async #request(
    { endpoint, request }: { endpoint: string; request: ClientRequest },
    job: Job,
  ): Promise<CtlAnswer> {
    const member = memberAt(this.#deps.player.frame, endpoint);
    if (member === null) {
      this.#print("note", `# ${this.#text.noEndpoint(endpoint)}`);
      return { kind: "unreachable" };
    }
    const beganMs = this.#deps.player.now();
    try {
      const press = isQuery(request) ? FOLLOW_UP : { id: this.#pressIdOf(job), isLast: true };
      const response = await this.#deps.clients.request("shell", member.name, request, press);
      const result = isEtcdError(response) ? null : response.result;
      if (result?.kind === "leaseGrant" || result?.kind === "leaseTimeToLive") job.leaseTtl = result.ttl;
      return { kind: "answered", response, tookMs: this.#deps.player.now() - beganMs };
    } catch (error) {
      if (!job.isOver) this.#note(reasonOf(error));
      return { kind: "unreachable" };
    }
  }

  #pressIdOf(job: Job): number {
    return job.pressId ??= this.#deps.presses.nextId(job.line);
  }

  #nextLine(prompt: string, job: Job): Promise<string | null> {
    // Only the foreground job receives typed input.
    if (job !== this.#foreground) return Promise.resolve(null);
    if (prompt !== "") this.#print("note", prompt);
    const pasted = this.#takePending();
    if (pasted !== undefined) {
      this.#print("typed", pasted);
      return Promise.resolve(pasted);
    }
    this.prompt = ">";
    return new Promise((resolve) => {
      job.onLine = resolve;
    });
  }

  /** Waits in the cluster's time, so a paused clock pauses the wait as well. Another run has another clock. */
  async #wait(ms: number, job: Job): Promise<undefined> {
    const endMs = this.#deps.player.now() + ms, { runCount } = job;
    while (this.#deps.player.now() < endMs && !job.isOver && job.runCount === runCount) {
      await new Promise((resolve) => setTimeout(resolve, WAIT_POLL_MS));
    }
    return undefined;
  }

  async #process(verb: "start" | "stop" | "restart", process: string, job: Job): Promise<string | null> {
    const { members } = this.#deps.player.frame;
    const place = /^etcd([1-9])$/.exec(process);
    const member = place === null
      ? memberByName(this.#deps.player.frame, process)
      : members[Number(place[1]) - 1];
    if (member === undefined) return `unknown proc: ${process}`;
    try {
      const act = (kind: "crash" | "restart") =>
        this.#deps.operator.actAs(this.#pressIdOf(job), [{ kind, member: member.id }]);
      if (verb !== "start" && member.state !== "stopped") await act("crash");
      if (verb !== "stop") await act("restart");
      return null;
    } catch (error) {
      return reasonOf(error).text;
    }
  }

  /**
   * Keeps the snapshot for later commands and also saves it as a download: a real etcd can be restored from
   * it.
   */
  async #keepSnapshot(endpoint: string, path: string): Promise<KeptSnapshot> {
    const member = memberAt(this.#deps.player.frame, endpoint);
    if (member === null) return { kind: "notKept", why: this.#text.noEndpoint(endpoint) };
    try {
      const bytes = await this.#deps.clients.snapshotFile(member.name);
      this.#files.set(path, bytes);
      const name = path.slice(path.lastIndexOf("/") + 1);
      saveFile(name, "application/octet-stream", bytes);
      this.#print("note", `# ${this.#text.downloaded(name)}`);
      return { kind: "kept" };
    } catch (error) {
      return { kind: "notKept", why: reasonOf(error).text };
    }
  }

  async #snapshotFigures(path: string): Promise<SnapshotFigures | null> {
    const file = this.#files.get(path);
    if (file === undefined) return null;
    const { isInvalidFile, snapshotStatus } = await import("#core/etcd/snapshot/mod.ts");
    const figures = snapshotStatus(file);
    assert(!isInvalidFile(figures), "a snapshot made here can be read here");
    return figures;
  }

  get #text() {
    return panelStrings(this.#deps.page.language).terminal;
  }

  #watch(step: WatchStep, job: Job): Promise<WatchUpdate> {
    job.stopWatch?.();
    job.watchUpdates = [];
    job.watched = step;
    this.#openWatch(step, job, false);
    return nextWatchUpdate(job);
  }

  /** @param isResumed the command has already got the response that confirms its watch. */
  #openWatch({ endpoint, create }: WatchStep, job: Job, isResumed: boolean): void {
    const member = memberAt(this.#deps.player.frame, endpoint);
    const { clients } = this.#deps;
    let isOpen = true;
    const notify = (update: WatchUpdate): void => {
      if (job.onUpdate === null) job.watchUpdates.push(update);
      else job.onUpdate(update);
    };
    const end = (line: string): void => {
      if (!isOpen) return;
      this.#print("note", `# ${line}`);
      notify({ kind: "ended" });
    };
    if (member === null) return end(this.#text.noEndpoint(endpoint));
    try {
      const note = {
        id: this.#nextWatchId++,
        client: "shell",
        what: fromUtf8(create.key),
        member: member.id,
        range: keySpanOf(create.key, create.rangeEnd),
        sinceMs: this.#deps.player.now(),
        lastRevision: 0,
      };
      const stop = this.#deps.player.watch(member.name, create, (response) => {
        const result = isEtcdError(response) || response.result.kind !== "watch" ? null : response.result;
        const last = result?.events.at(-1);
        if (!isOpen || (isResumed && result?.created && !result.cancelled)) return;
        if (last !== undefined) clients.listWatch({ ...note, lastRevision: last.kv.modRevision });
        notify({ kind: "response", response });
      }, (why) => end(this.#deps.page.text.reason(why)));
      clients.listWatch(note);
      job.stopWatch = () => {
        isOpen = false;
        job.stopWatch = null;
        stop();
        clients.unlistWatch(note.id);
      };
    } catch (error) {
      end(this.#deps.page.text.reason(reasonOf(error)));
    }
  }

  /** Prints a translated remark from the page itself, as opposed to program output. */
  #note(why: Reason): void {
    this.#print("note", `# ${this.#deps.page.text.reason(why)}`);
  }

  #print(kind: TerminalLine["kind"], text: string): void {
    this.lines = [...this.lines, { id: this.#nextId++, kind, text }].slice(-LINES_MAX);
  }
}

function firstEndpointIn(frame: ClusterFrame): string {
  return (leaderOf(frame) ?? frame.members.find(isUp) ?? frame.members[0])?.name ?? "";
}

function whyLeftBehind(
  { step, awaitsBranch }: Job,
  { cluster }: Lane,
  isSameCluster: boolean,
): LeftBehind | null {
  if (!isSameCluster) return "cluster";
  if (step === "request" || step === "process" || step === "keepSnapshot") {
    return awaitsBranch ? null : "request";
  }
  return cluster.hasFuture ? "recording" : null;
}

function nextWatchUpdate(job: Job): Promise<WatchUpdate> {
  const update = job.watchUpdates.shift();
  if (update !== undefined) return Promise.resolve(update);
  return new Promise((resolve) => {
    job.onUpdate = (update) => {
      job.onUpdate = null;
      resolve(update);
    };
  });
}

/** The member at an endpoint as people write it: a client address with or without its scheme, or a name. */
export function memberAt(frame: ClusterFrame, endpoint: string): HostedMember | null {
  const address = endpoint.replace(/^https?:\/\//, "").replace(/\/$/, "").replace(
    /^localhost:/,
    "127.0.0.1:",
  );
  return frame.members.find(({ name, id }) =>
    name === endpoint ||
    clientUrls(frame, id).some((url) => url.replace(/^https?:\/\//, "") === address)
  ) ?? null;
}

/** A member's client address as the cluster has it; the member's name before the address is available. */
export function clientAddressOf(frame: ClusterFrame, name: string): string {
  const member = memberByName(frame, name);
  const url = member === undefined ? undefined : clientUrls(frame, member.id)[0];
  return url?.replace(/^https?:\/\//, "") ?? name;
}

/**
 * Looks for the addresses in every member's view: a member that was down when another one joined may not have
 * them yet.
 */
function clientUrls(frame: ClusterFrame, id: string): readonly string[] {
  for (const { view } of frame.members) {
    const known = view?.members.find((info) => info.id === id);
    if (known !== undefined && known.clientUrls.length > 0) return known.clientUrls;
  }
  return [];
}

const terminals = new WeakMap<Session, Terminal>();

/** The terminal of this page. There is one, and it stays when its drawer is closed. */
export function terminalOf(session: Session, greeting: string): Terminal {
  let terminal = terminals.get(session);
  if (terminal === undefined) {
    const { page, player, presses, clients, operator } = session;
    const created = terminal = new Terminal({ page, player, presses, clients, operator }, greeting);
    let root = rootOf(player.lane);
    player.entered.on((lane) => {
      created.follow(lane, rootOf(lane) === root);
      root = rootOf(lane);
    });
    player.subscribe((frame) => created.keepEndpointIn(frame));
    terminals.set(session, terminal);
  }
  return terminal;
}
