// @ts-check
// Makes Ctrl-Z suspend a whole `deno task`. Deno's task runner catches SIGTSTP, so the shell would keep waiting
// for it while its children are stopped, and the terminal would be locked. A task's own process imports this.

import { Worker } from "node:worker_threads";

if (Deno.build.os !== "windows") {
  // Ignores the signal until the worker has started.
  Deno.addSignalListener("SIGTSTP", () => {});
  // The main thread cannot listen while it waits for an install or a build.
  new Worker(new URL("./suspend_job.js", import.meta.url)).unref();
}
