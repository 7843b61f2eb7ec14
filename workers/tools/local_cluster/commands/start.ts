// `cluster start`: runs a cluster until Ctrl-C, and says how to use it once it is ready.

import { join } from "node:path";
import { Reminders } from "#core/etcd/diagnosis/reminders.ts";
import { FLOTILLA } from "#core/base/command_name.ts";
import type { Language } from "#core/base/language.ts";
import type { Reason } from "#core/base/reason.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { openBrowser } from "#workers/command/site/open_browser.js";
import { ctlCommand } from "#core/etcd/usage_hints.ts";
import { onSignal } from "#workers/deno/process/signals.ts";
import { servePage } from "../../cli/page_server.ts";
import { serveControl } from "../run/control_port.ts";
import type { ClusterOperator } from "../managed/cluster_operator.ts";
import { ClusterError, type LocalCluster } from "../managed/local_cluster.ts";
import { EventLines } from "./event_lines.ts";
import { lackOfMajority } from "../text/status_changes.ts";
import { PageControl } from "../page/page_control.ts";
import { alarmsOf } from "../client/probes.ts";
import { RUN } from "../text/sentences.ts";
import { phraseIn } from "../text/sentences_zh.ts";
import { REPORT } from "../text/start_sentences.ts";
import { dataLocation, describeFailures, startProcesses } from "../managed/startup.ts";
import { unmanagedLines } from "../text/status_text.ts";
import { withNotices } from "#workers/deno/process/notices.ts";
import { IGNORES_HANGUP } from "#workers/command/signals/hangup.js";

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
  readonly language: Language;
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
    options.write(
      `\n${phraseIn(options.language)(REPORT.hasStopped(template ? dataLocation(cluster) : ""))}`,
    );
  }
  return code ?? 0;
}

async function bringUp(operator: ClusterOperator, options: StartOptions, pageUrl: string): Promise<void> {
  const { cluster } = operator, { runner, template } = cluster;
  const phrase = phraseIn(options.language);
  const events = options.isPlain ? new EventLines(operator, options) : null;
  const logs = events && join(events.folder, template === null ? "*.log" : "infra*.log");
  if (logs !== null) options.write(phrase(REPORT.startsMembers(logs)));
  else if (template !== null) options.write(phrase(REPORT.startsWith(flagsOf(cluster))));
  const reminders = new Reminders();
  const onWait = (notice: string) => {
    const lack = events && lackOfMajority(operator.status);
    if (lack && !reminders.isDue(lack.text, performance.now())) return;
    console.error(`\n${lack ? phrase(lack) : notice}\n${phrase(REPORT.viewAt(pageUrl))}\n`);
  };
  if (events !== null) void operator.follow(events.say, () => {});
  else if (cluster.members.length > 0) void operator.follow(options.write);
  const failed = await startProcesses(cluster, options.processes, {
    onWait,
    statusOf: () => operator.status,
  });
  // A Procfile runs on without a process that has failed.
  if (failed.length > 0 && template !== null) throw new ClusterError(describeFailures(cluster, failed));
  const voter = cluster.awake.find(({ isLearner }) => !isLearner);
  const [alarms] = await Promise.all([voter ? alarmsOf(voter) : [], operator.refresh()]);
  await runner.outputSettled();
  if (failed.length > 0) return console.error(`\nerror: ${describeFailures(cluster, failed)}`);
  if (runner.isClosed) return;
  if (!operator.status.members.some(({ running }) => running)) {
    return operator.status.members.length === 0 ? console.error(phrase(REPORT.noEtcdFound())) : undefined;
  }
  const { controlPort } = options;
  const runCommand = `${FLOTILLA} cluster ${options.needsPortFlag ? `-p ${controlPort} ` : ""}run`;
  console.log(
    options.isJson
      ? JSON.stringify({ ...operator.status, controlPort, liveView: pageUrl })
      : summary(operator, { pageUrl, runCommand, alarms, logs, phrase }),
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
  { pageUrl, runCommand, alarms, logs, phrase }: {
    phrase: (sentence: Reason) => string;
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
    ...alarms.map((alarm) => REPORT.alarmIsOn(alarm)),
    ...status.wiped.map((name) => REPORT.staysDown(name, runCommand)),
    ...unmanagedLines(status),
  ].map(phrase);
  const rows = [
    ...(status.hasRelays ? [REPORT.flagsRow(flagsOf(cluster))] : []),
    ...(logs === null ? [] : [REPORT.logsRow(logs)]),
    REPORT.writeRow(`${ctlCommand(voters.map(({ clientUrl }) => clientUrl))} put hello world`),
    REPORT.breakRow(`${runCommand} ${fault} ${victim}`),
    REPORT.otherFaultsRow(otherFaults.join(", ")),
    REPORT.watchRow(pageUrl),
    ...(cluster.template?.runsEtcd ? [] : [REPORT.otherViewRow()]),
  ].map(phrase);
  return [
    `\n${phrase(REPORT.isReady())}\n`,
    ...members.map(({ name, clientUrl, site, isLearner }) =>
      [
        `  ${name.padEnd(width)}`,
        clientUrl,
        ...(hasSites ? [phrase(REPORT.atSite(site))] : []),
        ...(isLearner ? [phrase(RUN.learner())] : []),
      ].join("  ")
    ),
    ...(notes.length > 0 ? ["", ...notes] : []),
    "",
    ...rows,
  ].join("\n");
}
