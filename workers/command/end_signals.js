// @ts-check

import process from "node:process";
import { ignoreHangupWithoutTerminal, IGNORES_HANGUP } from "./hangup.js";
import { isTask } from "./project.js";

/** @type {readonly NodeJS.Signals[]} */
const SIGNALS = IGNORES_HANGUP ? ["SIGINT", "SIGTERM"] : ["SIGINT", "SIGTERM", "SIGHUP"];
const PARENT_CHECK_MS = 500;

/**
 * Calls `end` with each signal that asks this process to end. npm's shell does not forward signals, and
 * `deno task` cannot forward SIGKILL, so under them the end of the parent process counts as SIGTERM.
 *
 * @param {(signal: NodeJS.Signals) => void} end
 * @returns {() => void} stops listening
 */
export function onEndSignal(end) {
  ignoreHangupWithoutTerminal();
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
