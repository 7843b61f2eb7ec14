// Carries out one request of `cluster run` at `cluster start`: goreman's commands for processes, and ours for members.

import { type Reason, verbatim } from "#core/base/reason.ts";
import { whileWaiting } from "#workers/deno/process/notices.ts";
import { sayWaiting } from "../client/waiting.ts";
import type { CallOptions } from "../cluster.ts";
import type { ClusterOperator } from "../managed/cluster_operator.ts";
import { waitForTurn } from "../managed/rolling_restart.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { RUN } from "../text/sentences.ts";
import { withFormerLeader } from "./former_leader.ts";
import { performOnMembers, READING_VERBS, refreshForNames } from "./member_request.ts";
import { COMMAND_USAGES, membersNamed } from "./run_commands.ts";

export const VERBS = [
  "start",
  "stop",
  "restart",
  "list",
  "status",
  "wait",
  "stop-all",
  "restart-all",
  ...Object.keys(COMMAND_USAGES),
];

/**
 * @returns the lines to print.
 * @throws ClusterError
 */
export async function perform(
  operator: ClusterOperator,
  words: readonly string[],
  options: CallOptions,
): Promise<readonly Reason[]> {
  const { runner, template } = operator.cluster;
  const isUnknown = template === null && operator.status.members.length === 0;
  if (words.join() === "status" && template === null) {
    const processes = runner.names.map((name) => verbatim(`${runner.isRunning(name) ? "*" : " "}${name}`));
    return isUnknown
      ? processes
      : [...processes, verbatim(""), ...await performOnMembers(operator, words, options)];
  }
  if (READING_VERBS.includes(words[0]!) || Object.hasOwn(COMMAND_USAGES, words[0]!)) {
    if (isUnknown && words[0] !== "status") throw new ClusterError(RUN.noEtcdInProcfile());
    return await performOnMembers(operator, words, options);
  }
  const [verb = "", ...names] = withFormerLeader(operator, words);
  switch (verb) {
    case "list":
      return runner.names.map(verbatim);
    case "stop-all":
    case "restart-all": {
      await whileWaiting(runner.stopAll(), () => sayWaiting(RUN.allToStop(), options));
      const wiped = operator.status.wiped.map((name) => operator.cluster.member(name).process);
      const again = verb === "stop-all" ? [] : runner.names.filter((name) => !wiped.includes(name));
      for (const name of again) operator.cluster.startProcess(name);
      return [];
    }
  }
  await refreshForNames(operator, names.filter((name) => !runner.names.includes(name)), options);
  if (names.length === 0) throw new ClusterError(RUN.needsName(verb));
  const processes = names.flatMap((name) => processesNamed(operator, name, verb));
  for (const [index, process] of processes.entries()) {
    if (verb === "restart") {
      await waitForTurn(operator, { process, restarted: processes.slice(0, index) }, options);
    }
    await control(operator, verb, process, options);
  }
  return [];
}

function processesNamed(
  { status, cluster: { runner } }: ClusterOperator,
  word: string,
  verb: string,
): string[] {
  if (runner.names.includes(word)) return [word];
  try {
    const members = membersNamed(status, word);
    const isAffected = (running: boolean) =>
      members.length === 1 || verb === "restart" || running === (verb === "stop");
    const external = members.find(({ isExternal }) => isExternal);
    if (external !== undefined) throw new ClusterError(RUN.notInProcfile(external.name));
    return members.filter(({ running }) => isAffected(running)).map(({ process }) => process);
  } catch (error) {
    if (status.hasRelays || status.members.some(({ name }) => name === word)) throw error;
    throw new ClusterError(RUN.unknownProcess(word, runner.names.join(", ")));
  }
}

async function control(
  operator: ClusterOperator,
  verb: string,
  process: string,
  options: CallOptions,
): Promise<void> {
  const { cluster } = operator;
  if (verb === "stop" || (verb === "restart" && cluster.runner.isRunning(process))) {
    const problem = await whileWaiting(
      cluster.runner.stop(process),
      () => sayWaiting(RUN.toStop(process), options),
    );
    if (problem !== null) throw new ClusterError(problem);
  }
  if (verb === "stop") return;
  const member = cluster.members.find((one) => one.process === process);
  if (member !== undefined) operator.refuseIfWiped(member.name);
  cluster.startProcess(process);
}
