// The texts of the page "Incidents" in English, loaded with it. `zh.ts` has the same shape.

import type { Condition } from "../core/incident.ts";
import type { Losses } from "../core/report/report.ts";
import { ALERTS_EN } from "../core/report/alerts_en.ts";
import { REMARKS_EN } from "../core/report/remarks_en.ts";
import type { MachineState } from "../jobs/drill_protocol.ts";
import type { Service } from "./traffic.ts";
import { list, plural } from "#web/watch/text/situation_en.ts";

const number = (count: number): string => count.toLocaleString("en");

/** "17 min 58 s" */
function duration(ms: number): string {
  const seconds = Math.round(ms / 1000);
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  const parts = [hours > 0 ? `${hours} h` : "", minutes > 0 ? `${minutes} min` : "", `${seconds % 60} s`];
  return parts.filter(Boolean).slice(0, 2).join(" ");
}

function losses({ writes, reads, gone }: Losses): string {
  return list([
    ...(writes > 0 ? [plural(writes, "write", "writes").replace(/^\d+/, number(writes))] : []),
    ...(reads > 0 ? [plural(reads, "read", "reads").replace(/^\d+/, number(reads))] : []),
    ...(gone > 0 ? [`${number(gone)} ${gone === 1 ? "write" : "writes"} that had been acknowledged`] : []),
  ]);
}

