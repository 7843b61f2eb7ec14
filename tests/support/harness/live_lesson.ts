/// <reference lib="dom" />
// Plays a lesson on the tab's live cluster as an obedient reader would: gives the right answers, runs the
// solution's commands, continues. Steps without a cluster (first starts, years in the lab) are played as
// everywhere.

import { utf8 } from "#core/base/bytes.ts";
import { deleteRangeRequest } from "#core/member/kv/requests.ts";
import { Arguments } from "#core/teaching/lessons/scenario_commands/arguments.ts";
import { CLUSTER_USAGE, readClusterPlan } from "#core/teaching/lessons/scenario_commands/cluster_words.ts";
import {
  clusterBeginsAt,
  type Lesson,
  type LessonProgress,
  LessonRun,
  type LessonStep,
  parseCommand,
  type ParsedCommand,
  parseScenario,
  ScenarioRunner,
  type ScenarioStep,
  type Wait,
} from "#core/teaching/lessons/mod.ts";
import type { ClusterHost } from "#workers/browser/cluster_host.ts";
import { LiveRun } from "./live_run.ts";

/** Limit, in the cluster's own time, until a step's conditions have come true by themselves. */
const TIMEOUT_MS = 15_000;
/** Entries requested at once. */
const BATCH_COUNT = 100;
const COMMAND_ATTEMPTS_MAX = 3;
const STEP_ATTEMPTS_MAX = 4;
/**
 * If a cluster takes longer than this to start, in real milliseconds, its clock runs proportionally slower
 * from then on.
 */
const START_MS = 1_000;
const PACE_MIN = 0.1;
/** Returned by `holds` when the wrong member won an election, so the rest of the script cannot succeed. */
const GAVE_UP = "gave up";
/** An entry that changes nothing. */
const NO_OP = deleteRangeRequest({ key: utf8("nothing") });

export interface LiveStep {
  /** Conditions that were true before the solution began. */
  readonly metBefore: readonly string[];
  readonly unmet: readonly string[];
  readonly impossibleMet: readonly string[];
  /** Each command with its result: for the message when a condition is not met. */
  readonly transcript: readonly string[];
}

export class LiveLesson {
  readonly #cluster: ClusterHost;
  readonly #lesson: Lesson;
  readonly #run: LessonRun;
  readonly #runner: ScenarioRunner;
  #live: LiveRun | null = null;
  /** The commands played for each step. */
  readonly #solutions: string[] = [];
  #transcript: string[] = [];
  #revisionShift = 0;
  /** Virtual seconds per real second: 1, unless the machine is too busy to keep the members' timers. */
  #pace = 1;
  /** The slow motion that the last `speed` command asked for. */
  #speed = 1;

