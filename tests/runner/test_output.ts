// Reads what `deno test` prints.

export interface Counts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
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

/** Those of a process's `files` that had a failure. Where the output does not tell, all of them. */
export function failedFiles(files: readonly string[], output: string): readonly string[] {
  const list = output.slice(output.lastIndexOf("\n FAILURES \n") + 1);
  const isWhole = [...output.matchAll(CLOSING)].length > 0 && !list.includes("(uncaught error)");
  // For example: a follower votes once => ./tests/paper/vote_test.ts:12:6
  const owners = [...list.matchAll(/^(?<name>.+) => \.\/(?<place>\S+?):\d+:\d+$/gm)].map(({ groups }) => {
    const { name, place } = groups!;
    if (files.includes(place!)) return [place!];
    // A test that a helper registers is reported under the helper's file. Its name may be built at run time.
    return files.filter((file) => Deno.readTextFileSync(file).includes(JSON.stringify(name)));
  });
  const isKnown = isWhole && owners.length > 0 && owners.every((found) => found.length > 0);
  return isKnown ? files.filter((file) => owners.flat().includes(file)) : files;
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
