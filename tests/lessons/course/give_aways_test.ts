// No rule of thumb that ignores the question may find the right option.

import assert from "node:assert/strict";
import { LANGUAGES } from "#core/base/language.ts";
import { plainText, shuffledOptions } from "#core/teaching/lessons/mod.ts";
import { readCourse } from "#lessons/course.ts";

const steps = readCourse().lessons.flatMap(({ steps }) => steps);

const STRATEGIES: Record<string, (option: string, at: number) => number> = {
  longest: (option) => option.length,
  shortest: (option) => -option.length,
  first: (_, at) => -at,
  second: (_, at) => Number(at === 1),
  last: (_, at) => at,
};

for (const language of LANGUAGES) {
  const questions = steps.flatMap(({ predictions, texts }, seed) =>
    predictions.filter(({ kind }) => kind === "choice").map((prediction) => {
      const textOf = (key: string | number) =>
        plainText(texts[language].predictions[prediction.id]!.options[key]!);
      return { options: shuffledOptions(prediction, seed).map(textOf), right: textOf(prediction.right[0]!) };
    })
  );

  Deno.test(`no option stands out as the only yes or no, reason or quotation: ${language}`, () => {
    for (const mark of [/^(Yes|No|不?(能|是|在|允许)|没有)$/, /because|since|因为/, /["“]/]) {
      assert.deepEqual(
        questions.filter(({ options }) => options.filter((one) => mark.test(one)).length === 1),
        [],
      );
    }
  });

  Deno.test(`no option refers to the others, which may be shuffled after it: ${language}`, () => {
    const options = questions.flatMap(({ options }) => options);

    assert.deepEqual(options.filter((one) => /of (these|the above)|以上|都不能确定/.test(one)), []);
  });

  Deno.test(`choosing by length or position is right less than half the time: ${language}`, () => {
    for (const [name, score] of Object.entries(STRATEGIES)) {
      const rightCount = questions.reduce((sum, { options, right }) => {
        const best = options.filter((one, at) => score(one, at) === Math.max(...options.map(score)));
        return sum + Number(best.includes(right)) / best.length;
      }, 0);
      assert(rightCount < questions.length / 2, `${name}: ${rightCount} of ${questions.length}`);
    }
  });
}
