// Finds and reads a Procfile and its .env, and makes a local cluster of its processes.

import { delimiter, dirname, join, resolve } from "node:path";
import { parseEnv } from "node:util";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import { pathOf } from "#workers/command/project.js";
import { exists } from "#workers/deno/disk/files.ts";
import { readTextFile, type TextFile } from "#workers/deno/process/text_file.ts";
import { ClusterRunner, type RunnerOptions } from "../processes/cluster_runner.ts";
import { ClusterError, LocalCluster } from "../managed/local_cluster.ts";
import { membersOfProcfile } from "../processes/members.ts";
import { checkCommands, parseProcfile, type Procfile, shellCommandOf } from "./procfile.ts";

/** @throws ClusterError */
export function processNamesIn(file: string): string[] {
  return valid(readProcfile(file)).entries.map(({ name }) => name);
}

/** @throws ClusterError */
export function procfileCluster(
  file: string,
  output: Pick<RunnerOptions, "write" | "isColoured">,
): LocalCluster {
  const { entries } = valid(readProcfile(file));
  const runner = new ClusterRunner({
    entries: entries.map(({ name, command }) => ({ name, command: shellCommandOf(command) })),
    cwd: Deno.cwd(),
    env: {
      ...Object.fromEntries(valid(readDotEnv(file))),
      PATH: `${pathOf("bin")}${delimiter}${Deno.env.get("PATH") ?? ""}`,
      DENO: Deno.execPath(),
    },
    ...output,
  });
  return new LocalCluster({ runner, members: membersOfProcfile(entries) });
}

function valid<T extends object>(result: T | Refusal): T {
  if ("remedy" in result) throw new ClusterError(`${result.message}; ${result.remedy}`);
  return result;
}

function readProcfile(path: string): Procfile | Refusal {
  let file: TextFile | Refusal;
  try {
    file = readTextFile(path);
  } catch (cause) {
    return refusal(
      `cannot read ${path}: ${errorText(cause)}`,
      "name the Procfile with -f",
    );
  }
  if (file.kind === "refused") return file;
  const procfile = parseProcfile(path, file.text);
  if (procfile.kind === "refused") return procfile;
  return checkCommands(path, procfile) ?? procfile;
}

/**
 * Reads the .env file next to a Procfile, like goreman and foreman. Existing environment variables take
 * precedence.
 */
function readDotEnv(procfile: string): ReadonlyMap<string, string> | Refusal {
  const path = join(dirname(procfile), ".env");
  if (!exists(path)) return new Map();
  try {
    const file = readTextFile(path);
    if (file.kind === "refused") return file;
    const variables = Object.entries(parseEnv(file.text)).map(([name, value]) =>
      [name, value ?? ""] as const
    );
    return new Map(variables.filter(([name]) => Deno.env.get(name) === undefined));
  } catch (cause) {
    return refusal(
      `cannot read ${path}: ${(cause as Error).message}`,
      "make it a file that this user can read",
    );
  }
}

/**
 * The named file, or the Procfile of the user's folder; where there is none, the tutorials' three members.
 */
export function procfileOf(named: string | null): string {
  const file = resolve(named ?? "Procfile");
  return named === null && !exists(file) ? pathOf("Procfile") : file;
}
