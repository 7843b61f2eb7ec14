// The processes of a simulated machine, and what /proc says of them.

import { type Machine, MEMORY_BYTES } from "../machines/machine.ts";
import { isActive } from "../machines/service.ts";

const MIB = 1024 ** 2;
const SYSTEM_BYTES = 210 * MIB;

/** What `$!` gives for any job of the shell. */
export const JOB_PID = "20200";

export interface Process {
  readonly pid: number;
  readonly service: string;
  readonly name: string;
  readonly command: string;
  readonly bytes: number;
  /** Whether the process is blocked on disk I/O. */
  readonly isWaiting: boolean;
  end(how: "stop" | "kill", done: () => void): void;
}

export function processesOf({ services, etcd, cronJobs }: Machine): readonly Process[] {
  const ofServices = [...services].flatMap(([service, one], at): Process[] => {
    const command = one.unit.starts.at(-1)?.command;
    if (command === undefined || !isActive(one)) return [];
    const own = service === "etcd" ? etcd : null;
    return [{
      service,
      pid: 812 + 1_000 * at + 7 * one.unit.starts.length,
      end: (how, done) => one[how](done),
      name: command.program.split("/").at(-1)!,
      command: [command.program, ...command.argv].join(" "),
      bytes: own?.memoryBytes ?? 24 * MIB,
      isWaiting: own?.isBusy ?? false,
    }];
  });
  const ofCron = cronJobs.flatMap(({ command, running }, at) =>
    [...running].slice(0, 1).map((job): Process => ({
      service: "cron",
      pid: 20_114 + at,
      name: command.split(" ")[0]!,
      command,
      bytes: 18 * MIB,
      isWaiting: false,
      end(_, done) {
        job.interrupt();
        done();
      },
    }))
  );
  return [...ofServices, ...ofCron];
}

export function usedMemory(machine: Machine): number {
  return Math.min(MEMORY_BYTES, processesOf(machine).reduce((sum, { bytes }) => sum + bytes, SYSTEM_BYTES));
}

export function loadOf(machine: Machine): string {
  return (processesOf(machine).filter(({ isWaiting }) => isWaiting).length + 0.08).toFixed(2);
}

/** The contents of a file under /proc; undefined for any other path. */
export function procText(machine: Machine, path: string): string | undefined {
  if (!path.startsWith("/proc/")) return undefined;
  const sizes = (all: Record<string, number>) =>
    Object.entries(all).map(([name, bytes]) =>
      `${`${name}:`.padEnd(16)}${`${Math.round(bytes / 1024)}`.padStart(8)} kB\n`
    ).join("");
  const free = MEMORY_BYTES - usedMemory(machine), load = loadOf(machine);
  return new Map([
    ["/proc/meminfo", sizes({ MemTotal: MEMORY_BYTES, MemFree: free, MemAvailable: free, SwapTotal: 0 })],
    ["/proc/loadavg", `${load} ${load} ${load} 1/112 20113\n`],
    ...processesOf(machine).flatMap(({ pid, name, command, bytes, service }) => [
      [`/proc/${pid}/status`, `Name:\t${name}\nPid:\t${pid}\n${sizes({ VmRSS: bytes })}`] as const,
      [`/proc/${pid}/cmdline`, `${command}\n`] as const,
      [
        `/proc/${pid}/environ`,
        [...machine.services.get(service)?.unit.starts.at(-1)?.command.variables ?? []].map((pair) =>
          `${pair.join("=")}\n`
        ).join(""),
      ] as const,
    ]),
  ]).get(path);
}
