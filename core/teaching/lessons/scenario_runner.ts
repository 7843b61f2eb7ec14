// Runs commands on a simulated cluster, one at a time, and returns a text for each. Scenario tests, lessons
// and interactive prompts use the same runner: it has no files, no console and no clock of its own. Scenario
// files of users contain these texts, so they stay as they are.

import type { MemberId } from "../../base/ids.ts";
import { pendingConvergence } from "../../cluster/verification/convergence.ts";
import { MEMBER_ACTIONS } from "../../cluster/actions/action_rows.ts";
import { ACTION_USAGES, readActions, readMember } from "./scenario_commands/action_words.ts";
import { Arguments } from "./scenario_commands/arguments.ts";
import { ASK_USAGE, runAskCommand } from "./scenario_commands/ask_words.ts";
import {
  CLIENT_USAGES,
  type ClientVerb,
  outcomeText,
  readRequest,
} from "./scenario_commands/client_words.ts";
import { CLUSTER_USAGE, readClusterPlan } from "./scenario_commands/cluster_words.ts";
import type { LessonEvent, LessonMoment } from "./lesson_events.ts";
import { DATABASE_USAGES, runDatabaseCommand } from "./scenario_commands/database_words.ts";
import { EXPECT_USAGE, expectation } from "./scenario_commands/expect_words.ts";
import {
  type Announced,
  changeMembers,
  changeVoters,
  MEMBERSHIP_USAGES,
  MEMBERSHIP_VERBS,
  startMember,
} from "./scenario_commands/membership_words.ts";
import { MEASURE_USAGES, type MeasureVerb, runMeasureCommand } from "./scenario_commands/measure_words.ts";
import type { ParsedCommand } from "./parse.ts";
import { ScenarioError, suggestion } from "./scenario_error.ts";
import {
  readKind,
  SHOW_USAGES,
  showEvents,
  showHistory,
  showLinks,
  showLog,
  showMember,
  showMembers,
} from "./scenario_commands/show_words.ts";
import { showSites } from "./scenario_commands/site_words.ts";
import { type RunFactory, ScriptCluster, type Waits, withShortNames } from "./script_cluster.ts";
import { clusterNow } from "./cluster_now.ts";
import { StartModel } from "./start_model.ts";
import { runStartCommand, START_USAGES, type StartVerb } from "./scenario_commands/start_words.ts";
import { runStreamCommand, STREAM_USAGES, type StreamVerb } from "./scenario_commands/stream_words.ts";

const RUN_USAGE =
  "run for=<duration> | until=leader|new-leader|no-leader|term=N|commit=N|applied=N|event=<kind>|" +
  "answers|converged [limit=10s]";
const ANSWER_USAGE = "answer <request number>";
const DEED_USAGE = "deed <word>…";
const RUN_LIMIT_MS = 10_000;

/** Every command with its usage. */
export const USAGES: Readonly<Record<string, string>> = {
  cluster: CLUSTER_USAGE,
  run: RUN_USAGE,
  ...ACTION_USAGES,
  ...CLIENT_USAGES,
  ...STREAM_USAGES,
  ...DATABASE_USAGES,
  answer: ANSWER_USAGE,
  ...SHOW_USAGES,
  ask: ASK_USAGE,
  ...MEMBERSHIP_USAGES,
  ...START_USAGES,
  ...MEASURE_USAGES,
  deed: DEED_USAGE,
  expect: EXPECT_USAGE,
};

