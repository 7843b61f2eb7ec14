// A fixture for tests that start processes. It provides a temporary folder, and always stops the processes.

import { stripVTControlCharacters } from "node:util";
import denoJson from "../../deno.json" with { type: "json" };
import { denoArguments } from "#workers/command/deno_arguments.js";
import { MemberProcess } from "#workers/tools/local_members/member_process.ts";

export { has, LINUX, toolTest } from "./programs.ts";

/**
 * Short timers, for a single member and for tests that are ready for an election at any time. A busy machine
 * can hold a member back for longer than this, and a write that was forwarded to a deposed leader times out.
 */
export const SHORT_TIMER_FLAGS = ["--heartbeat-interval", "20", "--election-timeout", "200"];

/**
 * Starts processes, and always ends them all; has a directory that is removed afterwards. If a member crashed,
 * this fails with the member's error, where its clients would only report a broken connection.
 */
export async function withBench(body: (bench: Bench) => Promise<void>): Promise<void> {
  const bench = new Bench();
  let failure: { readonly cause: unknown } | undefined;
  try {
    await body(bench);
  } catch (cause) {
    failure = { cause };
  }
  await bench.dispose();
  const [crash] = bench.crashes;
  if (crash !== undefined) throw new Error(`a member crashed: ${crash}`, failure);
  if (failure !== undefined) throw failure.cause;
}

export class Bench {
  readonly root = Deno.makeTempDirSync({ prefix: "flotilla-tcp-" });
  readonly #started: { kill(): Promise<unknown> }[] = [];
  readonly #members: MemberProcess[] = [];

  /** Starts a Flotilla member with the same command as its Deno task. */
  member(flags: readonly string[], env?: Record<string, string>): MemberProcess {
    const member = this.keep(MemberProcess.withFlags(flags, env));
    this.#members.push(member);
    return member;
  }

  /** The uncaught errors of members, with their stacks. */
  get crashes(): string[] {
    return this.#members.flatMap(({ output }) =>
      /^error: (Uncaught .*)/ms.exec(stripVTControlCharacters(output))?.[1] ?? []
    );
  }

  /** Starts an arbitrary program. */
  run(command: string, args: readonly string[], env?: Record<string, string>): MemberProcess {
    return this.keep(new MemberProcess(command, args, env));
  }

  keep<T extends { kill(): Promise<unknown> }>(started: T): T {
    this.#started.push(started);
    return started;
  }

  async dispose(): Promise<void> {
    await Promise.all(this.#started.map((started) => started.kill()));
    Deno.removeSync(this.root, { recursive: true });
  }
}

/** Flags of a member, without those that name the other members. */
export function baseMemberFlags(
  bench: Bench,
  name: string,
  [clientPort, peerPort]: readonly [number, number],
  ...more: readonly string[]
): string[] {
  const client = `http://127.0.0.1:${clientPort}`, peer = `http://127.0.0.1:${peerPort}`;
  // deno-fmt-ignore
  return [
    "--name", name,
    "--data-dir", `${bench.root}/${name}`,
    "--listen-client-urls", client,
    "--advertise-client-urls", client,
    "--listen-peer-urls", peer,
    "--initial-advertise-peer-urls", peer,
    ...more,
  ];
}

/** A single member that serves clients at the port. */
export function singleMemberFlags(bench: Bench, name: string, ports: readonly [number, number]): string[] {
  return baseMemberFlags(bench, name, ports, "--initial-cluster", `${name}=http://127.0.0.1:${ports[1]}`);
}

/**
 * Runs `deno task cluster` in the temporary folder. It is stopped with SIGTERM, so that it stops its own
 * children.
 */
export function runCluster(bench: Bench, ...args: readonly string[]): MemberProcess {
  return runClusterWith(bench, args, {});
}

export function runClusterWith(
  bench: Bench,
  args: readonly string[],
  env: Record<string, string>,
): MemberProcess {
  // `cluster run` only talks to a runner. ./flotilla starts it without the launcher too.
  const command = args.includes("run") && !args.includes("exec")
    ? ["run", ...denoArguments("cluster", Deno.execPath())]
    : denoJson.tasks.cluster.command.split(" ").slice(1);
  const runner = new MemberProcess(Deno.execPath(), [...command, ...args], { ...env, INIT_CWD: bench.root });
  bench.keep({ kill: () => runner.kill("SIGTERM") });
  return runner;
}
