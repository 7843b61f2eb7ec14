// `awk`: runs a program over the lines of its input. It has no getline, no functions of the user's, and no
// output to files.

import { AwkError, AwkJump, type AwkState, readAwk, textOfValue } from "./awk_syntax.ts";
import { unescaped } from "./format.ts";
import {
  fail,
  linesOf,
  type ProgramCall,
  type ProgramRun,
  readInput,
  readOptions,
  write,
} from "./program.ts";

export function* awk(call: ProgramCall): ProgramRun {
  const { value, values, rest } = readOptions(call.args, "F v f");
  const script = value("f") === undefined ? rest[0] ?? "" : yield* readInput(call, "awk", values("f"));
  const text = yield* readInput(call, "awk", rest.slice(value("f") === undefined ? 1 : 0));
  if (script === null || text === null) return 2;
  const given = values("v").map((pair) =>
    [pair.split("=")[0]!, unescaped(pair.slice(pair.indexOf("=") + 1))] as const
  );
  const state: AwkState = {
    variables: new Map(Object.entries({ FS: unescaped(value("F") ?? " "), OFS: " ", ORS: "\n", NR: 0 })),
    arrays: new Map(),
    fields: [""],
    output: "",
    steps: 0,
  };
  for (const [name, one] of given) state.variables.set(name, one);
  try {
    const { begin, rules, end, setLine } = readAwk(script, state);
    const eachLine = () =>
      linesOf(text).forEach((line, at) => {
        state.variables.set("NR", at + 1).set("FNR", at + 1);
        setLine(line);
        catchJump("next", () => rules.forEach((rule) => rule()));
      });
    const first = catchJump("exit", () => [...begin, eachLine].forEach((step) => step()));
    const status = catchJump("exit", () => end.forEach((step) => step())) ?? first;
    yield* write(state.output);
    return Math.abs(Math.trunc(Number(textOfValue(status ?? 0)))) % 256 || 0;
  } catch (error) {
    if (!(error instanceof AwkError || error instanceof AwkJump)) throw error;
    return yield* fail(
      `awk: ${error instanceof AwkJump ? `${error.to} is not allowed here` : error.message}`,
      2,
    );
  }
}

/**
 * Runs `run` and catches a jump of the given kind.
 * @returns the jump's value.
 */
function catchJump(to: AwkJump["to"], run: () => void): AwkJump["value"] {
  try {
    return void run();
  } catch (error) {
    if (error instanceof AwkJump && error.to === to) return error.value;
    throw error;
  }
}
