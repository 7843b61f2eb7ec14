// Builds the text of an exam case: the premise, the question, and the reason for the answer.

import type { Language } from "#core/base/language.ts";
import { countOn, membersIn, twoLeaders } from "#core/teaching/puzzles/lists.ts";
import { conflictIn, findLinearization, orderOf } from "#core/teaching/puzzles/points.ts";
import { type ExamCase, isYes } from "#core/teaching/lessons/exam/cases.ts";
import { boardStrings, conflictText, stateText } from "#web/puzzles/board_words.ts";
import type { ExamStrings } from "./en.ts";

export function caseWords(one: ExamCase, { cases, list }: ExamStrings, language: Language) {
  const names = (numbers: readonly number[]) => list(numbers.map((number) => `infra${number}`));
  const { question } = cases[one.topic];
  switch (one.topic) {
    case "linearizable": {
      const { history } = one;
      const [points, text] = [findLinearization(history), boardStrings(language).points];
      const steps = orderOf(points ?? []).map((at) => history.bars[at]!).map(({ client, kind, value }) =>
        `${client} ${text[kind](stateText(history, value, text))}`
      );
      const reason = points === null
        ? conflictText(history, conflictIn(history), text)
        : cases.linearizable.order(steps);
      return { given: cases.linearizable.given, question, reason };
    }
    case "oneAtATime": {
      const [[old], [next], members] = [one.change.earlier, one.change.later, membersIn(one.change)];
      const side = twoLeaders(one.change);
      const reason = side === null
        ? cases.oneAtATime.overlap(countOn(old, []).needed, countOn(next, []).needed, members.length)
        : cases.oneAtATime.split(
          names(old.filter((number) => !side.includes(number))),
          names(next.filter((number) => side.includes(number))),
        );
      return { given: cases.oneAtATime.given(names(old), names(next)), question, reason };
    }
    case "joint": {
      const given = cases.joint.given(names(one.old), names(one.next), names(one.votes));
      return {
        given,
        question,
        reason: cases.joint.reason(countOn(one.old, one.votes), countOn(one.next, one.votes)),
      };
    }
    case "exactlyOnce": {
      const why = isYes(one) ? "forgotten" : one.snapshotIndex < one.copies[0] ? "bothInLog" : "inTable";
      return { given: cases.exactlyOnce.given(one), question, reason: cases.exactlyOnce[why](one) };
    }
    case "snapshot":
      return {
        given: cases.snapshot.given(one),
        question,
        reason: cases.snapshot[isYes(one) ? "gone" : "kept"](one),
      };
    case "preVote":
      return {
        given: cases.preVote.given(one),
        question,
        reason: cases.preVote[one.hasPreVote ? "stays" : "stepsDown"](one),
      };
  }
}
