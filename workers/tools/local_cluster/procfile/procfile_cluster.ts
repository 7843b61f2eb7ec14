// Finds and reads a Procfile and its .env, and makes a local cluster of its processes.

import { delimiter, dirname, join, resolve } from "node:path";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import { pathOf } from "#workers/command/project.js";
import { exists } from "#workers/deno/disk/files.ts";
import { readTextFile, type TextFile } from "#workers/deno/process/text_file.ts";
import { ClusterRunner, type RunnerOptions } from "../processes/cluster_runner.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { parseDotEnv } from "./dot_env.ts";
import { etcdOfLine } from "./etcd_settings.ts";
import { checkCommands, parseProcfile, type Procfile, shellCommandOf } from "./procfile.ts";
import { ProcfileOperator } from "./procfile_operator.ts";

/** The named file, or the Procfile of the user's folder; where there is none, the tutorials' three members. */
export function procfileOf(named: string | null): string {
  const file = resolve(named ?? "Procfile");
  return named === null && !exists(file) ? pathOf("Procfile") : file;
}

/** @throws ClusterError */
export function readProcfile(path: string): Procfile {
  const procfile = valid(parseProcfile(path, textOf(path, "name the Procfile with -f")));
  return valid(checkCommands(path, procfile) ?? procfile);
}

/** @throws ClusterError */
export async function procfileCluster(
  file: string,
  output: Pick<RunnerOptions, "write" | "isColoured">,
): Promise<ProcfileOperator> {
  const { entries } = readProcfile(file), cwd = Deno.cwd();
  const runner = new ClusterRunner({
    entries: entries.map(({ name, command }) => ({ name, command: shellCommandOf(command) })),
    cwd,
    env: {
      ...readDotEnv(join(dirname(file), ".env")),
      PATH: `${pathOf("bin")}${delimiter}${Deno.env.get("PATH") ?? ""}`,
      DENO: Deno.execPath(),
    },
    ...output,
  });
  const found = await Promise.all(entries.map(async ({ name: process, command }) => {
    const settings = await etcdOfLine(command, { env: runner.envOf(process), cwd });
    return settings === null ? [] : [{ ...settings, process }];
  }));
  return new ProcfileOperator(runner, found.flat());
}

/** The variables of the shell take precedence, as under goreman and foreman. */
function readDotEnv(path: string): Record<string, string> {
  const inherited = Deno.env.toObject();
  const text = exists(path) ? textOf(path, "make it a file that this user can read") : "";
  return Object.fromEntries(parseDotEnv(text, inherited).entries().filter(([name]) => !(name in inherited)));
}

function textOf(path: string, remedy: string): string {
  let file: TextFile | Refusal;
  try {
    file = readTextFile(path);
  } catch (cause) {
    file = refusal(`cannot read ${path}: ${errorText(cause)}`, remedy);
  }
  return valid(file).text;
}

function valid<T extends object>(result: T | Refusal): T {
  if ("remedy" in result) throw new ClusterError(`${result.message}; ${result.remedy}`);
  return result;
}
