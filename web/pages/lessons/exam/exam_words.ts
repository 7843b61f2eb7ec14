// Builds the text of exam questions, their options and their explanations.

import type { AnswerSentences } from "#core/teaching/what_if/sentences.ts";
import type { WhatIfAnswer } from "#core/teaching/what_if/question.ts";
import type { ExamItem } from "#core/teaching/lessons/exam/closing_exam.ts";
import { NEVER, type SizingItem } from "#core/teaching/lessons/exam/sizing_items.ts";
import { voterCountOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import type { PossibleSentences } from "#core/teaching/possible/sentences.ts";
import type { ExamStrings } from "./en.ts";
import type { Language } from "#core/base/language.ts";
import { caseWords } from "./case_words.ts";

export const memberName = (place: number): string => `infra${place + 1}`;

/** An item with a picture of logs. */
export type LogsItem = Exclude<ExamItem, { readonly kind: "case" | "sizing" }>;

/** The answers to choose from, each with its label. */
export function optionsOf(item: ExamItem, text: ExamStrings): ReadonlyMap<string, string> {
  if (item.kind !== "sizing") return new Map(Object.entries(text.options[askedIn(item)]));
  return new Map(item.options.map((option) => [option, option === NEVER ? text.sizing.never : option]));
}

/** What a question on sizing gives, what it asks, and the reason for its answer. */
export function sizingWords({ asked, answer }: SizingItem, { sizing }: ExamStrings) {
  if (asked.topic === "placement") return sizing.placement(answer);
  const { placement, quorum } = asked;
  const voters = voterCountOf(placement);
  if (asked.topic === "spare") return sizing.spare({ voters, off: asked.offCount, quorum });
  const [, nearMs, farMs] = placement.roundTripsMs[0]!;
  const [lost, other] = [asked.lostSite, 3 - asked.lostSite].map((site) => placement.sites[site]!);
  return sizing.wait({
    placement: printPlacement(placement),
    nearMs: nearMs!,
    farMs: farMs!,
    lost: lost!.name,
    other: other!.name,
    left: voters - lost!.voters,
    quorum,
  });
}

function askedIn(item: Exclude<ExamItem, SizingItem>): keyof ExamStrings["options"] {
  if (item.kind === "case") return item.asked.topic;
  return item.kind === "picture" ? "possible" : item.question.kind;
}

export function questionText(item: ExamItem, text: ExamStrings, words: AnswerSentences): string {
  if (item.kind === "sizing") return sizingWords(item, text).question;
  if (item.kind === "picture") return text.possible;
  if (item.kind === "case") return text.cases[item.asked.topic].question;
  const { question, members } = item;
  // Members can have different entries with the same index.
  if (question.kind === "lost") return text.lost(question.index, question.term);
  return words.question(question, (id) => memberName(members.indexOf(id)));
}

export interface ExamWords {
  readonly text: ExamStrings;
  readonly answers: AnswerSentences;
  readonly pictures: PossibleSentences;
  readonly language: Language;
}

/** The answer, and the sentences that give its reason. */
export function verdictOf(
  item: ExamItem,
  { text, answers, pictures, language }: ExamWords,
): { readonly answer: string; readonly reason: string } {
  if (item.kind === "sizing") {
    return {
      answer: text.sentence(optionsOf(item, text).get(item.answer)!),
      reason: sizingWords(item, text).reason,
    };
  }
  if (item.kind === "case") {
    const answer = text.sentence(text.options[item.asked.topic][item.answer]);
    return { answer, reason: caseWords(item.asked, text, language).reason };
  }
  if (item.kind === "future") {
    const { question, because, members, answer } = item;
    const given: WhatIfAnswer = { answer, because, future: null };
    const nameOf = (id: (typeof members)[number]) => memberName(members.indexOf(id));
    const sentences = [answers.short(given, question, nameOf), answers.reason(given, question, nameOf)];
    return { answer: answers.word(given, question), reason: sentences.join(text.space).trim() };
  }
  const { verdict, picture } = item;
  if (verdict.kind === "possible") {
    const steps = verdict.acts.map((act) => pictures.step(act, picture.logs.length, memberName));
    return { answer: text.isPossible, reason: steps.join(text.space) };
  }
  const { rule, facts, why } = pictures.explain(verdict.because, picture, memberName);
  return { answer: text.isImpossible(rule), reason: [...facts, why].join(text.space) };
}
