// Groups a round's questions into discussion topics, with a tally and the consequence of each answer.

import type { Game, PlayerAnswer } from "../game.ts";
import { correctRuling, gradeAnswer, type Question, questionKey } from "../question.ts";
import { explainOutcome, replayWith } from "../verdict.ts";

/** Smaller tallies are hidden, because they could identify a student. */
export const COUNTED_MIN = 5;

export interface Tally {
  readonly yes: number;
  readonly no: number;
}

/** A question that members in the same state were asked, in any of the clusters. */
export interface Topic {
  readonly key: string;
  readonly question: Question;
  /** The answers of phones. Null for fewer than `COUNTED_MIN`. */
  readonly tally: Tally | null;
}

/** What followed from one of a topic's two answers. */
export interface Consequence {
  /** An example game: the classroom's `cluster`, or a simulated replay if `cluster` is null. */
  readonly game: Game;
  readonly cluster: number | null;
  /**
   * How many clusters with this answer had the same outcome, and how many did not. Both are 0 for a replay.
   */
  readonly count: number;
  readonly otherCount: number;
}

export function tallyAnswers(answers: readonly boolean[]): Tally | null {
  const yes = answers.filter(Boolean).length;
  return answers.length < COUNTED_MIN ? null : { yes, no: answers.length - yes };
}

/**
 * Lists the closed questions. A question comes first if an answer to it caused a violation. The rest are ranked by
 * wrong answers, and unsafe ones weigh more.
 */
export function discussionTopics(games: readonly Game[]): readonly Topic[] {
  const open = new Set(games.flatMap((game) => game.open.map(topicKey)));
  const byKey = Map.groupBy(games.flatMap((game) => game.answers), ({ question }) => topicKey(question));
  const topics = [...byKey].filter(([key]) => !open.has(key)).map(([key, answers]) => ({
    key,
    question: answers[0]!.question,
    tally: tallyAnswers(answers.filter(({ isPlayers }) => isPlayers).map(({ yes }) => yes)),
  }));
  const weightOf = ({ question, tally }: Topic): number => {
    const wrong = !correctRuling(question).right;
    const count = tally?.[wrong ? "yes" : "no"] ?? 0;
    return gradeAnswer(question, wrong) === "unsafe" ? 3 * count + 2 : count;
  };
  const deciding = games.flatMap((game) => game.harm ? explainOutcome(game).deciding : []);
  const harmfulKeys = new Set(deciding.map(({ question }) => topicKey(question)));
  const harmOf = ({ key }: Topic) => Number(harmfulKeys.has(key));
  return topics.sort((a, b) => harmOf(b) - harmOf(a) || weightOf(b) - weightOf(a));
}

/**
 * Finds what an answer led to. A cluster counts as answering wrongly if any of its phones did. A violation is
 * attributed to that answer only if it is among the verdict's deciding answers.
 */
export function findConsequence(games: readonly Game[], topic: Topic, yes: boolean): Consequence {
  const isRight = yes === correctRuling(topic.question).right;
  const isAbout = ({ question }: PlayerAnswer) => topicKey(question) === topic.key;
  const isWrong = (answer: PlayerAnswer) =>
    isAbout(answer) && gradeAnswer(answer.question, answer.yes) !== "right";
  const askedGames = games.filter((game) => game.answers.some(isAbout));
  const chose = topic.tally === null
    ? []
    : askedGames.filter((game) => game.answers.some(isWrong) !== isRight);
  const violated = isRight
    ? []
    : chose.filter((game) => game.harm && explainOutcome(game).deciding.some(isAbout));
  const alike = violated.length > 0
    ? violated.filter(({ harm }) => harm!.kind === violated[0]!.harm!.kind)
    : chose.filter(({ harm }) => harm === null);
  const [game] = alike;
  if (game !== undefined) {
    return {
      game,
      cluster: games.indexOf(game),
      count: alike.length,
      otherCount: chose.length - alike.length,
    };
  }
  const { question } = askedGames[0]!.answers.find(isAbout)!;
  return { game: replayWith(askedGames[0]!, [{ question, yes }]), cluster: null, count: 0, otherCount: 0 };
}

function topicKey(question: Question): string {
  const log = question.log.map(({ term, label }) => `${term}${label}`);
  const vote = question.kind === "vote" ? [question.votedFor, question.last.index, question.last.term] : [];
  return [questionKey(question), ...log, ...vote].join(" ");
}