/** Commands that only read the cluster. */
const SHOW_WORDS = {
  members: (_args, cluster) => showMembers(cluster),
  log: showLog,
  events: showEvents,
  history: (_args, cluster) => showHistory(cluster),
  links: (_args, cluster) => showLinks(cluster),
  sites: (_args, cluster) => showSites(cluster),
  expect: expectation,
  answer: (args, cluster) => {
    const word = args.word("a request number");
    const number = args.number(word.replace(/^#/, ""), "the request number");
    const operation = cluster.journal.history.operations[number - 1];
    return operation ? outcomeText(operation) : args.fail(`there is no request ${word}`);
  },
} satisfies Readonly<Record<string, (args: Arguments, cluster: ScriptCluster) => string>>;

export class ScenarioRunner {
  #cluster: ScriptCluster | null;
  #announced: Announced = new Map();
  /** Machines that are started by hand, without a cluster. */
  readonly starts = new StartModel();
  readonly #onMoment: ((moment: LessonMoment) => void) | null;
  readonly #createRun: RunFactory | undefined;
  #clusterCount = 0;

  /**
   * @param options.cluster a cluster that runs already; otherwise the first command creates one.
   * @param options.onMoment receives everything that happens during the commands, in order.
   * @param options.carry creates the run of a cluster that `cluster` makes; by default a simulator of its
   * own.
   */
  constructor(
    options: {
      readonly cluster?: ScriptCluster;
      readonly onMoment?: (moment: LessonMoment) => void;
      readonly carry?: RunFactory;
    } = {},
  ) {
    this.#cluster = options.cluster ?? null;
    this.#onMoment = options.onMoment ?? null;
    this.#createRun = options.carry;
  }

  /** The cluster that the commands act on; null before `cluster`. */
  get cluster(): ScriptCluster | null {
    return this.#cluster;
  }

  /**
   * Runs one command to its end, however much virtual time that takes, and returns its result as text.
   * @throws ScenarioError when the command cannot be parsed; Violation when a rule of Raft was broken.
   */
  run(command: ParsedCommand): string {
    const steps = this.steps(command);
    let step = steps.next();
    while (!step.done) {
      const { done, limitMs } = step.value;
      const { run } = this.#cluster!;
      if (done === null) run.runFor(limitMs);
      step = steps.next(done === null || run.runUntil(done, limitMs));
    }
    return step.value;
  }

  /** Reports an action of the reader that is not a command. */
  reportPageAction(words: readonly string[]): void {
    this.#report({ kind: "deed", words }, this.#cluster);
  }

  /**
   * Like `run`, but yields at each wait so that the caller can advance time.
   * @throws as `run`, in any step.
   */
  *steps(command: ParsedCommand): Waits<string> {
    const usage = USAGES[command.name];
    if (usage === undefined || !Object.hasOwn(USAGES, command.name)) {
      const message = `there is no command "${command.name}"${suggestion(command.name, Object.keys(USAGES))}`;
      throw new ScenarioError(command.line, message);
    }
    const args = new Arguments(command, usage);
    if (command.name === "cluster") return this.#start(args);
    const standaloneOutput = this.#withoutCluster(command.name, args);
    if (standaloneOutput !== null) return standaloneOutput;
    const cluster = this.#cluster ?? args.fail("there is no cluster yet; begin with: cluster members=3");
    const output = yield* this.#execute(command.name, args, cluster);
    args.end();
    return output;
  }

  #start(args: Arguments): string {
    const plan = readClusterPlan(args);
    args.end();
    this.#clusterCount += 1;
    this.#cluster = new ScriptCluster(
      plan,
      this.#onMoment && ((event, cluster) => this.#report(event, cluster)),
      this.#createRun,
    );
    this.#announced = new Map();
    const { preVote, checkQuorum } = plan.rules;
    const rules = preVote && checkQuorum ? "PreVote and CheckQuorum" : "neither PreVote nor CheckQuorum";
    return `${plan.size === 1 ? "1 member" : `${plan.size} members`}, seed ${plan.seed}, ${rules}`;
  }

  /** Runs a command that needs no cluster; null when the command is not one of these. */
  #withoutCluster(name: string, args: Arguments): string | null {
    const report = (event: LessonEvent) => this.#report(event, this.#cluster);
    if (name in START_USAGES) return runStartCommand(name as StartVerb, args, this.starts, report);
    if (name in MEASURE_USAGES) return runMeasureCommand(name as MeasureVerb, args, report);
    if (name !== "deed") return null;
    const words = args.rest();
    if (words.length === 0) args.fail("expected what the reader does");
    this.reportPageAction(words);
    return "ok";
  }

  #report(what: LessonEvent, cluster: ScriptCluster | null): void {
    if (!this.#onMoment) return;
    const now = cluster && clusterNow(cluster, this.#clusterCount);
    const [number, atMs] = [cluster?.journal.eventNumber ?? 0, cluster?.sim.nowMs ?? 0];
    this.#onMoment({ number, atMs, cluster: now, what });
  }

  *#execute(name: string, args: Arguments, cluster: ScriptCluster): Waits<string> {
    if (name in ACTION_USAGES) return this.#act(name, args, cluster);
    if (name in CLIENT_USAGES) return yield* this.#sendRequest(name as ClientVerb, args, cluster);
    if (name in STREAM_USAGES) return yield* runStreamCommand(name as StreamVerb, args, cluster);
    if (name in DATABASE_USAGES) return yield* runDatabaseCommand(name, args, cluster);
    if (name in SHOW_WORDS) return SHOW_WORDS[name as keyof typeof SHOW_WORDS](args, cluster);
    if (name === "run") return yield* this.#advanceTime(args, cluster);
    if (name === "start") return startMember(args, cluster, this.#announced);
    if (name === "voters") return yield* changeVoters(args, cluster);
    if (name === "ask") {
      const { kind, answer, text } = runAskCommand(args, cluster);
      this.reportPageAction(["ask", kind, answer]);
      return text;
    }
    const first = args.command.words.find((word) => !word.includes("="));
    const isChange = MEMBERSHIP_VERBS.some((verb) => verb === first);
    return isChange
      ? yield* changeMembers(args, cluster, this.#announced)
      : showMember(readMember(args, cluster), cluster);
  }

  // --- Verbs

  #act(name: string, args: Arguments, cluster: ScriptCluster): string {
    const actions = readActions(name, args, cluster);
    args.end();
    const [first] = actions;
    const subject = first && "member" in first ? first.member : null;
    const noOpReasons: (string | null)[] = [];
    for (const action of actions) {
      noOpReasons.push(cluster.act(action));
      // A member that cannot move must not get the cuts of the other site.
      if (action.kind === "move" && noOpReasons.at(-1) !== null) break;
    }
    const noOpReason = noOpReasons.find((one) => one !== null) ?? null;
    if (actions.length > 0 && noOpReasons.every((one) => one !== null)) return `nothing done: ${noOpReason}`;
    if (name === "site" && actions.length === 0) return "nothing done: it is so already";
    if (name === "restart" && subject !== null) return recoveredText(subject, cluster);
    const done = name === "pin"
      ? "has its timer pinned"
      : MEMBER_ACTIONS.find(({ word }) => word === name)?.done;
    return subject === null || done === undefined ? "ok" : `${cluster.names.shown(subject)} ${done}`;
  }

  *#sendRequest(verb: ClientVerb, args: Arguments, cluster: ScriptCluster): Waits<string> {
    const at = args.named("at");
    const nowait = args.flag("nowait");
    const request = readRequest(verb, args);
    const member = at === null ? cluster.defaultEndpoint() : readMember(args, cluster, at);
    args.end();
    if (member === null) return "nobody runs";
    if (nowait) return cluster.askWithoutWaiting(member, request);
    return outcomeText(yield* cluster.askAndWait(member, request));
  }

  // --- Time

  *#advanceTime(args: Arguments, cluster: ScriptCluster): Waits<string> {
    const forMs = args.namedDuration("for", 0);
    const until = args.named("until");
    const limitMs = args.namedDuration("limit", RUN_LIMIT_MS);
    args.end();
    if (Math.max(forMs, limitMs) > 86_400_000) args.fail("a run lasts at most a day, 86400s");
    const { sim } = cluster;
    if (until === null) {
      if (forMs === 0) args.fail("expected for= or until=");
      yield { done: null, limitMs: forMs };
      return `at ${sim.nowMs}ms`;
    }
    if (forMs !== 0) args.fail("expected for= or until=, not both");
    const goal = readGoal(until, args, cluster);
    const isReached = yield { done: () => goal.missing() === null, limitMs };
    return isReached
      ? `at ${sim.nowMs}ms: ${goal.reached()}`
      : `at ${sim.nowMs}ms: gave up, ${withShortNames(goal.missing() ?? "")}`;
  }
}

