// What `flotilla incident` says in English. `words_zh.ts` has the same shape.

import type { ByKind } from "#core/base/by_kind.ts";
import type { Condition } from "../core/incident.ts";
import type { Losses } from "../core/report/report.ts";
import { ALERTS_EN } from "../core/report/alerts_en.ts";
import { REMARKS_EN } from "../core/report/remarks_en.ts";
import type { StandIn } from "./stand_ins.ts";
import { FLOTILLA } from "#core/base/command_name.ts";

const count = (number: number, one: string, many = `${one}s`) =>
  `${number.toLocaleString("en")} ${number === 1 ? one : many}`;

export const WORDS_EN = {
  incidents: "Incidents, easiest first:",
  begin: `Start one with: ${FLOTILLA} incident NAME`,
  starting: (machines: readonly string[]) => `Starting etcd on ${machines.join(", ")}`,
  preparing: "Starting the clients and setting up the incident; this takes half a minute or more",
  reported: "Users report:",
  howTo: (machine: string) =>
    `You are on ${machine}, with etcdctl, systemctl and journalctl; ssh goes to the other machines.\n` +
    "report: user impact · hint: the next hint · solution: a fix · exit: end the drill",
  others: (machines: readonly string[]) => `The machines: ${machines.join(", ")}`,
  /** These notes must not give away the incident's cause. */
  standIns: {
    slowDisk: "Disks are emulated by pausing the process, so iostat and etcd's metrics do not reflect them.",
    smallDisk: "Each machine's folder is a disk of 256 MB, with its own ./var. /var is this computer's.",
    memory: "Each machine has 512 MB, enforced by an emulated kernel. free and top show this whole computer.",
    cron:
      "For the machines it is 03:00, whatever date says. Their database has 23 MB, and is as slow as one of 700 MB.",
    switch: "The peer network is emulated. ping and nc use it; etcdctl and curl bypass it.",
    releases:
      "Each machine has its own ./opt and ./usr/local/bin, with your two programs. Those under / are this computer's.",
  } satisfies Record<StandIn, string>,
  now: (answered: number, lost: number) =>
    `In the last 10 seconds ${count(answered, "request")} succeeded, and ${count(lost, "request")} failed.`,
  solvedWhen: "It is solved when all of this has held for 10 seconds:",
  conditions: {
    writes: () => "every write succeeds",
    reads: () => "every read succeeds",
    "no-alarm": () => "no alarm is raised",
    members: ({ count }) => `the cluster has ${count} members, and all are running`,
    equal: () => "all members have the same keys",
  } as ByKind<Condition, [], string>,
  holds: (holds: boolean): string => holds ? "yes" : "no ",
  solvedAlready: "It is solved.",
  noHint: "There are no more hints; type solution for a fix.",
  hint: (at: number, of: number) => `Hint ${at} of ${of}: `,
  solution: "One solution:",
  solved: (time: string) => `Solved after ${time}: the cluster has been healthy for 10 seconds.`,
  ended: (time: string) => `Ended after ${time}, not solved.`,
  lost: ({ writes, reads, gone }: Losses) =>
    `Users lost ${count(writes, "write")} and ${count(reads, "read")}.` +
    (gone === 0 ? "" : ` ${count(gone, "acknowledged write")} ${gone === 1 ? "is" : "are"} gone.`),
  alert: ALERTS_EN,
  remarks: REMARKS_EN,
  command: (line: string) => `“${line}”`,
  worse: (line: string) => `Known to make it worse: ${line}`,
  page: (url: string) => `The report, until you type exit: ${url}`,
  noPage: (file: string) =>
    `To see the report, run this in another terminal: ${FLOTILLA} incident --report ${file}`,
  noSite: (file: string) =>
    `to see ${file}, run ${FLOTILLA}, go to the Incidents page and choose "Open a report"`,
  file: (file: string) => `The report is in ${file}. To see it again: ${FLOTILLA} incident --report ${file}`,
  noFile: "The report was not saved, because runs/ is not writable.",
  duration: (minutes: number, seconds: number) => `${minutes === 0 ? "" : `${minutes} min `}${seconds} s`,
};

export type Words = typeof WORDS_EN;
