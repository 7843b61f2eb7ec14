// The command that `deno task member` runs, for tools that start members without a shell.

import denoJson from "../../../deno.json" with { type: "json" };
import { pathOf } from "../../command/project.js";

/** A test run bundles the members once, as the package does: they start in half the processor time. */
const BUNDLED = Deno.env.get("FLOTILLA_MEMBERS") || null;
/** The task's variable and flags, and the command that prints what they start; the package names the file itself. */
const [, VARIABLE, VALUE, FLAGS, PRINTS_ENTRY, ENTRY] =
  /^(\w+)=(\S+) deno run (.*?) (?:\$\(deno (.*)\)|(\S+))$/.exec(denoJson.tasks.member)!;
/** The environment of the task. */
export const TASK_ENV: Readonly<Record<string, string>> = { [VARIABLE!]: VALUE! };
let printed: readonly string[] | undefined;

/**
 * The arguments of `deno` in the task, up to and including the entry file. They work from any folder.
 * @param bundle the folder of the bundled members; "" for the sources; null for what the task starts.
 */
export function taskArguments(bundle = BUNDLED): string[] {
  const flags = ["run", ...FLAGS!.split(" ")];
  if (bundle) return [...flags, "--no-config", `${bundle}/members/member.js`];
  if (PRINTS_ENTRY === undefined) return [...flags, pathOf(ENTRY!)];
  const command = PRINTS_ENTRY.split(" ");
  const words = bundle === "" ? command.slice(-1) : printed ??= outputOf(command).trim().split(" ");
  const config = words.length === 1 ? ["--config", pathOf("deno.json")] : words.slice(0, -1);
  return [...flags, ...config, pathOf(words.at(-1)!)];
}

function outputOf(args: readonly string[]): string {
  const command = new Deno.Command(Deno.execPath(), { args: [...args], cwd: pathOf(""), stderr: "inherit" });
  return new TextDecoder().decode(command.outputSync().stdout);
}
