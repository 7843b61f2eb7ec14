// The lesson "your-cluster", played on designs that solve briefs.

import assert from "node:assert/strict";
import { withDesign } from "#core/teaching/lessons/course/own_design.ts";
import { OWN_CLUSTER, playLesson, RecordedRun } from "#core/teaching/lessons/mod.ts";
import { describeDesign } from "#core/teaching/sizing/briefs/brief.ts";
import { drawBrief, FIXED_BRIEFS, PUZZLE_SEEDS } from "#core/teaching/sizing/briefs/draw.ts";
import { cheapestDesigns, survives } from "#core/teaching/sizing/briefs/judge.ts";
import { readCourse } from "#lessons/course.ts";

const [lesson] = readCourse([OWN_CLUSTER]).lessons;

Deno.test("every design that survives a site elects a leader, writes and catches up", () => {
  const drawn = Array.from({ length: 30 }, (_, at) => [at + 1, PUZZLE_SEEDS.min + at]).flat().map(drawBrief);
  const placements = [...FIXED_BRIEFS, ...drawn].flatMap((brief) =>
    cheapestDesigns(brief).filter((design) => survives(design, "site")).slice(-1)
      .map((design) => describeDesign(brief, design).placement)
  );
  assert.ok(placements.some(({ sites }) => sites[0]!.name !== "A"));

  for (const placement of placements) {
    const [{ setUp, solution, unmet }] = playLesson(withDesign(lesson!, placement), RecordedRun.carry);

    const output = [...setUp, ...solution].map(({ actual }) => actual).join("\n");
    assert.deepEqual(unmet, [], output);
    assert.match(output, /converged, n1 leads[^]*revision 2[^]* leads term[^]*revision 3[^]*: converged/);
  }
});

Deno.test("the texts and the commands name the design, its first site, and a member that survives", () => {
  const { placement } = describeDesign({ ...FIXED_BRIEFS[0]!, machines: [1, 1, 2, 2] }, [0, 1, 2, 2]);

  const { texts } = withDesign(lesson!, placement).steps[0]!;

  for (const text of [texts.en, texts.zh].map((one) => JSON.stringify(one))) {
    assert.match(text, /1\+2\+2.*--sites B=1,C=2,D=2.*fail B.*:22379 put.*recover B/);
    assert.doesNotMatch(text, /(site|站点) A|2\+2\+1/);
  }
});
