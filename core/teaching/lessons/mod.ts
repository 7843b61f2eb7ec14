// The public interface of the scenario language and the lessons that are written in it.

export { describeEvent, type EventContext } from "../../cluster/sentences/describe_event.ts";
export { playScenario } from "./play.ts";
export { conditionError, conditionUsages } from "./course/condition_table.ts";
export type { LessonEvent, LessonMoment } from "./course/lesson_events.ts";
export * from "./course/lesson.ts";
export { playLesson } from "./course/lesson_play.ts";
export { readGlossary } from "./course/glossary.ts";
export { plainText } from "./course/lesson_prose.ts";
export { type FileProblem, LESSON_FILES, type LessonFiles, readLesson } from "./course/lesson_reader.ts";
export * from "./course/lesson_run.ts";
export { etcdCommandOf, optionOf, pageToVisit, targetsOf } from "./course/goals.ts";
export { shuffledOptions } from "./course/option_order.ts";
export { readPlan } from "./course/lesson_plan.ts";
export { Journal } from "./journal.ts";
export * from "./parse.ts";
export { PROXY_STREAM } from "./proxy.ts";
export { longName, shortName } from "./member_names.ts";
export { ScenarioError } from "./scenario_error.ts";
export { ScenarioRunner, USAGES } from "./scenario_runner.ts";
export { sentenceOf } from "../../cluster/sentences/sentences.ts";
export { type Wait } from "./script_cluster.ts";
export type { ScriptRun } from "./script_run.ts";
export { RecordedRun, RunReporter } from "./script_runs.ts";
export { flagIn } from "./start_flags.ts";
export * from "./start_view.ts";
export { StartModel, type StartOutcome } from "./start_model.ts";
export { type Outcome, outcomeOf } from "./course/outcome.ts";
