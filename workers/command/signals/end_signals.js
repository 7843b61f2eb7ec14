// @ts-check

import process from "node:process";
import { ignoreHangupWithoutTerminal, IGNORES_HANGUP } from "./hangup.js";
import { isTask, pathOf } from "../project.js";

/** @type {readonly NodeJS.Signals[]} */
const SIGNALS = IGNORES_HANGUP ? ["SIGINT", "SIGTERM"] : ["SIGINT", "SIGTERM", "SIGHUP"];
const PARENT = process.ppid;
const PARENT_CHECK_MS = 500;
/** Not `test`: the tests inherit npm's variables, and some start members that must outlive their shell. */
const OWN_SCRIPTS = ["start", "dev", "build", "preview", "check", "lint"];

/**
 * Calls `end` with each signal that asks this process to end.
 *
 * @param {(signal: NodeJS.Signals) => void} end
 * @param {NodeJS.Signals} [orphanSignal] what `hasLostParent` counts as
 * @returns {() => void} stops listening
 */
export function onEndSignal(end, orphanSignal = "SIGTERM") {
  ignoreHangupWithoutTerminal();
  for (const signal of SIGNALS) process.on(signal, end);
  const timer = setInterval(() => {
    if (!hasLostParent()) return;
    clearInterval(timer);
    end(orphanSignal);
  }, PARENT_CHECK_MS).unref();
  return () => {
    clearInterval(timer);
    for (const signal of SIGNALS) process.off(signal, end);
  };
}

/** npm's shell does not forward signals, and `deno task` cannot forward SIGKILL, so their end has to be noticed. */
export function hasLostParent() {
  return (isTask || isUnderNpm()) && process.ppid !== PARENT;
}

/** `npm run` in another project does not count, because its script may leave a member in the background. */
export function isUnderNpm() {
  const { npm_command: command, npm_lifecycle_event: script = "", npm_package_json: manifest } = process.env;
  if (command === "exec" || command === "start") return true;
  return manifest === pathOf("package.json") && OWN_SCRIPTS.includes(script);
}
