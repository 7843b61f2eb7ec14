// @ts-check
// Runs before the member of `deno task member`, and refuses Ctrl-Z. To suspend the job, it would have to stop the
// task runner too (task_suspend.js), and a member has no permission to signal another process.

/** The task runner forwards its own copy of the signal. */
const ECHO_MS_MAX = 300;

if (Deno.build.os !== "windows") {
  let toldAtMs = -Infinity;
  Deno.addSignalListener("SIGTSTP", () => {
    if (performance.now() - toldAtMs < ECHO_MS_MAX) return;
    toldAtMs = performance.now();
    console.error(
      "\nCtrl-Z cannot suspend deno task member, so the member goes on. Ctrl-C stops it. To freeze it, run " +
        `this in another terminal, and later the same with -CONT:\n  kill -STOP ${Deno.pid}`,
    );
  });
}
