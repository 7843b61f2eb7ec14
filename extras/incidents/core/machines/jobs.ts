// Services other than etcd that an incident can run. A variable in the unit file controls their behaviour.

import type { Machine } from "./machine.ts";
import type { Service } from "./service.ts";
import type { Datacenter } from "./datacenter.ts";

export const JOB_NAMES = ["proxy", "export", "cron"] as const;
export type JobName = (typeof JOB_NAMES)[number];

const SECOND_MS = 1_000;
const MIB = 1024 ** 2;
const PROXY_LOG = "/var/log/proxy/proxy.log";
/** The memory that a member needs to answer one range request over all keys. */
const LIST_BYTES = 700 * MIB;

interface Job {
  readonly about: string;
  readonly environment: string;
  /** Called once a second while it runs. */
  work(variables: ReadonlyMap<string, string>, machine: Machine, site: Datacenter): void;
}

const JOBS: Readonly<Record<JobName, Job>> = {
  proxy: {
    about: "the shop's proxy",
    environment: "LOG_LEVEL=debug",
    work(variables, { files }) {
      if (!files.openFiles.some(({ owner }) => owner === "proxy")) {
        files.open(PROXY_LOG, "proxy", "DEBUG upstream request, with its body\n");
      }
      if (variables.get("LOG_LEVEL") === "debug") files.appendTo("proxy", 80 * MIB);
    },
  },
  export: {
    about: "exports all keys for the statistics",
    environment: "PAGE_SIZE=0",
    work(variables, machine, site) {
      if (Number(variables.get("PAGE_SIZE")) > 0) return;
      for (const { etcd } of site.machines) {
        if (etcd?.isServing) etcd.listEverything(machine.address, LIST_BYTES);
      }
    },
  },
  // `Drill` runs the crontab's commands, because they need a shell.
  cron: { about: "Regular background program processing daemon", environment: "", work() {} },
};

export function aboutJob(name: JobName): string {
  return JOBS[name].about;
}

export function jobUnitText(name: JobName, program: string): string {
  const { about, environment } = JOBS[name], variable = environment && `Environment=${environment}\n`;
  return `[Unit]\nDescription=${about}\n\n[Service]\n${variable}ExecStart=${program}\n`;
}

/** Installs a service, and starts it. */
export function addJob(name: JobName, machine: Machine, site: Datacenter): void {
  const { about, work } = JOBS[name], { time } = site;
  const unit = machine.addUnit(name, jobUnitText(name, `/usr/local/bin/${name}`));
  let variables: ReadonlyMap<string, string> | null = null, changedAt = "";
  const change = (next: typeof variables): void => {
    [variables, changedAt] = [next, time.clockText.slice(0, 19)];
    machine.files.close(name);
    machine.log(`systemd[1]: ${next === null ? "Stopped" : "Started"} ${name}.service.`, name);
  };
  const stop = (done: () => void): void => {
    change(null);
    done();
  };
  const service: Service = {
    about,
    unit,
    stop,
    kill: stop,
    state: () => `${variables === null ? "inactive (dead)" : "active (running)"} since ${changedAt}`,
    start(done) {
      const command = unit.start(time.nowMs);
      change(command.kind === "command" ? command.variables : null);
      done(variables !== null);
    },
  };
  machine.services.set(name, service);
  service.start(() => {});
  const turn = (): void => {
    if (variables !== null && machine.isOn) work(variables, machine, site);
    time.after(SECOND_MS, turn);
  };
  turn();
}

/** The commands of a crontab that are due in this minute. */
export function dueCommands(
  crontab: string,
  { clockText, unixSeconds }: Pick<Datacenter["time"], "clockText" | "unixSeconds">,
): readonly string[] {
  const [, month, day, hour, minute] = clockText.split(/\D/).map(Number);
  // 1970 began on a Thursday.
  const now = [minute!, hour!, day!, month!, (Math.floor(unixSeconds / 86_400) + 4) % 7];
  const includes = (field: string, value: number) =>
    field.split(",").some((part) => {
      const [, from = "0", to = part[0] === "*" ? "99" : from, step = "1"] =
        /^(?:\*|(\d+)(?:-(\d+))?)(?:\/(\d+))?$/.exec(part) ?? [, "-1", "-1"];
      return value >= Number(from) && value <= Number(to) && (value - Number(from)) % Number(step) === 0;
    });
  return crontab.split("\n").map((line) => line.trim().split(/\s+/))
    .filter((words) => words.length > now.length && now.every((value, at) => includes(words[at]!, value)))
    .map((words) => words.slice(now.length).join(" "));
}
