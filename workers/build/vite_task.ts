// Starts one of Vite's tasks (vite_commands.ts), unless it cannot work in the clone's folder.

import { pathOf } from "../command/project.js";
import { folderProblem } from "./awkward_folder.ts";

const problem = folderProblem(pathOf(""), Deno.args[0] ?? "");
if (problem !== null) {
  console.error(`flotilla: ${problem}`);
  Deno.exit(1);
}
// Not a static import, which in some of those folders would fail before the check.
await import("./vite_commands.ts");
