// One cluster that a scenario's commands act on: its run, its listeners, and its members' names.

import type { MemberId } from "../../base/ids.ts";
import type { ClientOperation } from "../../cluster/verification/history.ts";
import type { ClientRequest } from "../../member/io.ts";
import type { OperatorAction } from "../../cluster/actions/actions.ts";
import type { SimSettings } from "../../cluster/sim/sim_settings.ts";
import type { ClusterReader } from "../../cluster/sim/cluster_reader.ts";
import type { LessonEvent } from "./lesson_events.ts";
import { Journal } from "./journal.ts";
import { MemberNames } from "./member_names.ts";
import { ScriptProxy } from "./proxy.ts";
import type { ScriptRun } from "./script_run.ts";
import { DirectRun, RecordedRun } from "./script_runs.ts";

/** Added to the client's own timeout before an answer counts as missing. */
const ANSWER_GRACE_MS = 2_000;

/** What a command waits for while virtual time passes. */
export interface Wait {
  /** True as soon as the wait is over; null: the command waits only for time to pass. */
  readonly done: (() => boolean) | null;
  /** Virtual milliseconds after which the command continues in any case. */
  readonly limitMs: number;
}

/** A command in steps. Its caller advances time at each wait and passes back whether `done` became true. */
export type Waits<T> = Generator<Wait, T, boolean>;

/** Creates the run of a cluster. */
export type RunFactory = (plan: SimSettings, journal: Journal) => ScriptRun;

export class ScriptCluster {
  readonly run: ScriptRun;
  readonly journal: Journal;
  readonly names: MemberNames;
  /** The gRPC proxy; null until one is started. */
  #proxy: ScriptProxy | null = null;

  /**
   * @param listener receives every event of the cluster.
   * @param createRun defaults to a private simulator. With a Raft rule disabled, a violation is expected, so
   * the default is a recorded run that stops there.
   */
  constructor(
    plan: SimSettings,
    listener: ((event: LessonEvent, cluster: ScriptCluster) => void) | null = null,
    createRun: RunFactory = plan.broken ? RecordedRun.carry : (plan, journal) => new DirectRun(plan, journal),
  ) {
    this.journal = new Journal(listener && ((event) => listener(event, this)));
    this.run = createRun(plan, this.journal);
    this.names = new MemberNames(this.sim);
    this.journal.attach(this.run);
  }

  get sim(): ClusterReader {
    return this.run.sim;
  }

  get proxy(): ScriptProxy | null {
    return this.#proxy;
  }

  /** Starts a proxy that uses this member first, then the others in turn. */
  startProxy(first: MemberId): ScriptProxy {
    const endpoints = this.members();
    return this.#proxy = new ScriptProxy(this.journal.streams, endpoints, endpoints.indexOf(first), {
      runs: (member) => this.sim.member(member).state === "running",
      report: (event) => this.journal.report(event),
    });
  }

  /** Members in order of name that were not removed or replaced. */
  members(): readonly MemberId[] {
    return this.names.all().filter((id) => this.sim.member(id).state !== "removed");
  }

  /** Members in order of name that run. */
  running(): readonly MemberId[] {
    return this.names.all().filter((id) => this.sim.member(id).state === "running");
  }

  /** The leader of the highest term; while there is no leader, the first member that runs. */
  defaultEndpoint(): MemberId | null {
    return this.sim.leader() ?? this.running()[0] ?? null;
  }

  /** Sends a client's request and waits for the answer, or until it can no longer arrive. */
  *askAndWait(member: MemberId, request: ClientRequest): Waits<ClientOperation> {
    const timing = this.sim.timing.timers;
    const requestId = this.journal.ask(member, request);
    const limitMs = timing.requestTimeoutTicks * timing.tickMs + ANSWER_GRACE_MS;
    yield { done: () => this.journal.history.operation(requestId)!.outcome !== "waiting", limitMs };
    return this.journal.history.operation(requestId)!;
  }

  /** @returns a line with the number under which `answer` finds the response. */
  askWithoutWaiting(member: MemberId, request: ClientRequest): string {
    this.journal.ask(member, request);
    return `#${this.journal.history.operations.length} is on its way to ${this.names.shown(member)}`;
  }

  /** @returns why the action had no effect, or null. An action that sends a request has completed by then. */
  act(action: OperatorAction): string | null {
    // Discard earlier responses, so that they are not attributed to this action.
    this.journal.takeOperatorAnswers();
    const noOpReason = this.run.act(action);
    if (noOpReason !== null) return this.names.shownIn(withShortNames(noOpReason));
    if (!["elect", "pin", "timing", "transfer"].includes(action.kind)) return null;
    this.run.runFor(0);
    const refusal = this.journal.takeOperatorAnswers().find((answer) => answer.kind === "error");
    return refusal?.kind === "error" ? refusal.message : null;
  }
}

/** The simulator uses the name infra1 where scenarios use n1. */
export function withShortNames(text: string): string {
  return text.replace(/\binfra(?=[1-9])/g, "n");
}
