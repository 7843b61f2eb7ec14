// Reads what `deno test` prints.

export interface Counts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

export interface FailedTest {
  readonly name: string;
  /** The file that registered it: a helper's, where tests are registered by one. */
  readonly file: string;
}

/**
 * `deno test` ends with "ok | 12 passed | 0 failed | 3 ignored (2s)". A run that broke off before counts as
 * one failure.
 */
export function countsIn(output: string, success: boolean): Counts {
  const last = [...output.matchAll(CLOSING)].at(-1);
  if (!last) return { passed: 0, failed: 1, skipped: 0 };
  const failed = Number(last[2]);
  return {
    passed: Number(last[1]),
    failed: success ? failed : Math.max(failed, 1),
    skipped: Number(last[3] ?? 0),
  };
}

/** The tests listed as failed. Empty where the run broke off, or where an error belongs to no test. */
export function failedTests(output: string): readonly FailedTest[] {
  const list = output.slice(output.lastIndexOf("\n FAILURES \n") + 1);
  const failed = [...list.matchAll(/^(.+) => \.\/(\S+?):\d+:\d+$/gm)].map(([, name, file]) => ({
    name: name!,
    file: file!,
  }));
  const isWhole = [...output.matchAll(CLOSING)].length > 0 && !list.includes("(uncaught error)");
  return isWhole ? failed : [];
}

/** Each failed test's name with the start of its error: CI systems often show only the end of a long log. */
export function errorsIn(output: string): readonly string[] {
  // An uncaught error cancels the test that is running, and then all later ones.
  const running = /^(\S.*) \.\.\. cancelled/m.exec(output)?.[1];
  const uncaught = running === undefined ? "an uncaught error" : `an uncaught error during "${running}"`;
  return [...output.matchAll(/^(?:(.+) => \S+|\S+ \(uncaught error\))\n(error: (?:.*\S.*\n){1,6})/gm)].map((
    [, name = uncaught, error],
  ) => [name, ...error!.trimEnd().split("\n")].map((line) => `  ${line!.slice(0, 400)}`).join("\n"));
}

const CLOSING = /(\d+) passed(?: \(\d+ steps?\))? \| (\d+) failed(?: \(\d+ steps?\))?(?: \| (\d+) ignored)?/g;
