import assert from "node:assert/strict";
import { evidenceForSection, evidenceForStep, lessonName } from "#core/teaching/lessons/evidence/mod.ts";
import { CLAIMS, GUIDE_STEPS } from "#core/teaching/lessons/evidence/replayed.ts";
import { parseScenario } from "#core/teaching/lessons/mod.ts";
import { essayQuestions, readCourse } from "#lessons/course.ts";
import { stepScenarios } from "#workers/tools/run/lesson_steps.ts";
import { loadScenario } from "#workers/tools/run/scenario_source.ts";
import { mirror } from "./mirror_members.ts";
import { played } from "./played.ts";

const SCENARIOS = stepScenarios();
const { lessons } = readCourse();
const anchors = essayQuestions().en.slice(1).map(({ id }) => id);

Deno.test("every lesson and every section of the guide has a source", () => {
  assert.deepEqual(
    lessons.map(({ slug }) => slug).filter((slug) => evidenceForStep(slug, "").sources.length === 0),
    [],
  );
  assert.deepEqual(anchors.filter((anchor) => evidenceForSection(anchor).sources.length === 0), []);
});

Deno.test("exactly the replayed steps carry the label", () => {
  const evidence = [
    ...lessons.flatMap(({ slug, steps }) => steps.map(({ id }) => evidenceForStep(slug, id))),
    ...anchors.map(evidenceForSection),
  ];
  const labelled = evidence.flatMap(({ command }) => /lesson:(\S+)/.exec(command ?? "")?.[1] ?? []);

  assert.deepEqual(new Set(labelled), new Set(Object.keys(CLAIMS)));
  assert.deepEqual(
    Object.keys(GUIDE_STEPS).filter((anchor) => evidenceForSection(anchor).command === null),
    [],
  );
});

Deno.test("the command plays the same lines as the lesson", () => {
  const commandsOf = (text: string) => parseScenario(text).map(({ command }) => command.text).join("\n");
  for (const { slug, steps } of lessons) {
    for (const { id, setUp, solution } of steps) {
      const name = `${lessonName(slug)}/${id}`;
      assert(commandsOf(SCENARIOS.get(name)!).endsWith(commandsOf(`${setUp}\n\n${solution}`)), name);
    }
  }
});

for (const [step, { observations }] of Object.entries(CLAIMS)) {
  Deno.test(`${step} passes with its observations, and fails with the opposite of each`, async () => {
    const scenario = loadScenario(`lesson:${step}`)!;
    const { code, output } = await played(scenario, mirror());
    assert.equal(code, 0, output);
    assert(observations.length > 0);

    for (const [line, seen, opposite] of observations) {
      const contrary = await played(
        scenario,
        mirror((outcome, at) => at === line ? outcome.replace(seen, opposite) : outcome),
      );

      assert.equal(contrary.code, 1, contrary.output);
    }
  });
}
