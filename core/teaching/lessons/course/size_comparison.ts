// Plays a lesson's commands on one cluster of each of its `sizes:`, and records what each cluster did. The page
// draws these recordings side by side, and fills in its table from their results.

import { MINUTES_PER_YEAR } from "../../sizing/formulas.ts";
import { spreadOver } from "../../sizing/model/sizes_compared.ts";
import { clusterNow } from "../cluster_now.ts";
import { parseCommand, type ParsedCommand, parseScenario } from "../parse.ts";
import { ScenarioRunner } from "../scenario_runner.ts";
import { RecordedRun } from "../script_runs.ts";
import type { Lesson } from "./lesson.ts";
import { haveQuorum, type LessonMoment, type MemberNow, sidesOf } from "../lesson_events.ts";
import { type Outcome, outcomeOf } from "./outcome.ts";

/** One cluster at one moment. */
export interface SizeState {
  /** Virtual time since the goal began. */
  readonly afterMs: number;
  readonly roles: readonly (MemberNow["role"] | "stopped")[];
  /** The site of each member; empty without sites. */
  readonly sites: readonly string[];
  /** The running members of each side of a partition, by index. Without a partition, there is one side. */
  readonly sides: readonly { readonly members: readonly number[]; readonly isQuorum: boolean }[];
  /** The requests since the last fault or repair. The outcome is null while the client waits. */
  readonly requests: readonly { readonly member: number; readonly outcome: Outcome | null }[];
}

export type SizeResult =
  | { readonly kind: "writes"; readonly isAvailable: boolean; readonly isSplit: boolean }
  | { readonly kind: "downtime"; readonly minutesPerYear: number }
  /** A write in a healthy cluster. */
  | { readonly kind: "latency"; readonly ms: number }
  | { readonly kind: "load"; readonly backlog: readonly number[]; readonly isKeepingUp: boolean };

export interface SizeRecording {
  /** At least one, in order of time. */
  readonly states: readonly SizeState[];
  readonly result: SizeResult;
}

/**
 * The same scenario text for a cluster of another size, spread evenly over three sites if it has sites. The last
 * side of a partition gets the remaining members.
 */
export function resized(text: string, size: number): string {
  const from = (first: number) => Array.from({ length: size - first + 1 }, (_, at) => `n${first + at}`);
  const sites = spreadOver(["A", "B", "C"], size).map(({ voters }) => voters).join("+");
  return text.replace(/^cluster members=\d/gm, `cluster members=${size}`)
    .replace(/^cluster sites=\S+/gm, `cluster sites=${sites}`).replace(
      /^(partition .*\| )n(\d).*/gm,
      (_, start, first) => start + from(Number(first)),
    );
}

/** Such a command names its own size, and needs no cluster. */
function isMeasurement({ name }: ParsedCommand): boolean {
  return name === "years" || name === "stress";
}

export class SizeComparison {
  readonly #lesson: Lesson;
  readonly #recorders: readonly SizeRecorder[];
  /** The set-up and the goals of every step, in order. Each is played when it is first needed. */
  readonly #parts: readonly (readonly ParsedCommand[])[];
  readonly #played: (readonly SizeRecording[])[] = [];

  constructor(lesson: Lesson) {
    this.#lesson = lesson;
    this.#recorders = lesson.sizes.map((size) => new SizeRecorder(size));
    this.#parts = lesson.steps.flatMap(({ setUp, goals }) => [
      parseScenario(setUp).map(({ command }) => command),
      ...goals.map(({ commands }) => commands),
    ]);
  }

  /** For each size, the recording of the step's `goalCount`th goal, or of its set-up for 0. */
  after(
    { stepIndex, goalCount }: { readonly stepIndex: number; readonly goalCount: number },
  ): readonly SizeRecording[] {
    const index = this.#lesson.steps.slice(0, stepIndex).reduce(
      (sum, { goals }) => sum + 1 + goals.length,
      goalCount,
    );
    for (const commands of this.#parts.slice(this.#played.length, index + 1)) {
      this.#played.push(this.#recorders.map((recorder) => recorder.play(commands)));
    }
    return this.#played[index]!;
  }
}

class SizeRecorder {
  readonly #size: number;
  readonly #runner = new ScenarioRunner({
    carry: RecordedRun.carry,
    onMoment: (moment) => this.#observe(moment),
  });
  #fromMs = 0;
  #states: SizeState[] = [];
  #requests: SizeState["requests"] = [];
  #measured: SizeResult | null = null;

  constructor(size: number) {
    this.#size = size;
  }

  play(commands: readonly ParsedCommand[]): SizeRecording {
    this.#fromMs = this.#runner.cluster?.sim.nowMs ?? 0;
    this.#states = [];
    this.#measured = null;
    this.#record();
    for (const command of commands) {
      const measuresAnotherSize = isMeasurement(command) && command.words[0] !== `${this.#size}`;
      if (!measuresAnotherSize) this.#runner.run(parseCommand(resized(command.text, this.#size)));
      this.#record();
    }
    const isAvailable = this.#requests.some(({ outcome }) => outcome?.kind === "written");
    const { sides, roles } = this.#states.at(-1)!;
    const isSplit = sides.length > 1;
    const result: SizeResult = isAvailable && !isSplit && !roles.includes("stopped")
      ? { kind: "latency", ms: this.#states.at(-1)!.afterMs }
      : { kind: "writes", isAvailable, isSplit };
    return { states: this.#states, result: this.#measured ?? result };
  }

  #observe({ what, cluster }: LessonMoment): void {
    switch (what.kind) {
      case "years":
        // The exact figure, as in the fault tolerance table. The step's condition compares the simulated one with it.
        this.#measured = { kind: "downtime", minutesPerYear: what.formulaDown * MINUTES_PER_YEAR };
        return;
      case "load":
        this.#measured = what;
        return;
      case "cluster":
      case "act":
        this.#requests = [];
        return;
      case "asked":
      case "answered": {
        const member = cluster!.members.findIndex(({ id }) => id === what.operation.member);
        this.#requests = [...this.#requests.filter((one) => one.member !== member), {
          member,
          outcome: outcomeOf(what),
        }];
        return this.#record();
      }
      case "trace":
        if (what.event.kind === "role") this.#record();
    }
  }

  #record(): void {
    if (this.#runner.cluster === null) return;
    const cluster = clusterNow(this.#runner.cluster, 0);
    const sides = sidesOf(cluster).map((side) => side.filter(({ state }) => state === "running"));
    this.#states.push({
      afterMs: this.#runner.cluster.sim.nowMs - this.#fromMs,
      roles: cluster.members.map(({ state, role }) => state === "running" ? role : "stopped"),
      sites: cluster.members.flatMap(({ site }) => site ?? []),
      sides: sides.map((side) => ({
        members: side.map((member) => cluster.members.indexOf(member)),
        isQuorum: haveQuorum(cluster, side),
      })),
      requests: this.#requests,
    });
  }
}
