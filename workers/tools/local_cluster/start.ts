// `cluster start`: runs a cluster until Ctrl-C, and says how to use it once it is ready.

import { join } from "node:path";
import { Reminders } from "#core/etcd/diagnosis/reminders.ts";
import { FLOTILLA } from "#core/base/command_name.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { openBrowser } from "../../command/site/open_browser.js";
import { ctlCommand } from "#core/etcd/usage_hints.ts";
import { onSignal } from "../../deno/process/signals.ts";
import { servePage } from "../cli/page_server.ts";
import { serveControl } from "./cluster_control.ts";
import type { ClusterOperator } from "./cluster_operator.ts";
import { ClusterError, type LocalCluster } from "./local_cluster.ts";
import { EventLines } from "./event_lines.ts";
import { lackOfMajority } from "./status_changes.ts";
import { PageControl } from "./page_control.ts";
import { alarmsOf } from "./probes.ts";
import { dataLocation, describeFailures, startProcesses } from "./startup.ts";
import { unmanagedLines } from "./status_text.ts";
import { withNotices } from "../../deno/process/notices.ts";
import { IGNORES_HANGUP } from "../../command/signals/hangup.js";

export const END_SIGNALS = (["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"] as const)
  .filter((signal) => signal !== "SIGHUP" || !IGNORES_HANGUP);

export interface StartOptions {
  readonly processes: readonly string[];
  /** 0 for any. */
  readonly controlPort: number;
  /** Whether `cluster run` needs -p to reach this cluster. */
  readonly needsPortFlag: boolean;
  readonly opensPage: boolean;
  /** Prints the summary as one line of JSON. */
  readonly isJson: boolean;
  /** Prints a line for each event instead of the members' logs. */
  readonly isPlain: boolean;
  /** Prints everything else. */
  readonly write: (line: string) => void;
}

/**
 * @returns the exit code.
 * @throws ClusterError, after everything has been stopped.
 */
export async function runCluster(operator: ClusterOperator, options: StartOptions): Promise<number> {
  const { cluster } = operator, { runner, template } = cluster;
  const controlPort = await serveControl(operator, options.controlPort);
  const page = new PageControl(operator, () => servePage(""), { runsEtcd: template?.runsEtcd });
  const interrupted = new Promise<null>((resolve) => onSignal(END_SIGNALS, () => resolve(null)));
  const run = async () => {
    await bringUp(operator, { ...options, controlPort }, page.url);
    await runner.allEnded;
    return runner.failed ? 1 : 0;
  };
  let code: number | null;
  try {
    code = await Promise.race([run(), interrupted]);
  } finally {
    await Promise.all([shutDown(operator), page.close()]);
  }
  if (code === null) {
    options.write(`\nThe cluster has stopped.${template ? ` Its data is in ${dataLocation(cluster)}.` : ""}`);
  }
  return code ?? 0;
}

async function bringUp(operator: ClusterOperator, options: StartOptions, pageUrl: string): Promise<void> {
  const { cluster } = operator, { runner, template } = cluster;
  const events = options.isPlain ? new EventLines(operator, options.write) : null;
  const logs = events && join(events.folder, template === null ? "*.log" : "infra*.log");
  if (logs !== null) options.write(`Starting the members. Their logs go to ${logs}`);
  else if (template !== null) options.write(`Starting the members with ${flagsOf(cluster)}`);
  const reminders = new Reminders();
  const onWait = (notice: string) => {
    const lack = events && lackOfMajority(operator.status);
    if (lack && !reminders.isDue(lack, performance.now())) return;
    console.error(`\n${lack ?? notice}\nLive view: ${pageUrl}\n`);
  };
  if (events !== null) void operator.follow(events.say, () => {});
  else if (cluster.members.length > 0) void operator.follow(options.write);
  const failed = await startProcesses(cluster, options.processes, { onWait });
  // A Procfile runs on without a process that has failed.
  if (failed.length > 0 && template !== null) throw new ClusterError(describeFailures(cluster, failed));
  const voter = cluster.awake.find(({ isLearner }) => !isLearner);
  const [alarms] = await Promise.all([voter ? alarmsOf(voter) : [], operator.refresh()]);
  await runner.outputSettled();
  if (failed.length > 0) return console.error(`\nerror: ${describeFailures(cluster, failed)}`);
  if (runner.isClosed || cluster.awake.length === 0) return;
  const { controlPort } = options;
  const runCommand = `${FLOTILLA} cluster ${options.needsPortFlag ? `-p ${controlPort} ` : ""}run`;
  console.log(
    options.isJson
      ? JSON.stringify({ ...operator.status, controlPort, liveView: pageUrl })
      : summary(operator, { pageUrl, runCommand, alarms, logs }),
  );
  if (options.opensPage) openBrowser(pageUrl);
}

async function shutDown({ cluster }: ClusterOperator): Promise<void> {
  const { runner } = cluster;
  for (const { process } of cluster.members) runner.mute(process);
  const running = () => runner.names.filter((name) => runner.isRunning(name)).join(", ");
  await withNotices(cluster.close(), () => `${running()} to stop. Press Ctrl-C again to kill.`, {
    onWait: (notice) => {
      console.error(notice);
      // Not earlier: a launcher may forward the Ctrl-C that this process has also received itself.
      onSignal(["SIGINT"], () => void runner.stopAll("SIGKILL"));
    },
  });
}

export function flagsOf({ template }: LocalCluster): string {
  return template!.flags.map(shellWord).join(" ");
}

function summary(
  { status, cluster }: ClusterOperator,
  { pageUrl, runCommand, alarms, logs }: {
    logs: string | null;
    pageUrl: string;
    runCommand: string;
    alarms: readonly string[];
  },
): string {
  const members = status.members.filter(({ running }) => running);
  const hasSites = status.layout.sites.length > 1;
  const voters = members.filter(({ isLearner }) => !isLearner);
  const width = Math.max(...members.map(({ name }) => name.length));
  const victim = hasSites ? members[0]!.site : members[0]!.name;
  const takesLinkFaults = status.hasRelays || status.holdsFaults;
  const [fault, ...otherFaults] = [
    ...(takesLinkFaults ? ["isolate"] : []),
    "fail",
    ...(Deno.build.os === "windows" ? [] : ["pause"]),
    "recover",
    ...(takesLinkFaults ? ["cut", "delay", "heal"] : []),
    ...(status.hasRelays ? ["add", "remove"] : []),
  ];
  const notes = [
    ...alarms.map((alarm) =>
      `The ${alarm} alarm is active: puts fail until you fix its cause and run ${FLOTILLA} ctl alarm disarm.`
    ),
    ...status.wiped.map((name) =>
      `${name} has lost its data and stays down. Replace it: ${runCommand} remove ${name}, then add.`
    ),
    ...unmanagedLines(status).map(({ text }) => text),
  ];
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
    ...(notes.length > 0 ? ["", ...notes] : []),
    "",
    ...(status.hasRelays ? [`Flags:        ${flagsOf(cluster)}`] : []),
    ...(logs === null ? [] : [`Logs:         ${logs}    (--raw-logs prints them here)`]),
    `Write to it:  ${ctlCommand(voters.map(({ clientUrl }) => clientUrl))} put hello world`,
    `Break it:     ${runCommand} ${fault} ${victim}`,
    `              (also: ${otherFaults.join(", ")})`,
    `Watch it:     ${pageUrl}`,
    ...(cluster.template?.runsEtcd
      ? []
      : ["              (or enter a member's URL in the web UI's live view)"]),
  ].join("\n");
}
