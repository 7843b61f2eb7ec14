// The difference between two texts, for a test's message.

import { diffArrays } from "diff";

/** Common lines with two blanks before them, missing ones with `-`, new ones with `+`. */
export function diffLines(expected: readonly string[], actual: readonly string[]): readonly string[] {
  return diffArrays([...expected], [...actual]).flatMap(({ added, removed, value }) =>
    value.map((line) => `${added ? "+" : removed ? "-" : " "} ${line}`)
  );
}
