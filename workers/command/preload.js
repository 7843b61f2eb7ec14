// @ts-check
// Runs before each subcommand that the launcher starts.

const PARENT_CHECK_MS = 250;

// For core/base/command_name.ts. It is percent-encoded, because a task's shell would split it at spaces.
const typed = Deno.env.get("FLOTILLA_COMMAND");
Object.assign(globalThis, { FLOTILLA_COMMAND: typed && decodeURIComponent(typed) });

// The launcher cannot forward SIGKILL, so the subcommand stops itself once it is orphaned.
// On Windows, an orphan keeps its parent's ID, and reading that ID lists every process.
if (Deno.build.os !== "windows") {
  const launcher = Deno.ppid;
  const timer = setInterval(() => {
    if (Deno.ppid === launcher) return;
    clearInterval(timer);
    Deno.kill(Deno.pid, "SIGTERM");
  }, PARENT_CHECK_MS);
  Deno.unrefTimer(timer);
}
