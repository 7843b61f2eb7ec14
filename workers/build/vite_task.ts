// Starts one of Vite's tasks (vite_commands.ts), unless it cannot work in the clone's folder.

import process from "node:process";
import { fileErrorSentence } from "../command/flags/file_error.js";
import { pathOf } from "../command/project.js";
import { folderProblem } from "./awkward_folder.ts";

const problem = folderProblem(pathOf(""), Deno.args[0] ?? "");
if (problem !== null) fail(problem);
try {
  // Not a static import, which in some of those folders would fail before the check.
  await import("./vite_commands.ts");
} catch (error) {
  const sentence = fileErrorSentence(error);
  if (sentence === null) throw error;
  fail(sentence);
}

function fail(sentence: string): never {
  console.error(`flotilla: ${sentence}`);
  process.exit(1);
}
