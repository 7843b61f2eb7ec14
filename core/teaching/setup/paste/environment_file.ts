// A file of variables, as each of its three readers understands it. They differ in quotes and comments.

import { CannotTell } from "../cannot_tell.ts";
import type { Environment, Variable } from "./launch.ts";
import type { Budget } from "./budget.ts";
import { Shell } from "./shell.ts";
import {
  assignmentIn,
  join,
  matches,
  replace,
  slice,
  startOf,
  type Traced,
  trim,
  writtenAs,
} from "./traced.ts";

/** Quoted parts, which may span lines, and then the rest of the line. (systemd's parse_env_file_internal) */
const SYSTEMD_ASSIGNMENT =
  /^[ \t]*(\w+)[ \t]*=[ \t]*((?:(?:"(?:[^"\\]|\\[^])*"|'[^']*')[ \t]*)*)((?:[^\n\\]|\\[^])*)/dgm;

/** systemd expands nothing, and keeps a comment after a value as a part of it. */
export function systemdVariables(file: Traced): Environment {
  const variables = new Map<string, Variable>();
  const unescaped = (text: Traced, escape: RegExp) =>
    replace(text, escape, (pair) => slice(pair, pair.text[1] === "\n" ? 2 : 1));
  for (const { indices } of file.text.matchAll(SYSTEMD_ASSIGNMENT)) {
    const [name, quoted, rest] = indices!.slice(1).map((range) => slice(file, ...range!)) as [
      Traced,
      Traced,
      Traced,
    ];
    if (/^["']/.test(rest.text)) throw new CannotTell("syntax", rest.text[0], startOf(rest));
    const parts = matches(quoted, /"(?:[^"\\]|\\[^])*"|'[^']*'/g).map((part) =>
      part.text[0] === "'" ? slice(part, 1, -1) : unescaped(slice(part, 1, -1), /\\["\\`$\n]/g)
    );
    const value = join([...parts, unescaped(trim(rest), /\\[^]/g)]);
    variables.set(name.text, { name, value: writtenAs(value, trim(join([quoted, rest]))) });
  }
  return variables;
}

/** `docker run --env-file` takes the rest of the line as it is, with its quotes. */
export function dockerVariables(file: Traced): Environment {
  const variables = matches(file, /\S.*/g).flatMap((line) => assignmentIn(line) ?? []);
  return new Map(variables.map((variable) => [variable.name.text, variable]));
}

export function shellVariables(file: Traced, budget: Budget): Environment {
  const shell = new Shell(budget);
  const refuse = (at: number) => {
    throw new CannotTell("syntax", "shell", at);
  };
  if (!shell.run(file, { command: ([word]) => refuse(startOf(word!)), file: () => {} })) {
    refuse(startOf(file));
  }
  return shell.variables;
}
