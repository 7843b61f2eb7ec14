// One attempt at a goal with free moves. It is a list of turns: to undo one, the others are taken again.
//
//   open ── a move ──▶ open | reached | outOfReach
//     │ └── a campaign that is won ──▶ vote ── continue ──▶ open | reached | outOfReach
//     └──── the goal is met, and a size is left ──▶ round ── continue ──▶ open

import { assert } from "#core/base/assert.ts";
import type { Account } from "#core/cluster/account/account.ts";
import type { ElectionLine, Line } from "#core/cluster/account/lines.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { clusterNow } from "../cluster_now.ts";
import { type ConditionMonitor, openCondition } from "../course/condition_table.ts";
import type { LessonStep } from "../course/lesson.ts";
import type { LessonMoment } from "../course/lesson_events.ts";
import { resized } from "../course/size_comparison.ts";
import { parseScenario } from "../parse.ts";
import type { ScenarioRunner } from "../scenario_runner.ts";
import { type Guide, GUIDES } from "./guides.ts";
import { type Move, type MoveRules, type Offer, offersIn, repairOf } from "./moves.ts";
import { holds, newestWriteIn, type Position } from "./position.ts";
import { TurnBasedCluster } from "./turn_based_cluster.ts";

/** "concede" is the reader's verdict that the goal is impossible. */
export type Turn = Move | "continue" | "concede";

export type AttemptStage = "open" | "vote" | "round" | "outOfReach" | "reached";

/** What the latest turn did, in the facts of "What happened". */
export interface Report {
  /** Null for what a new leader does after its election. */
  readonly move: Move | null;
  /** The vote on a campaign. */
  readonly ballot: ElectionLine | null;
  readonly lines: readonly Line[];
}

export interface AttemptState {
  readonly stage: AttemptStage;
  readonly turns: readonly Turn[];
  /** After a campaign, its logs are those that the voters compared. */
  readonly position: Position;
  readonly offers: readonly Offer[];
  /** Null before the first move on a cluster. */
  readonly report: Report | null;
  /** The write that the reader is to erase. */
  readonly write: LogCell | null;
  /** With a budget of one failure: the repair that comes before the next failure. */
  readonly repair: Move | null;
  /** The report is of a candidate without that write, and a member with it has refused its vote. */
  readonly isRefusal: boolean;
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
  /** It has played the step's set-up. Its moments must be passed to `observe`. */
  readonly runner: ScenarioRunner;
  /** The account of the runner's newest cluster. */
  readonly readAccount: () => Account;
}

export class Attempt {
  readonly #settings: AttemptSettings;
  readonly #rules: MoveRules;
  readonly #guide: Guide;
  readonly #write: LogCell | null;
  readonly #turns: Turn[] = [];
  readonly #downCounts: number[] = [];
  #cluster: TurnBasedCluster;
  #monitor: ConditionMonitor;
  #isMet = false;
  #repair: Move | null = null;
  #canConcede = false;
  #state: AttemptState;

  constructor(settings: AttemptSettings) {
    const { moves, conditions: [condition] } = settings.step;
    this.#settings = settings;
    this.#rules = moves!;
    this.#guide = GUIDES[condition!.words[0]!]!;
    this.#monitor = this.#openCondition();
    this.#cluster = new TurnBasedCluster(settings.runner, this.#rules);
    const position = this.#cluster.position();
    this.#write = this.#guide.isAboutWrite ? newestWriteIn(position)! : null;
    this.#state = this.#stateAt({ stage: "open", position, report: null });
  }

  get state(): AttemptState {
    return this.#state;
  }

  observe(moment: LessonMoment): void {
    this.#isMet ||= this.#monitor.next(moment).done === true;
  }

  canTake(turn: Turn): boolean {
    const { stage, offers, canConcede } = this.#state;
    if (turn === "continue") return stage === "vote" || stage === "round";
    if (turn === "concede") return canConcede;
    return offers.some(({ move, isPossible }) =>
      isPossible && move.verb === turn.verb && move.target === turn.target
    );
  }

