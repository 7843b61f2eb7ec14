// Reads the command and the environment of a systemd unit. (systemd.service, "Command lines")

import { logicalLines } from "#core/etcd/services/unit_file.ts";
import { CannotTell } from "../cannot_tell.ts";
import type { Block } from "./blocks.ts";
import { startersOf } from "./commands.ts";
import { systemdVariables } from "./environment_file.ts";
import { type Environment, hasSetting, isEtcdVariable, type Starter } from "./launch.ts";
import type { Budget } from "./budget.ts";
import {
  assignmentIn,
  hole,
  join,
  quotedWords,
  replace,
  slice,
  startOf,
  type Traced,
  trim,
  untraced,
} from "./traced.ts";

/** Null for the unit of another program. */
export function unitStarter({ text: file, span }: Block, budget: Budget): Starter | null {
  const { all, cutAt } = directivesOf(file);
  const own: Environment = new Map(
    all("Environment").flatMap(quotedWords).flatMap((word) => assignmentIn(withSpecifiers(word)) ?? [])
      .map((variable) => [variable.name.text, variable]),
  );
  const line = all("ExecStart").at(-1);
  if (line === undefined || !/etcd/.test(line.text)) {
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

function directivesOf(file: Traced) {
  const lists = new Map<string, Traced[]>();
  let section = "Service", cutAt = -1, end = -1;
  for (const { spans } of logicalLines(file.text)) {
    const line = trim(join(spans.map((span) => slice(file, ...span)), " "));
    const [head, key] = /^(\w+)\s*=\s*/.exec(line.text) ?? [];
    if (line.text.startsWith("[")) section = line.text.slice(1, -1);
    else if (line.text.startsWith("-") && cutAt < 0) cutAt = end;
    else if (key !== undefined && section !== "Service" && /^(?:ExecStart|Environment)/.test(key)) {
      throw new CannotTell("unread", line.text, startOf(line));
    } else if (key !== undefined) {
      const value = slice(line, head!.length), list = value.text === "" ? [] : lists.get(key) ?? [];
      lists.set(key, list);
      if (value.text !== "") list.push(value);
    }
    end = (line.at.at(-1) ?? -2) + 1;
  }
  // Without any backslash, the line breaks are probably those of a window, not of the file.
  if (cutAt >= 0 && !/\\$/m.test(file.text)) throw new CannotTell("syntax", "\\", cutAt - 1);
  return { all: (key: string) => lists.get(key) ?? [], cutAt };
}

/** `%H` and its like depend on the machine. */
function withSpecifiers(word: Traced): Traced {
  return replace(word, /%[%a-zA-Z]/g, (found) => found.text === "%%" ? slice(found, 1) : hole(found));
}

/**
 * `$NAME` as a word of its own becomes the words of its value, and `${NAME}` anywhere its value.
 * @param isComplete the unit's file of variables is in the paste, so any other variable is empty.
 */
function expanded(
  word: Traced,
  env: Environment,
  { budget, isComplete }: { budget: Budget; isComplete: boolean },
): Traced[] {
  const valueOf = (found: Traced) => {
    const value = env.get(found.text.replace(/[${}]/g, ""))?.value ??
      (isComplete ? untraced("") : hole(found));
    budget.spend(value.text.length);
    return value;
  };
  if (/^\$\w+$/.test(word.text)) return quotedWords(valueOf(word));
  return [
    replace(word, /\$\$|\$\{\w+\}/g, (found) => found.text === "$$" ? slice(found, 1) : valueOf(found)),
  ];
}
