// @ts-check
// `./flotilla` under Deno. Like Node, it has all permissions: it starts any program, serves the site and exports
// it. Each subcommand that it starts gets only its own.

import "../workers/command/install/require_deno.js";

const { run } = await import("../workers/command/main.js");

Deno.exitCode = await run(Deno.args);