  /** @param progress of the same lesson before the tab was reloaded. */
  constructor(cluster: ClusterHost, lesson: Lesson, progress?: LessonProgress) {
    this.#cluster = cluster;
    this.#lesson = lesson;
    this.#run = new LessonRun(lesson, progress);
    this.#runner = new ScenarioRunner({
      onMoment: (moment) => this.#run.observe(moment),
      carry: (plan, journal) => this.#live = new LiveRun(cluster, plan, journal),
    });
  }

  get progress(): LessonProgress {
    return this.#run.progress();
  }

  /**
   * Plays a step to its end. A live cluster is not deterministic, so if timing leads to a different result,
   * this resets the step and retries, as a reader would.
   * @param solution the commands to play, or null for the lesson's own solution.
   */
  async play(stepIndex: number, solution: string | null): Promise<LiveStep> {
    this.#solutions[stepIndex] = solution ?? this.#lesson.steps[stepIndex]!.solution;
    this.#transcript = [];
    for (let triedCount = 1;; triedCount++) {
      const step = await this.#try(stepIndex);
      const isUnlucky = !this.#isDone(stepIndex) && step.metBefore.length + step.impossibleMet.length === 0;
      if (!isUnlucky || triedCount === STEP_ATTEMPTS_MAX) return step;
      this.#transcript.push("reset:");
      await this.#resetStep(stepIndex);
    }
  }

  async #try(stepIndex: number): Promise<LiveStep> {
    const step = this.#lesson.steps[stepIndex]!;
    const solution = this.#solutions[stepIndex]!;
    this.#run.goTo(stepIndex);
    // Commands that begin with a cluster of their own do not need the step's.
    let isAsWritten = solution.startsWith("cluster ") || await this.#playAll(step.setUp);
    for (const { id, right } of step.predictions) this.#run.commit(id, right);
    const metBefore = this.#run.checklist().filter(({ met }) => met).map(({ id }) => id);
    isAsWritten &&= await this.#playAll(solution);
    if (isAsWritten) await this.#wait({ done: () => this.#isDone(stepIndex), limitMs: TIMEOUT_MS });
    return { metBefore, ...this.#outcome() };
  }

  /**
   * @returns false when a command was refused that should be accepted, or the reverse: the step cannot be
   * completed.
   */
  async #playAll(scenario: string): Promise<boolean> {
    for (const each of parseScenario(scenario)) {
      if (!await this.#runWithRetries(each)) return false;
    }
    return true;
  }

  #isDone(stepIndex: number): boolean {
    return this.#outcome().unmet.every((id) => needsReload(this.#lesson.steps[stepIndex]!, id));
  }

  /** Rebuilds a step's initial state by replaying the earlier steps that share its cluster. */
  async #resetStep(stepIndex: number): Promise<void> {
    for (let at = clusterBeginsAt(this.#lesson, stepIndex); at < stepIndex; at++) {
      await this.#playAll(this.#lesson.steps[at]!.setUp);
      await this.#playAll(this.#solutions[at]!);
    }
  }

  /** What the current step has done so far. */
  get transcript(): readonly string[] {
    return this.#transcript;
  }

  /** Records an action of the reader. */
  tell(words: readonly string[]): LiveStep {
    this.#runner.reportPageAction(words);
    return { metBefore: [], ...this.#outcome() };
  }

  close(): void {
    this.#live?.close();
  }

  #outcome(): Omit<LiveStep, "metBefore"> {
    const checklist = this.#run.checklist();
    return {
      unmet: checklist.filter(({ met, impossible }) => !met && !impossible).map(({ id }) => id),
      impossibleMet: checklist.filter(({ met, impossible }) => met && impossible).map(({ id }) => id),
      transcript: this.#transcript,
    };
  }

  /** Runs a command, and returns whether it succeeded or failed as the scenario expects. */
  async #runWithRetries({ command: written, expected }: ScenarioStep): Promise<boolean> {
    const command = this.#shifted(written);
    let output = "";
    for (let askedCount = 0; askedCount < COMMAND_ATTEMPTS_MAX; askedCount++) {
      if (askedCount > 0) await this.#execute(parseCommand("run until=leader"));
      output = await this.#execute(command).catch((error: Error) => `not done: ${error.message}`);
      this.#note(command, output);
      // On a busy machine the leader may change at any time. A command refused for that reason is repeated,
      // as any client does.
      if (!isRefused(output) || !/^(ok|members|compacted|lease)/.test(expected)) break;
    }
    if (output === GAVE_UP) return false;
    const [here, there] = [revisionIn(output), revisionIn(expected)];
    if (here !== null && there !== null) this.#revisionShift = here - there;
    await this.#transferLeadership(command, expected);
    return expected === "" || isRefused(output) === isRefused(expected);
  }

  /**
   * Adjusts the revisions in a command, which were written for a deterministic run. On a live cluster they
   * shift if a lease expires earlier, or a write commits after its client has timed out.
   */
  #shifted(command: ParsedCommand): ParsedCommand {
    const shift = (_: string, before: string, revision: string) =>
      `${before}${+revision + this.#revisionShift}`;
    return parseCommand(
      command.text.replace(/(\bfrom=|\bmod\([^)]*\)=|^compact )(\d+)/, shift),
      command.line,
    );
  }

  /**
   * Transfers leadership to the member that the lesson expects, since a live cluster's first leader is
   * random.
   */
  async #transferLeadership(converge: ParsedCommand, expected: string): Promise<void> {
    const wanted = /converged, (n\d) leads/.exec(expected)?.[1];
    const leads = () => {
      const cluster = this.#runner.cluster!;
      const leader = cluster.sim.leader();
      return leader !== null && cluster.names.shown(leader) === wanted;
    };
    if (wanted === undefined) return;
    for (let count = 0; count < COMMAND_ATTEMPTS_MAX && !leads(); count++) {
      for (const command of [parseCommand(`transfer ${wanted}`), converge]) {
        this.#note(command, await this.#execute(command));
      }
    }
  }

  #note({ text }: ParsedCommand, output: string): void {
    this.#transcript.push(`${Math.round(this.#cluster.now())}ms ${text}: ${output}`);
  }

  async #execute(command: ParsedCommand): Promise<string> {
    const [word, more] = command.words;
    switch (command.name) {
      case "expect":
        return "said of a run whose chance is pinned";
      case "deed":
        if (word === "page") return "told by whoever can reload the tab";
        break;
      case "speed":
        this.#speed = Number(word);
        this.#cluster.speed(this.#speed * this.#pace);
        return "ok";
      case "fill":
        return await this.#fill(Number(word));
      case "holds":
        return await this.#holds(word!, Number(more));
      case "cluster":
        await this.#startOver(command);
    }
    const steps = this.#runner.steps(command);
    let step = steps.next();
    while (!step.done) step = steps.next(await this.#wait(step.value));
    const refusals = await this.#live?.settled() ?? [];
    return refusals.length > 0 ? `nothing done: ${refusals.join("; ")}` : step.value;
  }

  /** Waits until this member's disk holds the log up to this entry. */
  async #holds(name: string, index: number): Promise<string> {
    const { sim, names } = this.#runner.cluster!;
    const found = names.resolve(name);
    const isHeld = () => "id" in found && (sim.view(found.id)?.durableIndex ?? 0) >= index;
    return await this.#wait({ done: isHeld, limitMs: TIMEOUT_MS }) ? "ok" : GAVE_UP;
  }

  /** Scales the limit of a condition by the speed, so that it is the same in real time at any speed. */
  async #wait({ done, limitMs }: Wait): Promise<boolean> {
    return await this.#live?.wait({ done, limitMs: done === null ? limitMs : limitMs * this.#speed }) ??
      false;
  }

  async #startOver(command: ParsedCommand): Promise<void> {
    const { size, rules, seed } = readClusterPlan(new Arguments(command, CLUSTER_USAGE));
    this.#live?.close();
    const beganAtMs = performance.now();
    await this.#cluster.startOver({
      size,
      profile: "teaching",
      rules: rules.preVote ? "etcd" : "textbook",
      seed,
    });
    await this.#allStarted();
    this.#pace = Math.max(PACE_MIN, Math.min(1, START_MS / (performance.now() - beganAtMs)));
    this.#speed = 1;
    this.#cluster.speed(this.#pace);
    this.#revisionShift = 0;
    this.#transcript.push(`at a pace of ${this.#pace.toFixed(2)}:`);
  }

  #allStarted(): Promise<void> {
    return new Promise((resolve) => {
      const stop = this.#cluster.subscribe(({ members }) => {
        if (members.some(({ state }) => state === "starting")) return;
        stop();
        resolve();
      });
    });
  }

  /** Writes entries that change nothing, until the leader's log has this many. */
  async #fill(entryCount: number): Promise<string> {
    const lastIndex = () => {
      const { sim } = this.#runner.cluster!;
      const leader = sim.leader();
      return leader === null ? 0 : sim.member(leader).member!.lastIndex;
    };
    for (let lostCount = 0; lastIndex() < entryCount;) {
      // Half of the missing entries at a time: entries that the members add themselves are counted, and the
      // target is met exactly.
      const count = Math.min(BATCH_COUNT, Math.ceil((entryCount - lastIndex()) / 2));
      const nextIndex = lastIndex() + count;
      const requests = Array.from(
        { length: count },
        () => this.#cluster.request(null, NO_OP),
      );
      // On a busy machine some requests time out; the missing entries are requested again.
      await Promise.allSettled(requests);
      const isThere = await this.#wait({ done: () => lastIndex() >= nextIndex, limitMs: TIMEOUT_MS });
      if (!isThere && ++lostCount === COMMAND_ATTEMPTS_MAX) return `gave up at ${lastIndex()} entries`;
    }
    return `the log has ${lastIndex()} entries`;
  }
}

function isRefused(output: string): boolean {
  return output.startsWith("error: ");
}

function revisionIn(output: string): number | null {
  const revision = /\brevision (\d+)/.exec(output)?.[1];
  return revision === undefined ? null : Number(revision);
}

/** Whether the condition can only come true by reloading the tab. */
function needsReload({ conditions }: LessonStep, id: string): boolean {
  return conditions.find((condition) => condition.id === id)?.words[1] === "page";
}