function recoveredText(id: MemberId, cluster: ScriptCluster): string {
  const view = cluster.sim.view(id);
  // A member in a worker reads its disk asynchronously, so it may have no view yet.
  if (view === null) return `${cluster.names.shown(id)} is starting`;
  const { entryCount, snapshotIndex, tornBytes } = view.recovered;
  const snapshot = snapshotIndex > 0 ? `, snapshot at ${snapshotIndex}` : "";
  const torn = tornBytes > 0 ? `, ${tornBytes} torn bytes cut off` : "";
  return `${cluster.names.shown(id)} restarted: read ${entryCount} entries${snapshot}${torn}`;
}

interface Goal {
  /** The part of the goal that is not reached yet; null when it is reached. */
  missing(): string | null;
  /** The state that was reached. */
  reached(): string;
}

/** Describes what still keeps the members from converging under one leader; null once they have. */
function convergenceBlocker(cluster: ScriptCluster): string | null {
  const { sim } = cluster;
  const pending = pendingConvergence(sim);
  if (pending !== null) return pending;
  const straggler = cluster.running().find((id) => sim.view(id)!.leader !== sim.leader());
  return straggler === undefined ? null : `${cluster.names.shown(straggler)} does not follow the leader`;
}

function describeLeader({ sim, names }: ScriptCluster): string {
  const leader = sim.leader();
  return leader === null ? "nobody leads" : `${names.shown(leader)} leads term ${sim.view(leader)!.term}`;
}

