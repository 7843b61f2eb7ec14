// Generates the deployment's README: the bootstrap steps and the recovery runbooks.

import { majorityOf } from "#core/member/raft/quorum.ts";
import { endpointsOf } from "../form.ts";
import { FIRST_START, METRIC_FILES, SCRIPTS } from "./draft.ts";
import { type PrintedProcedure, procedureWords } from "../../procedures/procedures.ts";
import type { ProcedureWords } from "../../procedures/en.ts";
import { runbooksOf } from "./runbooks.ts";
import type { Deployment } from "./deployment.ts";
import { timersOf } from "./timers.ts";
import type { ReviewWords } from "./words_en.ts";

/** An instruction and its commands; false if the deployment omits that feature. */
type Step = readonly [sentence: string, ...commands: readonly string[]] | false;

export function guideText(deployment: Deployment, words: ReviewWords, note: string | null): string {
  const { guide } = words;
  const { parts, isEncrypted, machines, form } = deployment;
  const timers = timersOf(deployment);
  const enableTimers: Step = timers.length > 0 &&
    [guide.timers, `systemctl enable --now ${timers.join(" ")}`];
  const metricFiles = [
    ...parts.has("snapshots") ? ["snapshot", "snapshot-checks"] : [],
    ...parts.has("renewal") ? ["certificates"] : [],
  ];
  const linkMetrics: Step = parts.has("metrics") && metricFiles.length > 0 && [
    guide.nodeExporter,
    ...metricFiles.map((name) =>
      `ln -sf ${METRIC_FILES}/etcd-${name}.prom /var/lib/prometheus/node-exporter/`
    ),
  ];
  const endOfSupport = guide.support[form.release];
  const ports = (role: "peer" | "client") => [...new Set(machines.map((one) => one[role].port))].join(", ");
  return [
    `# ${guide.title(form.release)}\n\n${guide.opening}\n${isEncrypted ? "" : `\n${guide.plain}\n`}`,
    endOfSupport === undefined ? "" : `**${endOfSupport}**\n`,
    note === null ? "" : `**${note}**\n`,
    machineTable(deployment, words),
    section(guide.firstStart, [
      [guide.programs(form.release)],
      [guide.ports({ peer: ports("peer"), client: ports("client") })],
      isEncrypted && [guide.certificates, "./certificates.sh"],
      [guide.send, ...machines.map(({ name }) => `./send.sh ${name}`)],
      [
        guide.start(majorityOf(machines.length)),
        `touch ${FIRST_START}`,
        "systemctl enable --now --no-block etcd",
      ],
      [guide.check, `${SCRIPTS}/etcd-ctl endpoint status -w table`, `${SCRIPTS}/etcd-ctl endpoint health`],
      enableTimers,
      parts.has("snapshots") && [guide.firstSnapshot, "systemctl start etcd-snapshot"],
      parts.has("renewal") && [guide.cron, "17 9 * * * /path/to/etcd-setup/renew.sh"],
      linkMetrics,
      parts.has("metrics") && [guide.monitoring],
      [guide.endpoints(endpointsOf(form).join(","))],
    ]),
    section(guide.expired, [isEncrypted && [guide.renewNow, "./certificates.sh", "./send.sh NAME"]]),
    ...runbooksOf(deployment, words).map((printed) => runbook(printed, procedureWords(words.language))),
    `## ${guide.changes}\n\n${guide.howToChange}\n\n${guide.howToUpgrade}\n`,
    form.farMachines?.length ? `${guide.keepNear(form.farMachines.join(", "))}\n` : "",
  ].filter((text) => text !== "").join("\n");
}

/** Empty for a cluster in one site. */
function machineTable({ machines }: Deployment, { guide }: ReviewWords): string {
  if (machines.every(({ site }) => site === undefined)) return "";
  const rows = [
    guide.machineColumns,
    ["-", "-", "-"],
    ...machines.map(({ name, site, host }) => [name, site, host]),
  ];
  return rows.map((cells) => `| ${cells.join(" | ")} |\n`).join("");
}

export function runbook(printed: PrintedProcedure, words: ProcedureWords): string {
  const { title, purpose, loss, variables, presets, steps } = printed;
  const items = steps.map(({ place, text, settings, command }, at) =>
    listItem(at, [`**${place}** ${text}`, ...fenced("ini", settings ?? ""), ...fenced("sh", command)])
  );
  const legend = variables.map((line) => `- ${line}`).join("\n");
  const paragraphs = [
    `## ${title}`,
    purpose,
    loss && `**${words.lossLabel}** ${loss}`,
    legend && `${words.setVariables}\n\n${legend}`,
    presets && `${words.presets}\n\n${fenced("sh", presets).join("\n")}`,
    items.join("\n"),
  ];
  return `${paragraphs.filter(Boolean).join("\n\n")}\n`;
}

function section(title: string, steps: readonly Step[]): string {
  const items = steps.filter((step) => step !== false).map(([sentence, ...commands], at) =>
    listItem(at, [sentence, ...fenced("sh", commands.join("\n"))])
  );
  return items.length === 0 ? "" : `## ${title}\n\n${items.join("\n")}\n`;
}

function listItem(index: number, lines: readonly string[]): string {
  const number = `${index + 1}. `;
  return number + lines.join(`\n${" ".repeat(number.length)}`);
}

function fenced(syntax: string, code: string): readonly string[] {
  return code === "" ? [] : ["```" + syntax, ...code.split("\n"), "```"];
}
