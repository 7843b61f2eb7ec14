// The scenario command `ask`, which puts a what-if question to core/teaching/what_if.

import { ask } from "../../what_if/ask.ts";
import { resolveQuestion } from "../../what_if/named_question.ts";
import type { Question, WhatIfAnswer } from "../../what_if/question.ts";
import { ANSWERS_EN } from "../../what_if/sentences_en.ts";
import { readMember } from "./action_words.ts";
import type { Arguments } from "./arguments.ts";
import type { ScriptCluster } from "../script_cluster.ts";
import { MEMBER_QUESTIONS, questionAbout } from "../../what_if/member_questions.ts";

export const ASK_USAGE =
  "ask lost <entry> [term=<term>] | lead <member> | stop <member> | read <member> [yes|no|undecided]";

const KINDS = ["lost", ...MEMBER_QUESTIONS] as const;
const ANSWERS = ["yes", "no", "undecided"] as const;

export interface AskedQuestion {
  readonly kind: Question["kind"];
  readonly answer: WhatIfAnswer["answer"];
  readonly text: string;
}

/** If the command ends with an expected answer and that answer is correct, the text is just `ok`. */
export function runAskCommand(args: Arguments, cluster: ScriptCluster): AskedQuestion {
  const run = cluster.run.moment?.() ?? args.fail("questions about the future need a simulated cluster");
  const kind = args.oneOf("a question", KINDS);
  const readQuestion = (): Question => {
    if (kind !== "lost") return questionAbout(kind, readMember(args, cluster));
    const index = args.number(args.word("the index of an entry"), "the index of an entry");
    const term = args.named("term");
    try {
      return resolveQuestion(run, {
        lost: index,
        ...(term !== null && { term: args.number(term, "term=") }),
      });
    } catch (error) {
      if (error instanceof RangeError) return args.fail(error.message);
      throw error;
    }
  };
  const question = readQuestion();
  const word = args.maybeWord();
  const wanted = word === null ? null : args.choice(word, "an answer", ANSWERS);
  args.end();
  const answer = ask(run, question);
  const nameOf = cluster.names.shown.bind(cluster.names);
  // Scenario output must stay stable, so the "giveUp" steps are omitted. The entry is already lost before its
  // last holders return.
  const steps = answer.future?.steps.filter(({ step }) => step.kind !== "giveUp").map(({ step }, at) =>
    `  ${at + 1}. ${ANSWERS_EN.step(step, nameOf)}`
  );
  const which = question.kind === "lost" && question.hasRival && run.sim.leader() === null
    ? `, for term ${question.term}`
    : "";
  const lines = [`${answer.answer}${which}: ${ANSWERS_EN.short(answer, question, nameOf)}`, ...steps ?? []];
  return { kind, answer: answer.answer, text: wanted === answer.answer ? "ok" : lines.join("\n") };
}
