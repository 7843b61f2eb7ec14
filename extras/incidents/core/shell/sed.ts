// `sed` with the commands s, d, p, =, a, i, c and q, each for all lines or for those at an address.

import { posixPattern } from "./patterns.ts";

const ADDRESS = String.raw`(\+?\d+|\$|\/(?:[^/\\]|\\.)*\/)`;
const COMMAND = new RegExp(
  String
    .raw`[\s;]*(?:${ADDRESS}(?:,${ADDRESS})?)?\s*(!?)(?:s([^\w\s\\])((?:(?!\4)[^\\]|\\.)*)\4((?:(?!\4)[^\\]|\\.)*)\4([gipI]*)|([dpq=])|([aic])\s*\\?\n?(.*))[\s;]*`,
  "y",
);

interface Command {
  applies(line: string, number: number, isLast: boolean): boolean;
  readonly verb: string;
  readonly pattern: RegExp | null;
  readonly text: string;
  readonly prints: boolean;
}

/** The changed text; null for a script that cannot be read. */
export function substitute(
  script: string,
  text: string,
  { isExtended = false, isQuiet = false } = {},
): string | null {
  const commands = commandsOf(script, isExtended);
  if (commands === null) return null;
  const lines = text.split("\n"), result: string[] = [];
  if (lines.at(-1) === "") lines.pop();
  for (const [at, first] of lines.entries()) {
    let line: string | null = first, isOver = false;
    const appended: string[] = [];
    for (const { applies, verb, pattern, text, prints } of commands) {
      if (line === null || !applies(line, at + 1, at === lines.length - 1)) continue;
      if (verb === "c") result.push(text);
      if (verb === "d" || verb === "c") line = null;
      else if (verb === "=") result.push(`${at + 1}`);
      else if (verb === "q") isOver = true;
      else if (verb === "a") appended.push(text);
      else if (verb !== "s") result.push(verb === "i" ? text : line);
      else if (line.search(pattern!) >= 0) {
        line = line.replace(pattern!, text);
        if (prints) result.push(line);
      }
    }
    result.push(...line === null || isQuiet ? [] : [line], ...appended);
    if (isOver) break;
  }
  return result.map((line) => `${line}\n`).join("");
}

function commandsOf(script: string, isExtended: boolean): readonly Command[] | null {
  const commands: Command[] = [];
  for (let at = 0; at < script.length; at = COMMAND.lastIndex) {
    COMMAND.lastIndex = at;
    const found = COMMAND.exec(script);
    if (found === null) return null;
    const [, from, to, not, delimiter, before = "", after = "", switches = "", plain, adds, added = ""] =
      found;
    const flags = [..."gi"].filter((flag) => switches.toLowerCase().includes(flag)).join("");
    const pattern = delimiter === undefined
      ? null
      : posixPattern(before.replaceAll(`\\${delimiter}`, `[${delimiter}]`), { isExtended, flags });
    if (delimiter !== undefined && pattern === null) return null;
    const within = rangeOf(from, to, isExtended);
    // In the new text, & and \1 stand for what was found, and $ for itself.
    const replacement = after.replaceAll("$", "$$$$").replace(
      /\\(\d)|\\(.)|&/g,
      (_, group, character) =>
        group !== undefined ? `$${group}` : character === "n" ? "\n" : character ?? "$&",
    );
    commands.push({
      verb: plain ?? adds ?? "s",
      pattern,
      prints: switches.includes("p"),
      applies: (...line) => within(...line) === (not === ""),
      text: adds === undefined
        ? replacement
        : added.replace(/\\(.)/g, (_, sign) => sign === "n" ? "\n" : sign),
    });
  }
  return commands;
}

function rangeOf(from: string | undefined, to: string | undefined, isExtended: boolean): Command["applies"] {
  const at = (address: string): Command["applies"] => (line, number, isLast) =>
    address[0] === "/"
      ? posixPattern(address.slice(1, -1), { isExtended })?.test(line) ?? false
      : address === "$"
      ? isLast
      : number === Number(address);
  if (from === undefined) return () => true;
  if (to === undefined) return at(from);
  let isWithin = false, first = 0;
  return (...line) => {
    const wasWithin = isWithin;
    if (!wasWithin) first = line[1];
    isWithin = wasWithin ? !at(to[0] === "+" ? `${first + Number(to)}` : to)(...line) : at(from)(...line);
    return wasWithin || isWithin;
  };
}
