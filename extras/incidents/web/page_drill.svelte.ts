// The drill on the page. It runs in a worker; this class holds the state that the worker reports, and the
// help that was used.

import type { IncidentCase } from "../core/case.ts";
import type { DrillAction, DrillInput } from "../core/drill.ts";
import type { DrillHelp, DrillReport } from "../core/report/report.ts";
import { keepEqual } from "#workers/browser/keep_equal.ts";
import type {
  DrillRequest,
  DrillStart,
  DrillState,
  DrillTraffic,
  DrillUpdate,
  JournalLine,
} from "../jobs/drill_protocol.ts";
import type { DrillJobs } from "../jobs/drill_worker.ts";
import { type JobError, JobWorker } from "#workers/jobs/job_worker.ts";
import { DrillTerminal } from "./drill_terminal.svelte.ts";
import { keepRecord } from "./records.svelte.ts";
import { BEHAVIOUR, FIRST_NAMED_BEHAVIOUR } from "#core/cluster/behaviour.ts";

const startWorker = () =>
  new Worker(new URL("../jobs/drill_worker.ts", import.meta.url), {
    type: "module",
    name: "flotilla-drill",
  });

/** Lines of each log that are shown. */
const JOURNAL_MAX = 400;

/** What is needed to continue a drill after the page was loaded again. */
export interface SavedDrill {
  readonly slug: string;
  readonly day: string;
  /** Left out by releases before behaviour 3. */
  readonly behaviour?: number;
  readonly inputs: readonly DrillInput[];
  readonly untilMs: number;
  readonly help: DrillHelp;
  /** Its report was open. */
  readonly isOver: boolean;
}

/** A reason for pausing the drill. */
type Hold = "hidden" | "away" | "report";

export class PageDrill {
  readonly incidentCase: IncidentCase;
  readonly terminal: DrillTerminal;
  phase: "preparing" | "goingBack" | "running" = $state("preparing");
  state: DrillState | null = $state.raw(null);
  traffic: DrillTraffic | null = $state.raw(null);
  journals: Readonly<Record<string, readonly JournalLine[]>> = $state.raw({});
  /** Whether the drill is paused. */
  isHeld = $state(false);
  hintCount = $state(0);
  isRingShown = $state(false);
  isSolutionShown = $state(false);
  report: DrillReport | null = $state.raw(null);
  /** How far the search for a command that made it worse has come; null when it is over. */
  measuring: { readonly done: number; readonly of: number } | null = $state.raw(null);
  /** The error that ended the drill, "" when its worker could not be loaded; null while there is none. */
  error: string | null = $state(null);
  #hasSeenRing = false;
  /** Whether to open the report as soon as the replay of a saved drill finishes. */
  #endsAtOnce = false;
  #inputs: readonly DrillInput[] = [];
  readonly #day: string;
  readonly #behaviour: number;
  readonly #worker = new JobWorker<DrillJobs, DrillUpdate>(startWorker);
  readonly #measurer = new JobWorker<DrillJobs, DrillUpdate>(startWorker);
  #isClosed = false;
  readonly #holds = new Set<Hold>();

