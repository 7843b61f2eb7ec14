// Carries out one request of `cluster run`: goreman's commands for processes, and ours for members.

import { type Reason, verbatim } from "#core/base/reason.ts";
import { ClusterError } from "../text/cluster_error.ts";
import type { ClusterOperator } from "../managed/cluster_operator.ts";
import { isLeaderWord, rememberLeader, withFormerLeader } from "./former_leader.ts";
import type { CallOptions } from "../managed/membership_calls.ts";
import { LINK_VERBS } from "../procfile/procfile_links.ts";
import { waitForTurn } from "../managed/rolling_restart.ts";
import { COMMAND_USAGES, commandsOf, membersNamed } from "./run_commands.ts";
import { sideLines } from "../side_lines.ts";
import { jsonLines, memberLines, statusLines } from "../text/status_text.ts";
import { whileWaiting } from "#workers/deno/process/notices.ts";
import { RUN } from "../text/sentences.ts";
import { sayWaiting } from "../client/waiting.ts";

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
  const { procfileLinks, cluster: { runner } } = operator;
  if (procfileLinks !== null && LINK_VERBS.includes(words[0]!)) {
    return await procfileLinks.perform(words, options).finally(operator.onChange);
  }
  const [verb = "", ...names] = withFormerLeader(operator, words);
  switch (verb) {
    case "list":
      return runner.names.map(verbatim);
    case "status":
    case "wait": {
      await (verb === "wait" ? operator.waitForLeader(options) : operator.refresh());
      const status = verb === "wait" ? operator.status : await operator.statusWithProgress();
      if (names.includes("--json")) return jsonLines(status);
      if (verb === "wait") {
        return [status.leader === null ? RUN.leaderChanges() : RUN.leaderIs(status.leader)];
      }
      if (status.hasRelays) return statusLines(status);
      return runner.names.map((name) => verbatim(`${runner.isRunning(name) ? "*" : " "}${name}`));
    }
    case "stop-all":
    case "restart-all": {
      await whileWaiting(runner.stopAll(), () => sayWaiting(RUN.allToStop(), options));
      const wiped = operator.status.wiped.map((name) => operator.cluster.member(name).process);
      const again = verb === "stop-all" ? [] : runner.names.filter((name) => !wiped.includes(name));
      for (const name of again) operator.cluster.startProcess(name);
      return [];
    }
  }
  await refreshForNames(operator, names, options);
  if (Object.hasOwn(COMMAND_USAGES, verb)) {
    await operator.act(commandsOf(operator.status, [verb, ...names]), options);
    const { status } = operator;
    return [...memberLines(status), ...(verb === "isolate" || verb === "cut" ? sideLines(status) : [])];
  }
  if (names.length === 0) throw new ClusterError(RUN.needsName(verb));
  const processes = names.flatMap((name) => processesNamed(operator, name, verb));
  for (const [index, process] of processes.entries()) {
    if (verb === "restart") {
      await waitForTurn(operator.cluster, { process, restarted: processes.slice(0, index) }, options);
    }
    await control(operator, verb, process, options);
  }
  return [];
}

/** Refreshes the status if a name is "leader" or may refer to a member that was added by hand. */
async function refreshForNames(
  operator: ClusterOperator,
  names: readonly string[],
  options: CallOptions,
): Promise<void> {
  const known = [
    ...operator.cluster.runner.names,
    ...operator.status.members.flatMap(({ name, site }) => [name, site]),
  ];
  const others = names.filter((name) => !known.includes(name));
  if (others.some(isLeaderWord)) {
    await operator.waitForLeader(options);
    rememberLeader(operator);
  } else if (others.length > 0) await operator.refresh();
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
    return members.filter(({ running }) => isAffected(running)).map(({ process }) => process);
  } catch (error) {
    if (status.hasRelays) throw error;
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
