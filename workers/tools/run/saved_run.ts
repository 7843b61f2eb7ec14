// Replays a saved run or a link up to its saved moment, and checks its hash there. A run without such a
// moment is played until an invariant is violated.

import { fileText } from "#core/base/file_text.ts";
import { ask } from "#core/teaching/what_if/ask.ts";
import { type NamedQuestion, resolveQuestion } from "#core/teaching/what_if/named_question.ts";
import { ANSWERS_EN } from "#core/teaching/what_if/sentences_en.ts";
import type { MemberId } from "#core/base/ids.ts";
import { brokenRuleOf } from "#core/cluster/broken_rules.ts";
import { alterationsOf } from "#core/cluster/sentences/altered_raft.ts";
import { ALTERED_RAFT_EN } from "#core/cluster/sentences/altered_raft_en.ts";
import { galleryFile, galleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { REASONS } from "#core/cluster/reasons.ts";
import { isDamage } from "#core/cluster/violation.ts";
import { damageIn } from "#core/cluster/timeline/unverified_state.ts";
import {
  codeIn,
  openRun,
  readRunText,
  RUN_TEXT_MAX,
  type RunFile,
  type RunReading,
  whyReplayFailed,
} from "#core/cluster/timeline/saved_runs/run_file.ts";
import { namedMessage } from "#core/cluster/frame/named_message.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { entryUrl } from "../../bundle/entry_url.ts";
import { EXTRAS } from "../../command/extras.js";
import { readRunQuery } from "../../share/run_link.ts";
import { readLimited, startsLikeJson } from "../../deno/process/read_limited.ts";

const RUN_FILE = { what: "a saved run", bytesMax: RUN_TEXT_MAX, mayStartWith: startsLikeJson };

/**
 * @param what a link or a path.
 * @returns the run, or why it cannot be read.
 */
export async function readRun(what: string): Promise<RunFile | string> {
  const query = /#\/run\?(.*)$/s.exec(what)?.[1];
  const rule = new URLSearchParams(query).get("g");
  if (rule !== null) return galleryRun(rule);
  let reading: RunReading;
  try {
    reading = query === undefined
      ? readRunText(fileText(readLimited(what, RUN_FILE)))
      : await readRunQuery(new URLSearchParams(query));
  } catch (error) {
    return `cannot be read: ${(error as Error).message}`;
  }
  switch (reading.kind) {
    case "notARun":
      return "this is not a Flotilla run";
    case "newer":
      return `this run was made by a newer version of Flotilla (its format is ${reading.version})`;
    case "broken":
      return `this run is broken: ${reading.why.text}`;
    case "run":
      return reading.file;
  }
}

/** The address of a run in the gallery holds only the name of its rule. */
function galleryRun(name: string): RunFile | string {
  const rule = brokenRuleOf(name);
  return rule === null ? `the gallery has no rule called "${name}"` : galleryFile(galleryRecord(rule.key)!);
}

/** How long a run without a saved moment goes on after its last action, in virtual milliseconds. */
const AFTER_ACTIONS_MS = 10_000;
/** Messages can cause ever more messages. */
const EVENTS_MAX = 200_000;
const SLICE_MS = 100;

interface Outcome {
  readonly lines: readonly string[];
  readonly code: number;
}

const failed = (line: string): Outcome => ({ lines: [line], code: 1 });

/** Plays on until an invariant is violated, or until nothing more can be expected. */
function playOut(run: SimRun, { verdict }: RunFile): void {
  const endMs = Math.max(run.nowMs, run.actions.at(-1)?.atMs ?? 0, verdict?.atMs ?? 0) + AFTER_ACTIONS_MS;
  while (run.violation === null && run.nowMs < endMs && run.sim.eventCount < EVENTS_MAX) {
    // While no member runs, nothing happens until the next action, however late that is.
    const actionMs = run.actions[run.actions.length - run.aheadCount]?.atMs ?? endMs;
    run.advanceTo(Math.max(run.nowMs + SLICE_MS, Math.min(run.sim.nextAtMs, actionMs)));
  }
}

/**
 * @param runsCode whether code in the run may run. It may come from anyone.
 * @returns the text to print, and the exit code.
 */
export async function playShared(
  what: string,
  runsCode = false,
  question: NamedQuestion | null = null,
): Promise<Outcome> {
  const file = await readRun(what);
  if (typeof file === "string") return failed(file);
  const code = codeIn(file);
  if (code !== null && !runsCode) {
    return {
      lines: [
        "this run contains student code:",
        code.source,
        "add --code to run it",
      ],
      code: 1,
    };
  }
  if (file.plan.learner !== undefined) {
    const host = EXTRAS.find(({ codeHost }) => codeHost)?.codeHost;
    if (host === undefined) return failed("this copy of Flotilla cannot run students' code");
    const { installCodeHost } = await import(entryUrl(`../../../${host}`, import.meta.url).href);
    await installCodeHost(code !== null);
  }
  try {
    return playFile(file, question);
  } catch (error) {
    // Some mistakes show only on the way, such as an action on a member that never joins.
    return failed(`this run is broken: ${whyReplayFailed(file, error).text}`);
  }
}

function playFile(file: RunFile, question: NamedQuestion | null): Outcome {
  const { plan, actions, at } = file;
  const opening = openRun(file);
  if (opening.kind === "broken") return failed(`this run is broken: ${opening.why.text}`);
  const { run, agrees } = opening;
  // The judge saves a run at the moment before its mistake.
  if (at === null || (plan.learner?.kind === "program" && question === null)) playOut(run, file);
  const damage = damageIn(run.violation);
  // `openRun` has refused a failure before the saved moment, unless the sender saw it too.
  if (damage !== null && at === null) return failed(`this run is broken: ${damage.text}`);
  const rows = run.sim.views().map(({ name, role, term, commit, applied, kvHash }) =>
    `  ${name}  ${role}, term ${term}, committed ${commit}, applied ${applied}, keys ${kvHash}`
  );
  const lines = [
    ...alterationsOf(plan, ALTERED_RAFT_EN).map(({ label, detail }) => `${label} ${detail}`),
    `${plan.size} members, ${plan.profile} timing, ${plan.rules} rules, seed ${
      plan.seed.toString(16)
    }, ${actions.length} actions`,
    ...(file.live
      ? [
        `recorded live until ${file.live.recording.endMs} ms, with ${
          file.live.replay.events.filter(({ member }) => member === null).length
        } earlier actions`,
      ]
      : []),
    ...(file.playheadMs === undefined ? [] : [`the page opens it at ${file.playheadMs} ms`]),
    `event ${run.eventNumber} at ${run.nowMs} ms, hash ${run.hash}`,
    ...rows,
    ...violationLines(run),
    ...(at === null
      ? []
      : [agrees ? "the same as when it was saved" : `the hash differs from the saved one: ${at.hash}`]),
  ];
  if (question !== null) {
    try {
      lines.push("", ...answerLines(run, question));
    } catch (error) {
      if (error instanceof RangeError) return failed(error.message);
      throw error;
    }
  }
  return { lines, code: agrees ? 0 : 1 };
}

function violationLines({ violation, plan, from }: SimRun): readonly string[] {
  if (violation === null) return [];
  if (isDamage(violation)) return [violation.message];
  const line = `broken: ${violation.invariant}: ${namedMessage(violation, plan)}`;
  return from?.isUnverified ? [line, REASONS.unverifiedStart().text] : [line];
}

function answerLines(run: SimRun, named: NamedQuestion): readonly string[] {
  const question = resolveQuestion(run, named);
  const answer = ask(run, question);
  const nameOf = (id: MemberId): string => run.sim.member(id).info.name;
  const { short, reason, step, word } = ANSWERS_EN;
  const why = reason(answer, question, nameOf);
  return [
    ANSWERS_EN.question(question, nameOf),
    `${word(answer, question)} ${short(answer, question, nameOf)}`,
    ...(why === "" ? [] : [why]),
    ...(answer.future?.steps ?? []).map(({ step: one, atMs }, at) =>
      `  ${at + 1}. ${step(one, nameOf)}  (${atMs} ms)`
    ),
  ];
}
