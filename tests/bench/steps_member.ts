// Measures one member's latency for small puts and, for Flotilla, its longest event loop turns.

import { wrap } from "comlink";
import {
  memberFlags,
  MemberProcess,
  type MemberSpec,
  TASK_ENV,
  taskArguments,
} from "#workers/tools/local_members/member_process.ts";
import type { HeavyWorker } from "./heavy_worker.ts";
import { PutWatch } from "./member_figures.ts";
import { noWebPages } from "#workers/tools/local_members/closed_flags.ts";
import { ETCD_PROGRAM } from "#workers/tools/bench/peer_etcd.ts";

/** A request's background work may continue briefly after its response. */
const AFTERMATH_MS = 300;
/** Some of this would take etcd minutes. */
const PATIENCE_MS = 30_000;
const TURN_WATCH = import.meta.resolve("./turn_watch.ts");

export type Start = (spec: MemberSpec) => MemberProcess;

/** Prints the turns of its event loop that take long. */
export const startOurs: Start = (spec) =>
  new MemberProcess(Deno.execPath(), [
    // Only with all permissions may a process read its own times.
    ...taskArguments().filter((argument) => !/^--(allow|ignore)-/.test(argument))
      .toSpliced(1, 0, "--allow-all", `--preload=${TURN_WATCH}`),
    ...memberFlags(spec),
  ], TASK_ENV);

/** This benchmark measures the JSON gateway, so that stays on. */
export const startEtcd: Start = (spec) =>
  new MemberProcess(ETCD_PROGRAM, [...noWebPages(), ...memberFlags(spec)]);

/** In milliseconds, by what was going on. */
export class StepFigures {
  readonly slowestPuts = new Map<string, number>();
  /**
   * The processor time of the member's main thread while such a put waited. Only for ours, which has one
   * thread.
   */
  readonly mostWork = new Map<string, number>();
  /** In processor time, too. */
  readonly longestTurns = new Map<string, number>();

  /**
   * Measures small puts beside some work.
   * @param the members of which turns are measured. The first one gets the puts.
   */
  async measure(
    what: string,
    { endpoint, members }: { readonly endpoint: string; readonly members: readonly MemberProcess[] },
    work: () => Promise<unknown>,
  ): Promise<void> {
    const before = members.map(({ output }) => output.length);
    const watch = new PutWatch(endpoint, members[0]!.pid);
    await Promise.race([work(), ...members.map(unexpectedEnd)]);
    await new Promise((resolve) => setTimeout(resolve, AFTERMATH_MS));
    const slowestMs = await watch.slowestMs();
    const turnMs = Math.max(...members.map(({ output }, i) => longestTurn(output.slice(before[i]))));
    this.slowestPuts.set(what, slowestMs);
    this.longestTurns.set(what, turnMs);
    this.mostWork.set(what, watch.mostWorkMs);
    console.error(
      `${what}: ${slowestMs.toFixed(0)} ms, of work ${
        watch.mostWorkMs.toFixed(0)
      } ms, in a turn ${turnMs} ms`,
    );
  }
}

async function unexpectedEnd(member: MemberProcess): Promise<never> {
  const { output } = await member.ended;
  throw new Error(`a member ended:\n${output.slice(-5_000)}`);
}

function longestTurn(output: string): number {
  return Math.max(0, ...[...output.matchAll(/a turn of (\d+) ms/g)].map(([, ms]) => Number(ms)));
}

/** Runs the works of `heavy_works.ts` on a thread. */
export class HeavyThread {
  #worker = newWorker();
  #calls = wrap<HeavyWorker>(this.#worker);

  prepare(endpoint: string, what: string, keyCount: number): Promise<void> {
    return this.#calls.prepare(endpoint, what, keyCount).catch((error) => reportError(what, error));
  }

  /** Gives up what takes too long. */
  async run(endpoint: string, what: string, keyCount: number): Promise<void> {
    const timeout = Promise.withResolvers<true>();
    const timer = setTimeout(() => timeout.resolve(true), PATIENCE_MS);
    const running = this.#calls.run(endpoint, what, keyCount).catch((error) => reportError(what, error));
    const isLate = await Promise.race([running, timeout.promise]);
    clearTimeout(timer);
    if (!isLate) return;
    console.error(`gave up after ${PATIENCE_MS} ms: ${what}`);
    this.end();
    this.#worker = newWorker();
    this.#calls = wrap<HeavyWorker>(this.#worker);
  }

  end(): void {
    this.#worker.terminate();
  }
}

/** etcd rejects some requests that it cannot finish in time. */
function reportError(what: string, error: Error): void {
  console.error(`refused: ${what}: ${error.message}`);
}

function newWorker(): Worker {
  return new Worker(import.meta.resolve("./heavy_worker.ts"), { type: "module" });
}
