// Some lesson steps set a goal, such as "erase this write", and let the reader choose moves freely: crash a member,
// start an election, and so on. An `Attempt` plays those moves on a simulated cluster and tracks the progress
// towards the goal. It has no undo of its own: the caller replays the earlier turns on a new attempt.
//
//   open ── a move ──▶ open | reached | outOfReach
//     │ └── a campaign that is won ──▶ vote ── continue ──▶ open | reached | outOfReach
//     └──── the goal is met, and a size is left ──▶ sizeDone ── continue ──▶ open

import { assert } from "#core/base/assert.ts";
import type { Account } from "#core/cluster/account/account.ts";
import type { ElectionLine, Line } from "#core/cluster/account/lines.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { clusterNow } from "../cluster_now.ts";
import { type ConditionMonitor, openCondition } from "../conditions/condition_table.ts";
import type { LessonStep } from "../course/lesson.ts";
import type { LessonMoment } from "../lesson_events.ts";
import { resized } from "../course/size_comparison.ts";
import { parseScenario } from "../parse.ts";
import type { ScenarioRunner } from "../scenario_runner.ts";
import { workingLeader } from "../conditions/parts.ts";
import { type StaleRead, staleReadOf } from "#core/cluster/verification/stale_read.ts";
import { type GoalName, type Guide, GUIDES } from "../moves/guides.ts";
import { type Move, type MoveRules, type Offer, offersIn, repairOf } from "../moves/moves.ts";
import { holds, newestWriteIn, type Position } from "../moves/position.ts";
import { TurnBasedCluster } from "../moves/turn_based_cluster.ts";

/** "concede" is the reader's verdict that the goal is impossible. */
export type Turn = Move | "continue" | "concede";

export type AttemptStage =
  /** The reader can make a move. */
  | "open"
  /** A candidate has just won. The cluster is paused, so that the reader can study the votes. */
  | "vote"
  /** The goal is met on this cluster, and a cluster of another size comes next. */
  | "sizeDone"
  /** No further move can meet the goal. */
  | "outOfReach"
  /** The goal is met, or the reader has rightly conceded that it is impossible. */
  | "reached";

/** What the latest turn did. */
export interface Report {
  /** Null for what a new leader does after its election. */
  readonly move: Move | null;
  /** The vote on a campaign. */
  readonly ballot: ElectionLine | null;
  /** The lines that the turn added to the account, the event list that the page shows as "What happened". */
  readonly lines: readonly Line[];
}

export interface AttemptState {
  readonly goal: GoalName;
  /** For how long no leader had a quorum during the latest turn, if one has it again; otherwise 0. */
  readonly outageMs: number;
  /** The latest request, if it was a stale read. */
  readonly staleRead: StaleRead | null;
  readonly stage: AttemptStage;
  readonly turns: readonly Turn[];
  /** After a campaign, its logs are those that the voters compared. */
  readonly position: Position;
  readonly offers: readonly Offer[];
  /** Null before the first move on a cluster. */
  readonly report: Report | null;
  /** The write that the reader is to erase; null for other goals. */
  readonly write: LogCell | null;
  /** Where only one failure is allowed at a time: the move that will undo the current one before the next. */
  readonly repair: Move | null;
  /** Whether the latest move was a campaign by a member without `write`, and a member with it refused its vote. */
  readonly isRefusal: boolean;
  /** Whether Raft rules the goal out, so that the step ends when the reader concedes. */
  readonly isImpossible: boolean;
  /** The goal is impossible, and the reader has seen a vote that shows why. */
  readonly canConcede: boolean;
  /** The turn that leads towards the end of the step; null once there is none. */
  readonly advice: Turn | null;
  /** For each size that is finished: how many members were down when the goal was met. */
  readonly downCounts: readonly number[];
}

export interface AttemptSettings {
  readonly step: LessonStep;
  /** The goal is played on a cluster of each of these sizes in turn; empty for one cluster. */
  readonly sizes: readonly number[];
  /** A runner that has played the step's set-up. The caller passes each of its events to `observe`. */
  readonly runner: ScenarioRunner;
  /** The account of the runner's newest cluster. */
  readonly readAccount: () => Account;
}

