// The commands that a Procfile's line would run, each with the arguments, variables and folder that it would get. The
// shell itself expands the line, but a printer takes the place of each program, so nothing of the user's runs twice.

import { parsedJson } from "#core/base/json.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { shellCommandOf } from "./procfile.ts";

export interface LineCommand {
  readonly words: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
}

/** What a command substitution is replaced by, because it would run a program. */
export const UNKNOWN = "UNKNOWN_OUTPUT";
const SUBSTITUTION = /'[^']*'|\\.|(?<runs>\$\((?!\()(?:[^()]|\([^()]*\))*\)|`[^`]*`)/g;
const WORD = String.raw`(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|\$\{[^}]*\}|\$\(\(.*?\)\)|[^\s'"\\;&|()<>])+`;
/** Such as `# a comment`, `2>&1`, `>> etcd.log`, `&&` or `--name="a b"`. */
const TOKEN = new RegExp(String.raw`#.*|(?:\d|&)?[<>]+&?\s*${WORD}|(?<end>[;&|()]+)|(?<word>${WORD})`, "g");
const ASSIGNMENT = /^\w+=/;
/** These change only the shell itself. */
const BUILTINS = ["cd", "export", "unset", "set", "."];
const PRINTER =
  `console.log("\\n" + JSON.stringify({ words: Deno.args, env: Deno.env.toObject(), cwd: Deno.cwd() }))`;
const EXPANSION_MS_MAX = 20_000;

export async function commandsOfLine(
  line: string,
  { env, cwd }: Omit<LineCommand, "words">,
): Promise<LineCommand[]> {
  const commands: string[][] = [[]];
  const harmless = line.replace(SUBSTITUTION, (text, runs?: string) => runs === undefined ? text : UNKNOWN);
  for (const { groups } of harmless.matchAll(TOKEN)) {
    if (groups!.end !== undefined) commands.push([]);
    else if (groups!.word !== undefined) commands.at(-1)!.push(groups!.word);
  }
  // A sourced file may hold a member's variables. Another program's is left alone.
  const kept = commands.filter((words) => words.length > 0 && (words[0] !== "." || /etcd/.test(line)));
  const [program, ...args] = shellCommandOf(kept.map(withPrinter).join("; "));
  const signal = AbortSignal.timeout(EXPANSION_MS_MAX);
  const { stdout } = await new Deno.Command(program!, { args, env, clearEnv: true, cwd, signal }).output();
  const printed = new TextDecoder().decode(stdout).split("\n").map((text) => Object(parsedJson(text)));
  return printed.filter(({ words }) => Array.isArray(words));
}

function withPrinter(words: readonly string[]): string {
  const start = words.findIndex((word) => !ASSIGNMENT.test(word));
  if (start < 0 || BUILTINS.includes(words[start]!)) return words.join(" ");
  const printer = [Deno.execPath(), "eval", "--no-config", PRINTER, "--"].map(shellWord);
  return words.toSpliced(start, 0, ...printer).join(" ");
}
