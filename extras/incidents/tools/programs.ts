// The commands of a real drill's shell that run inside the drill process, such as systemctl and journalctl.

import { nc, ping } from "../core/shell/network_programs.ts";
import { regExpOf } from "../core/shell/patterns.ts";
import { printLines, type ProgramRun, readOptions } from "../core/shell/program.ts";
import { journalctl, systemctl } from "../core/shell/service_programs.ts";
import type { RealMachine } from "./real_machine.ts";
import type { RealDatacenter } from "./real_datacenter.ts";
import { pause } from "./real_time.ts";

export interface Call {
  readonly machine: string;
  readonly args: readonly string[];
  readonly out: (line: string) => void;
  readonly error: (line: string) => void;
  /** Aborted when the reader of the answer is gone. */
  readonly gone: AbortSignal;
}

/** @returns the exit status. */
export type Program = (call: Call) => Promise<number>;

/** Runs one of the simulated shell's programs in real time. */
async function runHere(run: ProgramRun, { out, error, gone }: Call): Promise<number> {
  while (!gone.aborted) {
    const next = run.next();
    if (next.done === true) return next.value ?? 0;
    const step = next.value;
    if (step.kind === "print") (step.stream === "out" ? out : error)(step.text);
    else if (step.kind === "until") await new Promise<void>(step.begin);
    else if (step.kind === "wait") await pause(step.ms);
    else throw new Error(`no program of a real machine takes the step ${step.kind}`);
  }
  return 0;
}

/** The programs that show and change the machines of a drill. */
export function machinePrograms(site: RealDatacenter): Readonly<Record<string, Program>> {
  const world = { site };
  const shared =
    (
      program: (call: { world: typeof world; machine: RealMachine; args: readonly string[] }) => ProgramRun,
    ): Program =>
    (call) => runHere(program({ world, machine: site.machine(call.machine)!, args: call.args }), call);
  const pgrep = shared(function* ({ machine, args }) {
    const { has, rest: [pattern = ""] } = readOptions(args);
    const found = [...machine.processes].filter(([name, { pid }]) =>
      pid !== null && regExpOf(pattern)?.test(name)
    );
    yield* printLines(found.map(([name, { pid }]) => has("a", "l") ? `${pid} ${name}` : `${pid}`));
    return Number(found.length === 0);
  });
  return {
    systemctl: shared(systemctl),
    journalctl: shared(journalctl),
    pgrep,
    pidof: pgrep,
    dmesg: shared(({ machine }) => printLines(machine.kernelLines.map(({ at, text }) => `[${at}] ${text}`))),
    ...site.peerSwitch === null ? {} : { ping: shared(ping), nc: shared(nc) },
  };
}
