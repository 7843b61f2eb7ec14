// Reads the command and the environment of a systemd unit. (systemd.service, "Command lines")

import { logicalLines } from "#core/etcd/services/unit_file.ts";
import { CannotTell } from "../cannot_tell.ts";
import type { Block } from "./blocks.ts";
import { startersOf } from "./commands.ts";
import { systemdVariables } from "./environment_file.ts";
import { type Environment, hasSetting, isEtcdVariable, type Starter } from "./launch.ts";
import type { ExpansionBudget } from "./budget.ts";
import { endOf, join, replace, slice, startOf, type Traced, trim, unresolved, untraced } from "./traced.ts";
import { assignmentIn, quotedWords } from "./words.ts";

/** etcd in the program's path or as a word, but not in another program's flag such as `--etcd-servers=…`. */
const MAY_RUN_ETCD = /^\S*etcd|(?:^|\s)(?!-)\S*etcd/;

/** Null for the unit of another program. */
export function unitStarter({ text: file, span }: Block, budget: ExpansionBudget): Starter | null {
  const { all, cutAt } = directivesOf(file);
  const own: Environment = new Map(
    all("Environment").flatMap(quotedWords).flatMap((word) => assignmentIn(withSpecifiers(word)) ?? [])
      .map((variable) => [variable.name.text, variable]),
  );
  const line = all("ExecStart").at(-1);
  if (line === undefined || !MAY_RUN_ETCD.test(line.text)) {
    const isPart = hasSetting(file.text) || [...own.keys()].some(isEtcdVariable);
    if (isPart) throw new CannotTell("file", "ExecStart", span.from);
    return null;
  }
  const words = quotedWords(slice(line, /^[-+!]*/.exec(line.text)![0].length)).map(withSpecifiers);
  const files = all("EnvironmentFile").map(({ text }) => text);
  return {
    span,
    environmentFiles: files.map((path) => path.replace(/^-/, "")),
    areFilesOptional: files.every((path) => path.startsWith("-")),
    start(content) {
      const env = new Map([...own, ...(content ? systemdVariables(content) : [])]);
      const command = words.flatMap((word) => expanded(word, env, { budget, isComplete: content !== null }));
      const starters = startersOf(command, env, { form: "unit", span, budget, ...(cutAt >= 0 && { cutAt }) });
      const unread = starters.flatMap(({ environmentFiles }) => environmentFiles)[0];
      if (unread !== undefined) throw new CannotTell("file", unread, startOf(line));
      if (starters.length === 0 && !/grpc-proxy|gateway|etcd[cu]tl/.test(line.text)) {
        throw new CannotTell("unread", line.text, startOf(line));
      }
      return starters.flatMap((one) => one.start(null));
    },
  };
}

/** `Key=`, with blanks around the sign. */
const KEY = /^(?<key>\w+)[ \t]*=[ \t]*/;
const DECIDES_START = /^\s*(?:ExecStart|Environment)/;

function directivesOf(file: Traced) {
  const lists = new Map<string, Traced[]>();
  let section = "Service";
  let cutAt = -1;
  let previousEnd = -1;
  for (const { spans } of logicalLines(file.text)) {
    const line = trim(join(spans.map((span) => slice(file, ...span)), " "));
    const match = KEY.exec(line.text);
    // systemd ignores such a line, which the author cannot have meant.
    const isIgnored = DECIDES_START.test(line.text) && (match === null || section !== "Service");
    if (isIgnored) throw new CannotTell("unread", line.text, startOf(line));
    if (line.text.startsWith("[")) section = line.text.slice(1, -1);
    if (line.text.startsWith("-") && cutAt < 0) cutAt = previousEnd;
    if (match !== null) {
      const key = match.groups!.key!;
      const value = slice(line, match[0].length);
      // An empty value resets the list.
      lists.set(key, value.text === "" ? [] : [...lists.get(key) ?? [], value]);
    }
    previousEnd = endOf(line);
  }
  // Without any backslash, the line breaks are probably those of a window, not of the file.
  if (cutAt >= 0 && !/\\$/m.test(file.text)) throw new CannotTell("backslash", "", cutAt - 1);
  return { all: (key: string) => lists.get(key) ?? [], cutAt };
}

/** `%H` and its like depend on the machine. */
function withSpecifiers(word: Traced): Traced {
  return replace(word, /%[%a-zA-Z]/g, (found) => found.text === "%%" ? slice(found, 1) : unresolved(found));
}

/**
 * `$NAME` as a word of its own becomes the words of its value, and `${NAME}` anywhere its value.
 * @param isComplete the unit's file of variables is in the paste, so any other variable is empty.
 */
function expanded(
  word: Traced,
  env: Environment,
  { budget, isComplete }: { budget: ExpansionBudget; isComplete: boolean },
): Traced[] {
  const valueOf = (found: Traced) => {
    const value = env.get(found.text.replace(/[${}]/g, ""))?.value ??
      (isComplete ? untraced("") : unresolved(found));
    budget.spend(value.text.length);
    return value;
  };
  if (/^\$\w+$/.test(word.text)) return quotedWords(valueOf(word));
  return [
    replace(word, /\$\$|\$\{\w+\}/g, (found) => found.text === "$$" ? slice(found, 1) : valueOf(found)),
  ];
}