export class Attempt {
  readonly #settings: AttemptSettings;
  readonly #rules: MoveRules;
  readonly #goal: GoalName;
  readonly #guide: Guide;
  readonly #start: Position;
  readonly #write: LogCell | null;
  readonly #turns: Turn[] = [];
  readonly #downCounts: number[] = [];
  #cluster: TurnBasedCluster;
  /** A generator that receives the cluster's events, and finishes once the goal is met. */
  #monitor: ConditionMonitor;
  #isMet = false;
  #leaderlessSinceMs: number | null = null;
  #outageMs = 0;
  #repair: Move | null = null;
  #canConcede = false;
  #state: AttemptState;

  constructor(settings: AttemptSettings) {
    const { moves, conditions: [condition] } = settings.step;
    this.#settings = settings;
    this.#rules = moves!;
    this.#goal = condition!.words[0] as GoalName;
    this.#guide = GUIDES[this.#goal];
    this.#monitor = this.#openCondition();
    this.#cluster = new TurnBasedCluster(settings.runner, this.#rules);
    const position = this.#cluster.position();
    this.#start = position;
    this.#write = this.#guide.isAboutWrite ? newestWriteIn(position)! : null;
    this.#state = this.#stateAt({ stage: "open", position, report: null });
  }

  get state(): AttemptState {
    return this.#state;
  }

  /** The virtual time at which the set-up of the current cluster ended. */
  get startMs(): number {
    return this.#cluster.startMs;
  }

  observe(moment: LessonMoment): void {
    if (this.#isMet) return;
    if (this.#goal === "outage-by-one-cut") this.#timeOutage(moment);
    this.#isMet = this.#monitor.next(moment).done === true;
  }

  #timeOutage({ cluster, atMs }: LessonMoment): void {
    if (workingLeader(cluster!) === null) this.#leaderlessSinceMs ??= atMs;
    else if (this.#leaderlessSinceMs !== null) {
      this.#outageMs = atMs - this.#leaderlessSinceMs;
      this.#leaderlessSinceMs = null;
    }
  }

  canTake(turn: Turn): boolean {
    const { stage, offers, canConcede } = this.#state;
    if (turn === "continue") return stage === "vote" || stage === "sizeDone";
    if (turn === "concede") return canConcede;
    return offers.some(({ move, isPossible }) =>
      isPossible && move.verb === turn.verb && move.target === turn.target
    );
  }

  /** @param onPlay is called after the turn's preparations, just before the part that is worth watching. */
  take(turn: Turn, onPlay?: () => void): void {
    assert(this.canTake(turn), `${JSON.stringify(turn)} is not offered`);
    this.#turns.push(turn);
    if (turn === "concede") this.#state = this.#stateAt({ ...this.#state, stage: "reached" });
    else if (this.#state.stage === "sizeDone") this.#startNextSize();
    else this.#play(turn === "continue" ? null : turn, onPlay);
  }

  #startNextSize(): void {
    const { step, sizes } = this.#settings;
    const finishedSizeCount = this.#downCounts.length;
    this.#startCluster(resized(step.setUp, sizes[finishedSizeCount]!));
  }

  #startCluster(setUp: string): void {
    const { runner } = this.#settings;
    for (const { command } of parseScenario(setUp)) runner.run(command);
    this.#cluster = new TurnBasedCluster(runner, this.#rules);
    this.#monitor = this.#openCondition();
    this.#isMet = false;
    this.#state = this.#stateAt({ stage: "open", position: this.#cluster.position(), report: null });
  }

