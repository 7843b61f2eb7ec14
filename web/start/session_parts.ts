// What every page with a cluster needs. It is one download.

import { loadRunLink } from "../pages/run/load.ts";
import { afterIntro } from "../watch/layout/after_intro.svelte.ts";
import { installConsole } from "../watch/layout/console/console.ts";
import { pressKey } from "../watch/layout/keyboard/keyboard.ts";
import { createSession } from "../watch/state/session.ts";

export default { afterIntro, createSession, installConsole, loadRunLink, pressKey };
