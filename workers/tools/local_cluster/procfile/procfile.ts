// A Procfile: one line for each process, "name: command". The shell runs the commands, as in every other
// Procfile runner, so that quotes, FOO=bar in front, comments and $VARIABLES work as usual. The shell also
// checks the syntax of each line, so that `check` finds an open quote before any process starts.

import { type Refusal, refusal } from "#core/base/refusal.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { procfileProcess } from "#core/etcd/services/procfile_line.ts";
import { taskArguments } from "../../local_members/member_command.ts";

export interface ProcfileEntry {
  readonly name: string;
  /** The text for the shell. */
  readonly command: string;
  /** Counted from 1. */
  readonly line: number;
}

export interface Procfile {
  readonly kind: "procfile";
  /** In the file's order. */
  readonly entries: readonly ProcfileEntry[];
}

/** @param path for error messages. */
export function parseProcfile(path: string, text: string): Procfile | Refusal {
  const entries: ProcfileEntry[] = [];
  for (const [at, raw] of text.split(/\r?\n/).entries()) {
    const line = at + 1, content = raw.trim();
    if (content === "" || content.startsWith("#")) continue;
    const process = procfileProcess(content);
    if (process === null) {
      return refusal(
        `${path}:${line}: ${JSON.stringify(content.slice(0, 60))} is not "name: command"`,
        'correct the line, or begin it with "#"',
      );
    }
    const { name, command } = process;
    const first = entries.find((entry) => entry.name === name);
    if (first !== undefined) {
      return refusal(`${path}:${line}: ${name} is on line ${first.line} already`, "give it another name");
    }
    if (command === "") {
      return refusal(`${path}:${line}: ${name} has no command`, "write one after the colon");
    }
    entries.push({ name, command: replaceBinEtcd(command), line });
  }
  if (entries.length === 0) return refusal(`${path} names no process`, 'write lines such as "etcd1: etcd …"');
  return { kind: "procfile", entries };
}

/** The program and the arguments that run a line. Without sh, as on Windows, Deno's own shell runs it. */
export function shellCommandOf(line: string, shell = "sh"): readonly string[] {
  if (checkSyntax(shell, ":") !== null) return [shell, "-c", line];
  // bin/etcd is a script for sh.
  const member = [Deno.execPath(), ...taskArguments()].map(shellWord).join(" ");
  const script = line.replace(/^((?:\w+=\S*\s+)*)etcd(?=\s|$)/, (_, variables) => variables + member);
  return [
    Deno.execPath(),
    "task",
    "--quiet",
    "--node-modules-dir=manual",
    "--cwd",
    Deno.cwd(),
    "--eval",
    script,
  ];
}

/** Null when the syntax of every command is valid, or when there is no sh to check it. */
export function checkCommands(path: string, { entries }: Procfile, shell = "sh"): Refusal | null {
  for (const { name, command, line } of entries) {
    const syntaxError = checkSyntax(shell, command);
    if (syntaxError === "" || syntaxError === null) continue;
    const why = syntaxError.split("\n")[0]!.replace(/^.*?: (?:\d+: )?/, "");
    return refusal(
      `${path}:${line}: the shell cannot parse ${name}: ${why}`,
      "correct the quotes in the line",
    );
  }
  return null;
}

/** The shell's syntax error for the command: "" if it is valid, null if the shell is not installed. */
function checkSyntax(shell: string, command: string): string | null {
  try {
    const { success, stderr } = new Deno.Command(shell, { args: ["-n", "-c", command], stdin: "null" })
      .outputSync();
    return success ? "" : new TextDecoder().decode(stderr).trim() || "it is invalid";
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return null;
    throw error;
  }
}

/**
 * etcd's own Procfile starts bin/etcd, relative to its sources. Here that is `etcd` from the PATH, which runs
 * a member.
 */
function replaceBinEtcd(command: string): string {
  return command.replace(/^((?:\w+=\S*\s+)*)(?:\.\/)?bin\/etcd(?=\s|$)/, "$1etcd");
}
