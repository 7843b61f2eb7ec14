// Runs a subcommand with its real permissions.

import { denoArguments, environmentOf } from "#workers/command/deno_arguments.js";
import { pathOf } from "#workers/command/project.js";

/** The arguments of `deno` that precede a task's name. They work from any folder. */
export const TASK = ["task", "--quiet", "--config", pathOf("deno.json")];

interface Surroundings {
  readonly cwd?: string;
  readonly env?: Record<string, string>;
}

/** As the user of a clone does: through `deno task`. */
export function runTask(args: readonly string[], surroundings: Surroundings = {}) {
  return runDeno([...TASK, ...args], surroundings);
}

/** Without the task runner and the launcher, which take longer than most subcommands. */
export function runCommand([name, ...args]: readonly string[], { cwd, env }: Surroundings = {}) {
  const words = ["run", ...denoArguments(name!, Deno.execPath()), ...args];
  return runDeno(words, { cwd, env: { ...environmentOf(name!), ...env } });
}

async function runDeno(args: string[], { cwd = Deno.cwd(), env }: Surroundings) {
  const options = { args, cwd, env: { NO_COLOR: "1", ...env } };
  const { code, stdout, stderr } = await new Deno.Command(Deno.execPath(), options).output();
  return { code, stdout: new TextDecoder().decode(stdout), stderr: new TextDecoder().decode(stderr) };
}
