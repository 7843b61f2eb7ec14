// @ts-check
// Prints the variables ("env") or the arguments with which the task's own shell starts a member. A
// launcher between them would take as much memory as the member. The shell splits this output at spaces, so
// paths are relative to the clone.

import { denoArguments, environmentOf } from "./deno_arguments.js";
import { pathOf } from "./project.js";
import { denoVersionProblem } from "./runtimes.js";
import { typedCommand } from "./typed_command.js";

if (Deno.args[0] === "env") {
  Deno.chdir(Deno.env.get("INIT_CWD") ?? ".");
  const env = {
    ...environmentOf("member"),
    FLOTILLA_COMMAND: encodeURIComponent(typedCommand()),
    DENO_NO_UPDATE_CHECK: "1",
  };
  console.log(Object.entries(env).map(([name, value]) => `${name}=${value}`).join(" "));
} else if (denoVersionProblem(Deno.version.deno, "this") !== null) {
  // The shell ignores this script's exit code, so the next one reports the problem.
  console.log("--no-config workers/command/require_deno.js");
} else {
  const words = denoArguments("member", Deno.execPath()).map((word) => word.replace(pathOf(""), ""));
  console.log(["--preload=./workers/command/preload.js", ...words].join(" "));
}
