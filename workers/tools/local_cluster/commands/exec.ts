// `cluster exec`: runs a command against a temporary cluster. Standard input and output are the command's
// own.

import type { Placement } from "#core/cluster/sites/placement.ts";
import { onSignal } from "#workers/deno/process/signals.ts";
import { killOnExit } from "../../cli/reaper.ts";
import { signalIfRunning } from "../../cli/signal.ts";
import { serveControl } from "../run/control_port.ts";
import { ClusterOperator } from "../managed/cluster_operator.ts";
import { HOST } from "../processes/members.ts";
import { END_SIGNALS, flagsOf } from "./start.ts";
import { startTemporaryCluster, type TemporaryOptions } from "../managed/temporary_cluster.ts";
import { withNotices } from "#workers/deno/process/notices.ts";

/** As in a shell. */
const EXIT_CANNOT_RUN = 126;
const EXIT_NOT_FOUND = 127;

/**
 * @returns the command's exit code.
 * @throws ClusterError if the cluster does not start.
 */
export async function execWithCluster(
  command: readonly string[],
  placement: Placement,
  options: TemporaryOptions & { readonly controlPort: number },
): Promise<number> {
  const cluster = await startTemporaryCluster(placement, { ...options, onWait: console.error });
  try {
    const operator = new ClusterOperator(cluster);
    const controlPort = await serveControl(operator, options.controlPort);
    void operator.follow(console.error);
    const endpoints = cluster.members.filter(({ isLearner }) => !isLearner).map(({ clientUrl }) => clientUrl)
      .join();
    console.error(`The cluster is ready at ${endpoints}\nFlags: ${flagsOf(cluster)}`);
    const unproxied = Deno.env.get("no_proxy") || Deno.env.get("NO_PROXY");
    const noProxy = unproxied === "*" ? "*" : [unproxied, HOST].filter(Boolean).join();
    const code = await run(command, {
      ETCDCTL_ENDPOINTS: endpoints,
      GOREMAN_RPC_PORT: String(controlPort),
      no_proxy: noProxy,
      NO_PROXY: noProxy,
    });
    for (const { name } of cluster.members) {
      const exit = cluster.exitOf(name);
      if (exit !== null && !exit.wasRemoved) console.error(`${name} exited unexpectedly: ${exit.cause}`);
    }
    return code;
  } finally {
    await cluster.close();
  }
}

async function run([program, ...args]: readonly string[], env: Record<string, string>): Promise<number> {
  // In a group of its own, the command can be ended with all that it starts, but it loses the terminal.
  const hasOwnGroup = Deno.build.os !== "windows" && !Deno.stdin.isTerminal();
  let child: Deno.ChildProcess;
  try {
    child = new Deno.Command(program!, { args, env, detached: hasOwnGroup }).spawn();
  } catch (error) {
    const isMissing = error instanceof Deno.errors.NotFound;
    console.error(
      `error: cannot run ${program}: ${isMissing ? "command not found" : (error as Error).message}`,
    );
    return isMissing ? EXIT_NOT_FOUND : EXIT_CANNOT_RUN;
  }
  const target = hasOwnGroup ? -child.pid : child.pid;
  const cancelKill = killOnExit(target);
  onSignal(END_SIGNALS, (signal) => {
    // The terminal has sent Ctrl-C to the command already, and an interactive one goes on.
    if (signal === "SIGINT" && !hasOwnGroup) return;
    signalIfRunning(target, signal);
    void withNotices(child.status, () => `${program} to exit after ${signal}`);
  });
  const { code } = await child.status;
  if (hasOwnGroup) signalIfRunning(target, "SIGTERM");
  cancelKill();
  return code;
}
