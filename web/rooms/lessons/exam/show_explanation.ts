// The run that explains an answer of the exam, on the stage of the playground.

import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { caseRun } from "#core/teaching/lessons/exam/case_runs.ts";
import type { ScriptedCase } from "#core/teaching/lessons/exam/cases.ts";
import { clusterOf } from "#core/teaching/lessons/exam/closing_exam.ts";
import { pictureText } from "#core/teaching/possible/picture.ts";
import { runQuery } from "#workers/share/run_link.ts";
import { playStory } from "../../possible/story.svelte.ts";
import type { Router } from "#web/router.svelte.ts";
import type { Session } from "#web/state/session.svelte.ts";
import type { Lane } from "#web/state/time/time_machine.svelte.ts";
import type { LogsItem } from "./exam_words.ts";

/** The runs of the explanation that was shown last: the next one takes their place. */
let shown: readonly Lane[] = [];

/** @param exam its address, for the way back. */
export async function showExplanation(session: Session, item: LogsItem, exam: string): Promise<void> {
  const { machine } = session.time;
  const [before, others] = [shown, machine.lanes];
  await open(session, item, exam);
  // A branch goes before the run that it begins in.
  for (const lane of before.toReversed()) machine.drop(lane);
  shown = machine.lanes.filter((lane) => !others.includes(lane));
}

/** A case's own cluster, as a link that leads back to the exam. */
export async function showCase(router: Router, one: ScriptedCase, exam: string): Promise<void> {
  const { place } = router;
  const run = caseRun(one);
  const query = await runQuery({ ...fileOf(run), actions: run.actions });
  query.set("exam", seedIn(exam));
  if (router.isAt(place)) router.go("run", query);
}

function seedIn(exam: string): string {
  return new URLSearchParams(exam.split("?")[1]).get("seed") ?? "";
}

async function open(session: Session, item: LogsItem, exam: string): Promise<void> {
  const { router } = session.page;
  const { place } = router;
  if (item.kind === "picture") {
    const { picture, verdict } = item;
    // The room names the rule, and plays the nearest picture that is possible.
    if (verdict.kind === "impossible") {
      router.go("possible", new URLSearchParams({ logs: pictureText(picture), exam: seedIn(exam) }));
      return;
    }
    await playStory(session, picture, verdict.acts, exam);
    if (router.isAt(place)) router.go("playground");
    return;
  }
  session.firstRun.leave();
  session.inspectorOpen = false;
  await session.time.machine.open(clusterOf(item.picture, item.acts));
  if (!router.isAt(place)) return;
  router.go("playground");
  const { questions } = session;
  await questions.ask(item.question);
  questions.exam = exam;
  await questions.show();
}
