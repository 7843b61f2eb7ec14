// @ts-check

import process from "node:process";
import { isTask } from "./project.js";

const SIGNALS = /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"]);
const PARENT_CHECK_MS = 500;

/**
 * Calls `end` with each signal that asks this process to end. npm's shell does not forward signals, and
 * `deno task` cannot forward SIGKILL, so under them the end of the parent process counts as SIGTERM.
 *
 * @param {(signal: NodeJS.Signals) => void} end
 * @returns {() => void} stops listening
 */
export function onEndSignal(end) {
  for (const signal of SIGNALS) process.on(signal, end);
  const isUnderNpm = ["exec", "start"].includes(process.env.npm_command ?? "");
  const parent = process.ppid;
  const timer = !isUnderNpm && !isTask ? undefined : setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(timer);
    end("SIGTERM");
  }, PARENT_CHECK_MS).unref();
  return () => {
    clearInterval(timer);
    for (const signal of SIGNALS) process.off(signal, end);
  };
}
