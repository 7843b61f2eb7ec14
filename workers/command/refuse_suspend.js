// @ts-check
// Refuses Ctrl-Z in a task that may not signal other processes, such as `deno task member`. To suspend the job, it
// would have to stop the task runner too (task_suspend.js).

/** The task runner forwards its own copy of the signal. */
const ECHO_MS_MAX = 300;

if (Deno.build.os !== "windows") {
  let toldAtMs = -Infinity;
  Deno.addSignalListener("SIGTSTP", () => {
    if (performance.now() - toldAtMs < ECHO_MS_MAX) return;
    toldAtMs = performance.now();
    console.error(
      "\nCtrl-Z cannot suspend this task, so it goes on. Ctrl-C stops it. To freeze it, run " +
        `this in another terminal, and later the same with -CONT:\n  kill -STOP ${Deno.pid}`,
    );
  });
}
