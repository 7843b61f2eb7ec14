// Runs the example of a page test in CONTRIBUTING.md, as printed.

import { pageTest } from "../support/in_process.ts";

const IMPORT = 'import { pageTest } from "../support/in_process.ts";';

const guide = Deno.readTextFileSync(new URL("../../CONTRIBUTING.md", import.meta.url));
const [example] = guide.split(IMPORT)[1]!.split("```");
// Not a module of its own, so that the example's transcript is this file's.
new Function("pageTest", example!)(pageTest);