  constructor(incidentCase: IncidentCase, kept?: SavedDrill) {
    this.incidentCase = incidentCase;
    this.#day = kept?.day ?? new Date().toISOString().slice(0, 10);
    this.#behaviour = kept === undefined ? BEHAVIOUR : kept.behaviour ?? FIRST_NAMED_BEHAVIOUR;
    this.terminal = new DrillTerminal((action) => this.act(action));
    if (kept !== undefined) {
      this.phase = "goingBack";
      this.hintCount = kept.help.hints;
      this.isSolutionShown = kept.help.solution;
      this.#hasSeenRing = kept.help.ring;
      this.#endsAtOnce = kept.isOver;
    }
    const start = this.#start(kept?.inputs ?? [], kept?.untilMs ?? null);
    this.#worker.run((jobs) => jobs.play(start), { onProgress: (update) => this.#onUpdate(update) }).catch((
      error,
    ) => this.#fail(error));
  }

  get help(): DrillHelp {
    return { hints: this.hintCount, ring: this.#hasSeenRing, solution: this.isSolutionShown };
  }

  /** Null before there is anything to keep. */
  get kept(): SavedDrill | null {
    if (this.state === null || this.error !== null) return null;
    const { incidentCase: { slug }, help, report } = this;
    // Include input typed in the current millisecond.
    const typedMs = this.#inputs.at(-1)?.atMs ?? -1;
    return {
      slug,
      day: this.#day,
      behaviour: this.#behaviour,
      inputs: this.#inputs,
      untilMs: Math.max(this.state.nowMs, typedMs + 1),
      help,
      isOver: report !== null,
    };
  }

  close(): void {
    this.#isClosed = true;
    this.#worker.close();
    this.#measurer.close();
  }

  /** Adds or removes a reason to pause. The drill is paused while any remains. */
  hold(why: Hold, isHeld: boolean): void {
    if (isHeld) this.#holds.add(why);
    else this.#holds.delete(why);
    this.isHeld = this.#holds.size > 0;
    this.#send({ kind: "hold", isHeld: this.isHeld });
  }

  showRing(isShown: boolean): void {
    this.isRingShown = isShown;
    this.#hasSeenRing ||= isShown;
    this.#send({ kind: "showRing", isShown });
  }

  completeWord(): void {
    this.#send({ kind: "complete", line: this.terminal.input });
  }

  goTo(machine: string): void {
    this.act({ kind: "line", text: `ssh ${machine}` });
  }

  act(action: DrillAction): void {
    this.#send({ kind: "act", action });
  }

  /** Ends the drill, solved or given up. */
  finish(): void {
    this.hold("report", true);
    this.#send({ kind: "report", slug: this.incidentCase.slug, help: this.help });
  }

  /** @param command its place in the report. */
  goBack(command: number): void {
    this.#stopMeasuring();
    this.report = null;
    this.phase = "goingBack";
    this.#send({ kind: "goBack", command });
    this.hold("report", false);
  }

  #start(inputs: readonly DrillInput[], untilMs: number | null): DrillStart {
    return {
      incident: this.incidentCase.incident,
      day: this.#day,
      behaviour: this.#behaviour,
      inputs,
      untilMs,
    };
  }

  #send(request: DrillRequest): void {
    // A new worker would have no drill.
    if (this.#isClosed) return;
    this.#worker.run((jobs) => jobs.take(request)).catch((error) => this.#fail(error));
  }

  #fail({ kind, message }: JobError): void {
    if (this.#isClosed) return;
    this.error = kind === "notLoaded" ? "" : message;
    this.close();
  }

  #onUpdate(update: DrillUpdate): void {
    switch (update.kind) {
      case "state":
        return this.#applyState(update);
      case "completion":
        // The line may have changed meanwhile.
        if (update.line === this.terminal.input) this.terminal.offer(update.completion);
        return;
      case "report":
        this.report = update.report;
        if (update.report.commands.length > 0) this.#measure(update.report, update.inputs);
        return;
      case "measuring":
        this.measuring = { done: update.done, of: update.of };
        return;
      case "measured":
        if (this.report !== null) this.report = { ...this.report, harm: update.harm };
        return this.#stopMeasuring();
    }
  }

  #applyState(
    { state, traffic, lines, journals, inputs, isNew }: Extract<DrillUpdate, { kind: "state" }>,
  ): void {
    const wasSolved = this.state?.solvedAtMs != null;
    this.state = keepEqual(this.state, state);
    if (traffic !== null) this.traffic = keepEqual(this.traffic, traffic);
    if (inputs !== null) this.#inputs = inputs;
    this.terminal.addLines(lines, isNew);
    const hasNewLines = Object.values(journals).some(({ length }) => length > 0);
    if (isNew) this.journals = journals;
    else if (hasNewLines) {
      this.journals = Object.fromEntries(
        Object.entries(journals).map(([name, update]) => {
          const before = this.journals[name] ?? [];
          return [name, update.length === 0 ? before : [...before, ...update].slice(-JOURNAL_MAX)];
        }),
      );
    }
    this.phase = "running";
    if (this.#endsAtOnce) this.finish();
    this.#endsAtOnce = false;
    if (state.solvedAtMs !== null && !wasSolved) {
      const { slug } = this.incidentCase;
      const ms = state.solvedAtMs - (state.troubleAtMs ?? state.openedAtMs);
      keepRecord(slug, { ms, commands: state.commandCount, solution: this.isSolutionShown });
    }
  }

  /** Measures each command's damage in a second worker, so that the drill can be rewound meanwhile. */
  #measure({ toMs }: DrillReport, inputs: readonly DrillInput[]): void {
    this.#stopMeasuring();
    this.measuring = { done: 0, of: 0 };
    const onProgress = (update: DrillUpdate) => {
      if (update.kind === "measuring" || update.kind === "measured") this.#onUpdate(update);
    };
    // A failure is ignored, since the report is useful without the measurement.
    this.#measurer.run((jobs) => jobs.measure(this.#start(inputs, toMs)), { onProgress })
      .catch(({ kind }: JobError) => kind === "aborted" || this.#stopMeasuring());
  }

  #stopMeasuring(): void {
    this.#measurer.close();
    this.measuring = null;
  }
}