  #openCondition(): ConditionMonitor {
    const { step, runner } = this.#settings;
    const monitor = openCondition(step.conditions[0]!.words);
    // A "look" is no event: it only shows the monitor the cluster as it is before the first move.
    monitor.next({ number: 0, atMs: 0, cluster: clusterNow(runner.cluster!, 0), what: { kind: "look" } });
    return monitor;
  }

  /** @param move null plays what the new leader does. */
  #play(move: Move | null, onPlay?: () => void): void {
    const { step, readAccount } = this.#settings;
    if (this.#rules.isFromStart && this.#state.report !== null) this.#startCluster(step.setUp);
    this.#outageMs = 0;
    const before = this.#state.position;
    if (move && this.#rules.isOneFailure) this.#keepToOneFailure(move);
    const fromMs = this.#cluster.nowMs;
    const earlierIds = new Set(linesOf(readAccount()).map(({ id }) => id));

    if (move?.verb === "campaign") this.#cluster.prepareCampaign(move.target);
    onPlay?.();
    if (move === null) this.#cluster.settle();
    else this.#cluster.make(move);
    if (this.#rules.writesAfterMove) this.#cluster.write();

    const account = readAccount();
    const lines = linesOf(account).filter(({ id, atMs }) => atMs > fromMs || !earlierIds.has(id));
    const after = this.#cluster.position();
    if (move?.verb !== "campaign") {
      this.#endTurn(after, { move, ballot: null, lines });
      return;
    }
    const candidate = after.members.find(({ name }) => name === move.target)!;
    const ballot = account.campaigns.find(({ outcome }) => outcome.member === candidate.id)!;
    // Show the logs from before the campaign: a winner has already appended its empty entry, which no voter saw.
    const members = after.members.map((member, index) => ({ ...member, log: before.members[index]!.log }));
    this.#endTurn({ ...after, members }, { move, ballot, lines });
  }

  /** If this move is a failure, repairs the previous one first. */
  #keepToOneFailure(move: Move): void {
    const repair = repairOf(move);
    const isFailure = repair !== null;
    if (isFailure && this.#repair) this.#cluster.make(this.#repair);
    this.#repair = repair;
  }

  #endTurn(position: Position, report: Report): void {
    const { step, sizes } = this.#settings;
    const isWon = report.ballot?.outcome.result.kind === "won";
    if (step.conditions[0]!.impossible) {
      this.#canConcede ||= isWon || isRefusedByHolderOf(this.#write!, { position, report });
    }
    let stage: AttemptStage = "open";
    if (isWon) stage = "vote";
    else if (this.#guide.isOutOfReach?.(position, this.#write!)) stage = "outOfReach";
    else if (this.#isMet) {
      const stopped = position.members.filter(({ isRunning }) => !isRunning);
      this.#downCounts.push(stopped.length);
      const isSizeLeft = this.#downCounts.length < sizes.length;
      stage = isSizeLeft ? "sizeDone" : "reached";
    }
    this.#state = this.#stateAt({ stage, position, report });
  }

  #stateAt({ stage, position, report }: Pick<AttemptState, "stage" | "position" | "report">): AttemptState {
    const isOpen = stage === "open";
    const nextFrom = this.#rules.isFromStart ? this.#start : position;
    const offers = offersIn(nextFrom, this.#rules);
    const { operations } = this.#settings.runner.cluster!.journal.history;
    const latest = operations.at(-1);
    return {
      goal: this.#goal,
      outageMs: this.#outageMs,
      staleRead: latest ? staleReadOf(latest, operations) : null,
      stage,
      position,
      report,
      turns: [...this.#turns],
      offers: isOpen ? offers : offers.map((offer) => ({ ...offer, isPossible: false })),
      write: this.#write,
      isRefusal: this.#write !== null && isRefusedByHolderOf(this.#write, { position, report }),
      repair: this.#repair,
      isImpossible: this.#settings.step.conditions[0]!.impossible,
      canConcede: isOpen && this.#canConcede,
      advice: this.#adviceAt(stage, nextFrom),
      downCounts: [...this.#downCounts],
    };
  }

  #adviceAt(stage: AttemptStage, position: Position): Turn | null {
    if (stage === "vote" || stage === "sizeDone") return "continue";
    if (stage !== "open") return null;
    return this.#canConcede ? "concede" : this.#guide.nextMove(position, this.#write!);
  }
}

/** The turns before the reader's latest move. */
export function withoutLastMove(turns: readonly Turn[]): readonly Turn[] {
  const lastMoveIndex = turns.findLastIndex(isMove);
  return lastMoveIndex === -1 ? [] : turns.slice(0, lastMoveIndex);
}

export function isMove(turn: Turn): turn is Move {
  return turn !== "continue" && turn !== "concede";
}

/** Whether the report is of a candidate without this write, which a member with the write refused. */
function isRefusedByHolderOf(
  write: LogCell,
  { position, report }: Pick<AttemptState, "position" | "report">,
): boolean {
  if (!report?.ballot) return false;
  const { member: candidate, tally } = report.ballot.outcome;
  const holders = position.members.filter((member) => holds(member, write)).map(({ id }) => id);
  if (holders.includes(candidate)) return false;
  const refusals = tally.parts.filter(({ kind }) => kind === "newerLog");
  return refusals.some(({ member }) => holders.includes(member));
}

function linesOf({ sections }: Account): readonly Line[] {
  return sections.flatMap(({ lines }) => lines);
}
