// @ts-check
// `before_task.js [page]` runs before the tasks that do not go through the launcher. It checks Deno's version,
// and installs the packages: all, or only the page's.

import "./require_deno.js";
import { requirePackages } from "./packages.js";

requirePackages(Deno.args[0] === "page" ? "page" : "tests");
