// @ts-check
// Lets `deno task ctl` use the start script of ./flotilla (workers/bundle/start_script.ts). The launcher needs Node's
// modules, which take longer to load under Deno than the whole command takes.

import { LONG_CTL_WORDS } from "./ctl_words.js";
import { openExec } from "./signals/exec.js";

/** The first argument of bin/task.js when ctl_task.sh returns to it. */
export const RETURNED = "--returned";

/**
 * Returns only if the launcher is needed.
 *
 * @param {readonly string[]} args
 */
export function execCtl(args) {
  if (args.some((word) => LONG_CTL_WORDS.includes(word))) return;
  // In another folder, the commands that `ctl` prints need a path, which the launcher works out.
  const root = Deno.cwd(), folder = `${root}/workers/command`;
  const isInRoot = import.meta.dirname === folder && (Deno.env.get("INIT_CWD") ?? root) === root;
  if (!isInRoot || /[,'\\]/.test(root) || !exists(".cache/ctl.sh") || !exists("/bin/sh")) return;
  const watcher = `/bin/sh '${folder}/signals/job_control.sh' ${Deno.pid} ''`;
  openExec()?.(watcher, [`${folder}/ctl_task.sh`, root, Deno.execPath(), "ctl", ...args]);
}

/** @param {string} path */
function exists(path) {
  try {
    return Deno.statSync(path).isFile;
  } catch {
    return false;
  }
}