export const incidentsEn = {
  title: "Incidents",
  lede: "Each incident gives you a broken cluster to repair, using etcdctl and a shell on each machine.",
  about:
    "The machines are simulated in your browser, so you cannot damage anything. They run in real time, and you can rewind to undo any command.",
  solvedOf: (solved: number, all: number) => `${solved} of ${all} solved`,
  place: (at: number, all: number) => `Incident ${at} of ${all}`,
  record: (ms: number, commands: number) =>
    `Solved in ${duration(ms)}, with ${plural(commands, "command", "commands")}`,
  withSolution: "with the solution shown",
  begin: "Begin",
  goOn: "Continue",
  unknown: "There is no incident at this address. Here is the full list:",
  file: "With your own tools",
  fileNote:
    "Each of these incidents also runs with real processes, your shell and the real etcdctl. Their reports open here.",
  openFile: "Open a report",
  notOpened: {
    notAReport: "This file is not a drill report.",
    newer: "This report is from a newer version of Flotilla. Reload the page, or open it there.",
    broken: (part: string) => `This report is damaged: “${part}” cannot be read.`,
    missing: "The report is no longer there.",
  },

  preparing: "Starting the machines and the workload …",
  goingBack: "Going back …",
  ended: (why: string) => `The drill stopped with an error: ${why}`,
  reported: (time: string) => `Users reported at ${time}`,
  since: "since the first request that failed.",
  clock: (time: string) => `It is ${time}.`,
  machines: "Machines",
  states: {
    runs: (service) => service === null ? "running" : `${service} running`,
    stopped: (service) => `${service} stopped`,
    failed: (service) => `${service} failed`,
    off: () => "unreachable",
  } as Readonly<Record<MachineState["state"], (service: string | null) => string>>,
  solvedWhen: "Solved when",
  conditions: (conditions: readonly Condition[]) => {
    const kinds = new Set(conditions.map(({ kind }) => kind));
    const parts = conditions.flatMap((condition): readonly string[] => {
      switch (condition.kind) {
        case "writes":
          return [kinds.has("reads") ? "all reads and writes succeed" : "all writes succeed"];
        case "reads":
          return kinds.has("writes") ? [] : ["all reads succeed"];
        case "no-alarm":
          return ["no alarm is active"];
        case "members":
          return [`the cluster has ${condition.count} running members`];
        case "equal":
          return ["all members have the same keys"];
      }
    });
    return `${list(parts)}, for 10 seconds.`;
  },
  ring: "Cluster view",
  ringHidden: "hidden",
  ringShown: "shown",
  ringNote: "You would not have this in a real incident.",
  ringMember: (name: string, role: string, term: number) => `${name}, ${role}, term ${term}`,
  ringStopped: (name: string) => `${name}, stopped`,
  hint: "Give me a hint",
  nextHint: "Another hint",
  hints: "Hints",
  solution: "Show a solution",
  solutionHead: "A solution",
  solutionNote: "You can still type it yourself.",
  end: "End the drill",
  solved: "Solved.",
  solvedNote: (ms: number) => `Service was restored after ${duration(ms)}.`,
  report: "See the report",

  traffic: {
    label: "User requests",
    now: (writes: Service["failing"], reads: Service["failing"]): string => {
      if (writes === reads) {
        return {
          none: "All requests succeed.",
          some: "Some writes and reads fail.",
          all: "All requests fail.",
        }[writes];
      }
      return [
        { none: "Writes succeed.", some: "Some writes fail.", all: "All writes fail." }[writes],
        { none: "Reads succeed.", some: "Some reads fail.", all: "All reads fail." }[reads],
      ].join(" ");
    },
    writes: "Writes",
    reads: "Reads",
    rate: (answered: number, sent: number) => `${answered} of ${sent} per second`,
    present: "now",
    calm: (seconds: number, needed: number) => `healthy for ${seconds} of ${needed} s`,
  },
  terminal: {
    on: "Terminal on",
    output: "Terminal",
    moreLines: (count: number) => `And ${count} more ${count === 1 ? "line" : "lines"}.`,
    line: "Command line",
    completion: "Completions",
    greeting:
      "# etcdctl, systemctl, journalctl and the usual tools: help lists them. Tab completes, ↑ and Ctrl+R recall, Ctrl+C cancels, Esc leaves the terminal.",
    busy: "A command is running. Ctrl+C cancels it.",
  },
  keys: { label: "Keys", tab: "Tab", up: "Previous command", stop: "Ctrl C" },
  tabs: { report: "Incident", terminal: "Terminal", flags: "Flags", log: "Log" },
  flagsOf: (name: string) => `Start flags of ${name}`,
  fileOn: (path: string, name: string) => `${path} on ${name}`,
  edit: "Edit",
  save: "Save",
  cancel: "Cancel",
  pending: {
    reload: (service: string) =>
      `Saved, but not loaded yet: systemctl daemon-reload, then systemctl restart ${service}`,
    restart: (service: string) => `Loaded. It applies when ${service} starts again.`,
  },
  logOf: (name: string) => `Log of ${name}`,
  noLog: "Nothing has been logged.",
  noFlags: "This machine has no service.",

  result: {
    solved: (ms: number) => `Solved after ${duration(ms)}`,
    givenUp: (ms: number) => `Ended after ${duration(ms)}`,
    lost: (lost: Losses) => {
      const { writes, reads, gone } = lost;
      const failed = losses({ writes, reads, gone: 0 });
      return [
        failed === "" ? "No request failed." : `${failed} failed.`,
        ...(gone > 0 ? [`${losses({ writes: 0, reads: 0, gone })} are gone.`] : []),
      ].join(" ");
    },
    help: (hints: number, ring: boolean, solution: boolean) => {
      const used = [
        ...(hints > 0 ? [plural(hints, "hint", "hints")] : []),
        ...(ring ? ["the cluster view"] : []),
        ...(solution ? ["the solution"] : []),
      ];
      return used.length === 0 ? "" : ` You looked at ${list(used)}.`;
    },
    timeline: "Timeline of the drill",
    majority: "Majority",
    majorityNote: (voters: number) => `of ${plural(voters, "member", "members")}, coloured by term`,
    writes: "Successful writes",
    writesLost: "Failed writes",
    reads: "Successful reads",
    readsLost: "Failed reads",
    perSecond: (count: number) => `${count} per second`,
    inAll: (count: number) => `${number(count)} in total`,
    commands: "Your commands",
    commandCount: (
      count: number,
    ) => (count === 0 ? "You typed no command" : count === 1 ? "Your command" : `Your ${count} commands`),
    nothing: "no output",
    unknown: "output not recorded",
    running: "ran until the end",
    madeWorse: "made it worse",
    worse: "Made it worse.",
    because: (lost: Losses) => {
      const { writes, reads, gone } = lost;
      const failed = losses({ writes, reads, gone: 0 });
      return [
        ...(failed === "" ? [] : [`Without it, ${failed} would have succeeded.`]),
        ...(gone > 0 ? [`Without it, ${losses({ writes: 0, reads: 0, gone })} would still be there.`] : []),
      ].join(" ");
    },
    measuring: (done: number, of: number) =>
      `Did a command make it worse? Replaying the drill without each one${
        of === 0 ? "" : `: ${done} of ${of}`
      }.`,
    noHarm: "No single command made it worse: leaving out any one of them would not have saved requests.",
    remarksHead: "Impact and follow-up",
    alert: ALERTS_EN,
    remarks: REMARKS_EN,
    command: (number: number) => `command ${number}`,
    goBack: "Go back to this moment",
    way: "The shortest known fix",
    learnt: "Lesson learnt",
    prevention: "Prevention",
    again: "Start again",
    next: "Next incident",
    all: "All incidents",
    save: "Save the report",
  },
};
export type IncidentsStrings = typeof incidentsEn;
