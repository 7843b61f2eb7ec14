// Turns a what-if answer into sentences, with the phrases of `sentences_en.ts` or `sentences_zh.ts`.

import { type ByKind, byKind } from "../../base/by_kind.ts";
import type { MemberId } from "../../base/ids.ts";
import type { Ballot, Because, Election, Question, Step, WhatIfAnswer } from "./question.ts";

export type NameOf = (member: MemberId) => string;

/** The phrases of one language. */
interface AnswerPhrases {
  readonly questions: ByKind<Question, [NameOf], string>;
  /** "Yes." or "No.", as one answers such a question. */
  word(answer: WhatIfAnswer, question: Question): string;
  /** A one-sentence answer without "yes" or "no", optionally followed by a longer reason. */
  readonly because: ByKind<Because, [NameOf, Question], string | readonly [short: string, reason: string]>;
  readonly steps: ByKind<Step, [NameOf], string>;
}

export type AnswerSentences = ReturnType<typeof answerSentences>;

export function answerSentences({ questions, word, because, steps }: AnswerPhrases) {
  const phrases = (answer: WhatIfAnswer, question: Question, nameOf: NameOf) =>
    [byKind(because, answer.because, nameOf, question)].flat();
  return {
    question: (question: Question, nameOf: NameOf): string => byKind(questions, question, nameOf),
    word,
    short: (answer: WhatIfAnswer, question: Question, nameOf: NameOf): string =>
      phrases(answer, question, nameOf)[0]!,
    /** Empty if the short answer needs no explanation. */
    reason: (answer: WhatIfAnswer, question: Question, nameOf: NameOf): string =>
      phrases(answer, question, nameOf)[1] ?? "",
    step: (step: Step, nameOf: NameOf): string => byKind(steps, step, nameOf),
  };
}

/** The voters of an election, sorted by what decides their vote. */
export function tally({ ballots }: Election) {
  const own = ballots.find(({ vote }) => vote === "own")!;
  const those = (fits: (ballot: Ballot) => boolean) => ballots.filter(fits).map(({ member }) => member);
  return {
    own,
    granting: those(({ vote }) => vote !== "no"),
    grantingUp: those(({ vote, isDown }) => vote !== "no" && !isDown),
    grantingDown: those(({ vote, isDown }) => vote !== "no" && isDown),
    /** They grant their vote although their log is longer. */
    longerButOlder: those(({ vote, lastIndex }) => vote === "yes" && lastIndex > own.lastIndex),
    laterTerm: those(({ lastTerm }) => lastTerm > own.lastTerm),
    sameTermLonger: those(({ vote, lastTerm }) => vote === "no" && lastTerm === own.lastTerm),
  };
}