const highest =
  (what: "term" | "commit" | "applied") => (cluster: ScriptCluster, value: string, args: Arguments): Goal => {
    const goal = args.number(value, `until=${what}=`);
    const best = () => Math.max(0, ...cluster.running().map((id) => cluster.sim.member(id).member![what]));
    return {
      missing: () => (best() >= goal ? null : `the highest ${what} is ${best()}`),
      reached: () => `${what} ${best()}`,
    };
  };

/** What `run until=` waits for. */
const GOALS: Readonly<Record<string, (cluster: ScriptCluster, value: string, args: Arguments) => Goal>> = {
  leader: (cluster) => ({
    missing: () => (cluster.sim.leader() === null ? "nobody leads" : null),
    reached: () => describeLeader(cluster),
  }),
  "new-leader": (cluster) => {
    const { sim, names } = cluster;
    const termOf = () => (sim.leader() === null ? 0 : sim.member(sim.leader()!).member!.term);
    const termBefore = Math.max(0, ...names.all().map((id) => sim.member(id).member?.term ?? 0));
    return {
      missing: () => (termOf() > termBefore ? null : "nobody leads a new term"),
      reached: () => describeLeader(cluster),
    };
  },
  "no-leader": (cluster) => ({
    missing: () => (cluster.sim.leader() === null ? null : describeLeader(cluster)),
    reached: () => describeLeader(cluster),
  }),
  term: highest("term"),
  commit: highest("commit"),
  applied: highest("applied"),
  event: ({ journal }, value, args) => {
    const kind = readKind(value, args);
    const before = journal.countOf(kind);
    return { missing: () => (journal.countOf(kind) > before ? null : `no ${kind}`), reached: () => kind };
  },
  answers: ({ journal }) => {
    const waiting = () => journal.history.operations.filter(({ outcome }) => outcome === "waiting").length;
    return {
      missing: () => (waiting() === 0 ? null : `${waiting()} requests have no answer`),
      reached: () => "every request has its answer",
    };
  },
  converged: (cluster) => ({
    missing: () => convergenceBlocker(cluster),
    reached: () => `converged, ${describeLeader(cluster)}`,
  }),
};

function readGoal(text: string, args: Arguments, cluster: ScriptCluster): Goal {
  const [, name = text, value = ""] = /^([a-z-]+)(?:=(.*))?$/.exec(text) ?? [];
  const names = Object.keys(GOALS);
  if (names.includes(name)) return GOALS[name]!(cluster, value, args);
  return args.fail(`expected until= one of ${names.join(", ")}, not "${text}"${suggestion(name, names)}`);
}
