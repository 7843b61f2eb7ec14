// `flotilla restore` as a process.

import { restore } from "./restore.ts";

Deno.exit(await restore(Deno.args));
