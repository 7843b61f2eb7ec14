// `cluster start`: runs a cluster until Ctrl-C, and says how to use it once it is ready.

import { openBrowser } from "../../command/open_browser.js";
import { writeCommand } from "../../deno/pointers.ts";
import { onSignal } from "../../deno/signals.ts";
import { servePage } from "../cli/page_server.ts";
import { serveControl } from "./cluster_control.ts";
import { ClusterError, type LocalCluster } from "./local_cluster.ts";
import { PageControl } from "./page_control.ts";

export interface StartOptions {
  readonly processes: readonly string[];
  readonly controlPort: number;
  /** How `cluster run` is typed to reach this cluster. */
  readonly runCommand: string;
  readonly opensPage: boolean;
  /** A user's Procfile runs on without a process that has failed. */
  readonly needsAll: boolean;
}

/** @returns the exit code. @throws ClusterError, after everything has been stopped. */
export async function runCluster(cluster: LocalCluster, options: StartOptions): Promise<number> {
  const { runner } = cluster;
  const error = await serveControl(cluster, options.controlPort);
  if (error !== null) throw new ClusterError(error);
  const page = new PageControl(cluster, () => servePage(""));
  const interrupted = new Promise<null>((resolve) =>
    onSignal(["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"], () => resolve(null))
  );
  const failures = (names: readonly string[]) =>
    names.map((name) => `${name} failed to start: ${runner.lastWords(name)}`).join("\n");
  try {
    const failed = await Promise.race([cluster.start(options.processes), interrupted]);
    if (failed === null) return 0;
    if (failed.length > 0 && options.needsAll) throw new ClusterError(failures(failed));
    await runner.outputSettled();
    if (failed.length > 0) console.error(`\nerror: ${failures(failed)}`);
    else if (cluster.members.length > 0) {
      console.log(summary(cluster, { ...options, pageUrl: page.url }));
      if (options.opensPage) openBrowser(page.url);
    }
    const isInterrupted = await Promise.race([runner.allEnded, interrupted]) === null;
    return !isInterrupted && runner.failed ? 1 : 0;
  } finally {
    await Promise.all([cluster.close(), page.close()]);
  }
}

function summary(
  { status }: LocalCluster,
  { pageUrl, runCommand }: StartOptions & { readonly pageUrl: string },
): string {
  const members = status.members.filter(({ running }) => running);
  const hasSites = status.layout.sites.length > 1;
  const voters = members.filter(({ isLearner }) => !isLearner);
  const width = Math.max(...members.map(({ name }) => name.length));
  const victim = hasSites ? members[0]!.site : members[0]!.name;
  const faults = status.hasRelays
    ? `isolate ${victim}    (also: fail, recover, cut, delay, heal)`
    : `fail ${victim}    (also: recover)`;
  return [
    "\nThe cluster is ready. Ctrl-C stops it.\n",
    ...members.map(({ name, clientUrl, site, isLearner }) =>
      [
        `  ${name.padEnd(width)}`,
        clientUrl,
        ...(hasSites ? [`site ${site}`] : []),
        ...(isLearner ? ["learner"] : []),
      ].join("  ")
    ),
    `\nWrite to it:  ${writeCommand(voters.map(({ clientUrl }) => clientUrl))}`,
    `Break it:     ${runCommand} ${faults}`,
    `Watch it:     ${pageUrl}`,
    "              (or enter a member's URL on the web UI's Attach page)",
  ].join("\n");
}
