// The tasks of deno.json.

import assert from "node:assert/strict";
import denoJson from "../../deno.json" with { type: "json" };

/** These scripts suspend the job or refuse to, or import one that does. */
const HANDLES_CTRL_Z = /workers\/command\/(task|member_task|before_task|task_suspend|refuse_suspend)\.js/;

Deno.test("every task that runs Deno handles Ctrl-Z, which would otherwise lock the terminal", () => {
  const unhandled = Object.entries(denoJson.tasks)
    .filter(([, { command }]) => command.includes("deno ") && !HANDLES_CTRL_Z.test(command))
    .map(([name]) => name);

  assert.deepEqual(unhandled, []);
});
