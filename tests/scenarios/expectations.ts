// Compares what a scenario printed with what its file expects.

import { diffLines } from "#tests/support/diff_lines.ts";
import { rewriteScenario } from "#core/teaching/lessons/parse.ts";
import { type PlayedStep, playScenario } from "#core/teaching/lessons/play.ts";

/** The same file with the actual text of each step as its expectation. */
export function replayedText(text: string, file = "scenario"): string {
  return rewriteScenario(text, playScenario(text, file).map(({ actual }) => actual));
}

/**
 * The differences in readable form: place, command, expected lines and actual lines; empty when there are
 * none.
 */
export function differenceText(steps: readonly PlayedStep[], file: string): string {
  return steps.filter(({ expected, actual }) => expected !== actual).map((step) => {
    const lines = diffLines(step.expected.split("\n"), step.actual.split("\n"));
    return [`${file}:${step.line}: ${step.command}`, ...lines].join("\n");
  }).join("\n\n");
}
