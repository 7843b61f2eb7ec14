// @ts-check
// What every task in deno.json runs. workers/command/commands.js says what each name stands for.

import "../workers/command/install/require_deno.js";
import { execCtl, RETURNED } from "../workers/command/ctl_task.js";

const hasReturned = Deno.args[0] === RETURNED;
const [name = "", ...args] = Deno.args.slice(Number(hasReturned));

// Ctrl-Z is ignored while the launcher loads, because it would stop this process without the task runner.
if (Deno.build.os !== "windows") Deno.addSignalListener("SIGTSTP", () => {});
if (name === "ctl" && !hasReturned) execCtl(args);

// With a literal path, Deno would read all of the launcher's files before it runs this one.
const launcher = "../workers/command/";
/** @type {typeof import("../workers/command/main.js")} */
const { runTask } = await import(launcher + "main.js");
/** @type {typeof import("../workers/command/signals/job_control.js")} */
const { handleJobControl } = await import(launcher + "signals/job_control.js");

handleJobControl(name, args, hasReturned);
// A task starts in the root of the clone, but users name files from the folder where they typed it.
Deno.chdir(Deno.env.get("INIT_CWD") ?? ".");
Deno.exitCode = await runTask(name, args);