  take(turn: Turn): void {
    assert(this.canTake(turn), `${JSON.stringify(turn)} is not offered`);
    this.#turns.push(turn);
    if (turn === "concede") this.#state = this.#stateAt({ ...this.#state, stage: "reached" });
    else if (this.#state.stage === "round") this.#startNextSize();
    else this.#play(turn === "continue" ? null : turn);
  }

  #startNextSize(): void {
    const { step, sizes, runner } = this.#settings;
    const setUp = resized(step.setUp, sizes[this.#downCounts.length]!);
    for (const { command } of parseScenario(setUp)) runner.run(command);
    this.#cluster = new TurnBasedCluster(runner, this.#rules);
    this.#monitor = this.#openCondition();
    this.#isMet = false;
    this.#state = this.#stateAt({ stage: "open", position: this.#cluster.position(), report: null });
  }

  #openCondition(): ConditionMonitor {
    const { step, runner } = this.#settings;
    const monitor = openCondition(step.conditions[0]!.words);
    monitor.next({ number: 0, atMs: 0, cluster: clusterNow(runner.cluster!, 0), what: { kind: "look" } });
    return monitor;
  }

  /** @param move null plays what the new leader does. */
  #play(move: Move | null): void {
    const { readAccount } = this.#settings;
    const before = this.#state.position;
    if (move && this.#rules.isOneFailure) this.#spendFailure(move);
    const fromMs = this.#cluster.nowMs;
    const earlierIds = new Set(linesOf(readAccount()).map(({ id }) => id));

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
    // The winner has already appended its empty entry, which no voter saw.
    const members = after.members.map((member, at) => ({ ...member, log: before.members[at]!.log }));
    this.#endTurn({ ...after, members }, { move, ballot, lines });
  }

  #spendFailure(move: Move): void {
    const repair = repairOf(move);
    if (repair && this.#repair) this.#cluster.make(this.#repair);
    this.#repair = repair;
  }

  #endTurn(position: Position, report: Report): void {
    const { step, sizes } = this.#settings;
    const isWon = report.ballot?.outcome.result.kind === "won";
    if (step.conditions[0]!.impossible) {
      this.#canConcede ||= isWon || isRefusedFor(this.#write!, { position, report });
    }
    let stage: AttemptStage = "open";
    if (isWon) stage = "vote";
    else if (this.#guide.isOutOfReach?.(position, this.#write!)) stage = "outOfReach";
    else if (this.#isMet) {
      this.#downCounts.push(position.members.filter(({ isRunning }) => !isRunning).length);
      stage = this.#downCounts.length < sizes.length ? "round" : "reached";
    }
    this.#state = this.#stateAt({ stage, position, report });
  }

  #stateAt({ stage, position, report }: Pick<AttemptState, "stage" | "position" | "report">): AttemptState {
    const isOpen = stage === "open";
    return {
      stage,
      position,
      report,
      turns: [...this.#turns],
      offers: offersIn(position, this.#rules).map((offer) =>
        isOpen ? offer : { ...offer, isPossible: false }
      ),
      write: this.#write,
      isRefusal: this.#write !== null && isRefusedFor(this.#write, { position, report }),
      repair: this.#repair,
      isImpossible: this.#settings.step.conditions[0]!.impossible,
      canConcede: isOpen && this.#canConcede,
      advice: this.#adviceAt(stage, position),
      downCounts: [...this.#downCounts],
    };
  }

  #adviceAt(stage: AttemptStage, position: Position): Turn | null {
    if (stage === "vote" || stage === "round") return "continue";
    if (stage !== "open") return null;
    return this.#canConcede ? "concede" : this.#guide.nextMove(position, this.#write!);
  }
}

/** The turns before the reader's latest move. */
export function withoutLastMove(turns: readonly Turn[]): readonly Turn[] {
  return turns.slice(0, Math.max(0, turns.findLastIndex((turn) => typeof turn !== "string")));
}

function isRefusedFor(
  write: LogCell,
  { position, report }: Pick<AttemptState, "position" | "report">,
): boolean {
  if (!report?.ballot) return false;
  const { member: candidate, tally } = report.ballot.outcome;
  const holders = position.members.filter((member) => holds(member, write)).map(({ id }) => id);
  return !holders.includes(candidate) &&
    tally.parts.some(({ member, kind }) => kind === "newerLog" && holders.includes(member));
}

function linesOf({ sections }: Account): readonly Line[] {
  return sections.flatMap(({ lines }) => lines);
}
