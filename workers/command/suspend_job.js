// @ts-check
// The worker of task_suspend.js. At Ctrl-Z, it stops this process and the task runners above it.

import { spawnSync } from "node:child_process";
import { basename } from "node:path";
import { parentPort } from "node:worker_threads";

/** The task runner forwards its own copy of the signal, which may arrive only after `fg`. */
const ECHO_MS_MAX = 300;

/** @typedef {{ pid: number, ppid: number, group: number, terminal: string, program: string }} Process */

/** @returns {Map<number, Process>} empty without `ps` */
function listProcesses() {
  const columns = ["pid=", "ppid=", "pgid=", "tty=", "comm="].flatMap((column) => ["-o", column]);
  const { stdout } = spawnSync("ps", ["-A", ...columns], { encoding: "utf8" });
  const rows = (stdout ?? "").matchAll(/^ *(\d+) +(\d+) +(\d+) +(\S+) +(.*)$/gm);
  return new Map([...rows].map(([, pid, ppid, group, terminal = "", path = ""]) => [
    Number(pid),
    { pid: Number(pid), ppid: Number(ppid), group: Number(group), terminal, program: basename(path) },
  ]));
}

function suspend() {
  const processes = listProcesses();
  const self = processes.get(Deno.pid);
  if (self === undefined) {
    console.error(
      `\nCtrl-Z needs the program ps under deno task. To go on, run this in another terminal: kill -CONT -- -${Deno.ppid}`,
    );
    return;
  }
  const ancestors = [];
  let outer = processes.get(self.ppid);
  for (; outer?.group === self.group; outer = processes.get(outer.ppid)) ancestors.push(outer);
  // No shell could resume this job, so the system has not stopped any of it.
  if (outer?.terminal !== self.terminal) return;
  const runners = ancestors.filter(({ program }) => program === "deno");
  const pids = [self, ...runners].map(({ pid }) => pid);
  // The shell can resume the job as soon as the outermost runner stops, so that one must be the last. Only another
  // process can go on after it has stopped this one.
  spawnSync("/bin/sh", ["-c", `kill -STOP ${pids.join(" ")}`]);
}

let resumedAtMs = -Infinity;
Deno.addSignalListener("SIGTSTP", () => {
  if (performance.now() - resumedAtMs < ECHO_MS_MAX) return;
  suspend();
  resumedAtMs = performance.now();
});
// A signal listener alone does not keep a worker alive.
parentPort?.on("message", () => {});
