// The run that explains an answer of the exam, on the stage of the playground.

import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { caseRun } from "#core/teaching/lessons/exam/case_runs.ts";
import type { ScriptedCase } from "#core/teaching/lessons/exam/cases.ts";
import { clusterOf } from "#core/teaching/lessons/exam/closing_exam.ts";
import { pictureText } from "#core/teaching/possible/picture.ts";
import { runQuery } from "#workers/share/run_link.ts";
import type { Scope } from "#web/app/router.svelte.ts";
import type { Session } from "#web/watch/state/session.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { LogsItem } from "./exam_words.ts";

/** @param exam its address, for the way back. */
export async function showExplanation(
  session: Session,
  scope: Scope,
  item: LogsItem,
  exam: string,
): Promise<void> {
  const { picture } = item;
  if (item.kind === "picture") {
    const query = new URLSearchParams({ logs: pictureText(picture), exam: seedIn(exam) });
    // The logs' own page names the rule, and plays the nearest picture that is possible.
    return scope.go(hashOf(item.verdict.kind === "impossible" ? "possible" : "run", query));
  }
  const run = clusterOf(picture, item.acts);
  scope.go(hashOf("run", await runQuery(fileOf(run))), () => {
    const { questions, page, stageLock } = session;
    page.act(
      stageLock.handle.wait(questions.ask(item.question)).then(() => {
        questions.linkToExam(exam);
        return questions.show();
      }),
    );
  });
}

/** Opens a simulation of the case, with a link back to the exam. */
export async function showCase(scope: Scope, one: ScriptedCase, exam: string): Promise<void> {
  const run = caseRun(one);
  const query = await runQuery({ ...fileOf(run), actions: run.actions });
  query.set("exam", seedIn(exam));
  scope.go(hashOf("run", query));
}

function seedIn(exam: string): string {
  return new URLSearchParams(exam.split("?")[1]).get("seed") ?? "";
}
