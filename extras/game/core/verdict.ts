// Explains a game's outcome: which wrong answers caused its violation, and through which events.

import { smallest } from "#core/cluster/verification/shrink.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import type { SafetyViolation } from "./incident_recorder.ts";
import { type Game, type GameEvent, type PlayerAnswer, replay } from "./game.ts";
import { gradeAnswer, questionId } from "./question.ts";

type Answers = readonly GameEvent<PlayerAnswer>[];

export interface GameVerdict {
  readonly harm: SafetyViolation | null;
  /** A minimal set of wrong answers that reproduces the violation. */
  readonly deciding: Answers;
  /** The events that led to the violation. Empty if there was none. */
  readonly story: readonly GameEvent[];
  /** All invariants held, but clients got fewer responses than with Raft's answers. */
  readonly isSlower: boolean;
}

/** The limit on replays when minimizing the wrong answers. */
const TRIES_MAX = 40;

export function explainOutcome(game: Game): GameVerdict {
  const { harm } = game;
  if (harm === null) {
    const isSlower = wrongAnswers(game).length > 0 &&
      responseCount(game) < responseCount(replayWith(game, []));
    return { harm, deciding: [], story: [], isSlower };
  }
  const end = game.happenings.findLastIndex((happening) => matchesViolation(happening, harm));
  const happenings = game.happenings.slice(0, end + 1);
  const deciding = decidingAnswers(game, wrongAnswers(game).filter((answer) => happenings.includes(answer)));
  return { harm, deciding, story: relevantEvents(happenings, deciding), isSlower: false };
}

export function wrongAnswers(game: Game): Answers {
  return game.answers.filter(({ question, yes }) => gradeAnswer(question, yes) !== "right");
}

/** Replays the game with these answers, and Raft's for all other questions. A script runs to its end. */
export function replayWith(game: Game, answers: readonly Pick<PlayerAnswer, "question" | "yes">[]): Game {
  const { script, seats, faults } = game;
  const given = new Map(answers.map(({ question, yes }) => [questionId(question), yes]));
  const untilMs = game.isReleased ? game.nowMs : Infinity;
  return replay({ script, seats, faults, untilMs }, (question) => given.get(questionId(question)) ?? null);
}

function responseCount(game: Game): number {
  return game.happenings.filter(({ kind }) => kind === "confirmed" || kind === "read").length;
}

function decidingAnswers(game: Game, wrong: Answers): Answers {
  return smallest<Answers, ClusterAction, Answers>(
    { plan: wrong, actions: [], result: wrong },
    {
      play: (plan, actions) => {
        const reproduces = replayWith(game, plan).happenings.some((happening) =>
          matchesViolation(happening, game.harm!)
        );
        return reproduces ? { plan, actions, result: plan } : null;
      },
      eventCountOf: (answers) => answers.length,
      // Try dropping all careful answers together, then each answer on its own, latest first.
      simpler: [
        (answers) => answers.filter(({ question, yes }) => gradeAnswer(question, yes) === "unsafe"),
        ...wrong.toReversed().map((left) => (answers: Answers) =>
          answers.filter((answer) => answer !== left)
        ),
      ],
      triesMax: TRIES_MAX,
    },
  ).plan;
}

function matchesViolation(happening: GameEvent, harm: SafetyViolation): boolean {
  if (harm.kind === "broken") return happening.kind === "broken" && happening.invariant === harm.invariant;
  return happening.kind === harm.kind && happening.write === harm.write;
}

/**
 * Selects the events that explain a violation: the affected write, the deciding answers, and the crashes and
 * elections that follow them. Of earlier events, it keeps the partition in force and the election of the
 * leader whose entry overwrote the write.
 */
function relevantEvents(
  happenings: readonly GameEvent[],
  deciding: readonly GameEvent[],
): readonly GameEvent[] {
  const harm = happenings.at(-1) as SafetyViolation;
  const isCause = (happening: GameEvent): boolean =>
    deciding.includes(happening) ||
    (happening.kind === "confirmed" && harm.kind !== "broken" && happening.write === harm.write);
  const first = happenings.findIndex(isCause);
  const partition = happenings.slice(0, first).findLast((happening) => happening.kind === "connect");
  return happenings.filter((happening, at) => {
    if (at >= first) {
      return isCause(happening) || ["stop", "leads", "broken", harm.kind].includes(happening.kind);
    }
    if (happening.kind === "leads") return harm.kind === "lost" && happening.term === harm.term;
    return happening === partition && isCut(happening);
  });
}

/** Whether two running members cannot exchange messages. */
function isCut({ scene: { members, groups } }: GameEvent): boolean {
  const running = members.filter(({ role }) => role !== "stopped").map(({ seat }) => seat);
  return !groups.some((group) => running.every((seat) => group.includes(seat)));
}
