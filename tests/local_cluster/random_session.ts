// A seeded session with `cluster start`: random faults, membership changes, `auth enable` and restarts of the
// command. Every step succeeds or names its cause, every start gets ready or names its cause, and no process
// stays behind.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { askRunner } from "#workers/tools/local_cluster/run/control_port.ts";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { eventually, type MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { withBench } from "../support/tools.ts";
import { enableAuth, ROOT_LOGIN, Terminal } from "./terminal.ts";

const STEPS = [
  "add",
  "remove",
  "fail",
  "cut",
  "auth",
  "restart",
  "repair",
  "learner",
  "pause",
  "wipe",
] as const;
const CAUSE =
  /no leader|none is elected|is down|links are cut|quorum|last voter|too many learner|not enough started|lost its data|no link between|bypasses the relays/;

/** @returns what happened, one line for each step. */
export async function playSession(seed: number, stepCount: number, flags: string[] = []): Promise<string[]> {
  const random = new Prng(seed), history: string[] = [];
  await withBench(async (bench) => {
    const session = new Session(new Terminal(bench), flags, history);
    try {
      let isUp = await session.restart("SIGINT");
      for (let count = 0; isUp && count < stepCount; count++) {
        const names = (await session.status()).members.map(({ name }) => name);
        const [step, one, other, signal] = [
          random.pick(STEPS),
          random.pick(names),
          random.pick(names),
          random.pick(["SIGINT", "SIGKILL"] as const),
        ];
        if (step === "restart") isUp = await session.restart(signal);
        else if (step === "auth") await session.enableAuth();
        else if (step === "repair") await session.repair();
        else if (step === "cut") await session.run("cut", one, other);
        else if (step === "add") await session.run("add", "B");
        else if (step === "learner") await session.run("add", "--learner");
        else await session.run(step, one);
      }
      if (isUp) await session.restart("SIGINT");
      await session.stop("SIGINT");
    } catch (cause) {
      throw new Error(`seed ${seed}:\n${history.join("\n")}`, { cause });
    }
  });
  return history;
}

class Session {
  readonly #terminal: Terminal;
  readonly #flags: string[];
  readonly #history: string[];
  #runner: MemberProcess | null = null;
  #hasAuth = false;

  constructor(terminal: Terminal, flags: string[], history: string[]) {
    this.#terminal = terminal;
    this.#flags = flags;
    this.#history = history;
  }

  async status(): Promise<LocalStatus> {
    return JSON.parse((await askRunner(this.#terminal.controlPort, ["status", "--json"])).join("\n"));
  }

  async run(...words: string[]): Promise<boolean> {
    const asked = askRunner(this.#terminal.controlPort, words, { login: ROOT_LOGIN });
    const problem = await asked.then(() => null, (error: Error) => error.message);
    this.#history.push(`${words.join(" ")}: ${problem ?? "ok"}`);
    if (problem !== null) assert.match(problem, CAUSE);
    return problem === null;
  }

  async repair(): Promise<void> {
    const { members, wiped } = await this.status();
    await this.run("heal");
    for (const { name, running, paused } of members) {
      if (!wiped.includes(name) && (paused || !running)) await this.run("recover", name);
    }
  }

  async enableAuth(): Promise<void> {
    if (this.#hasAuth || !await this.run("wait")) return;
    await enableAuth(await this.#leaderUrl());
    this.#hasAuth = true;
    this.#history.push("auth enable");
  }

  async stop(signal: Deno.Signal): Promise<void> {
    await this.#runner?.kill(signal);
    await this.#terminal.assertNothingLeft();
  }

  /** @returns false if the cluster cannot start, which only the loss of data may cause. */
  async restart(signal: Deno.Signal): Promise<boolean> {
    const before = this.#runner && await this.status();
    await this.stop(signal);
    this.#history.push(`${signal}, start`);
    const runner = this.#runner = this.#terminal.start(...this.#flags);
    await runner.printed(/^The cluster is ready|^error: .*\n/m);
    if (!runner.output.includes("The cluster is ready")) {
      assert.ok(before?.wiped.length, runner.output);
      assert.match(runner.output, /^error: the data of .* is gone/m);
      return false;
    }
    if (before?.wiped.length === before?.members.length) this.#hasAuth = false;
    await eventually("a write, and the same members as in etcd's own list", async () => {
      const url = await this.#leaderUrl(), { members, unmanaged } = await this.status();
      const { token } = await callMember<{ token: string }>(url, "/v3/auth/authenticate", ROOT_LOGIN, {
        timeoutMs: 8_000,
      });
      assert.equal(token !== undefined, this.#hasAuth);
      assert.equal((await callMember(url, "/v3/kv/put", { key: btoa("x") }, { token })).error, undefined);
      const list = await callMember<{ members: { name?: string }[] }>(
        url,
        "/v3/cluster/member/list",
        {},
        { token },
      );
      assert.equal(list.members!.length, members.length + unmanaged.length);
      for (const { name } of members.filter(({ running }) => running)) {
        assert.ok(list.members!.some((one) => one.name === name));
      }
      return true;
    });
    return true;
  }

  #leaderUrl(): Promise<string> {
    return eventually("a leader", async () => {
      const { members, leader } = await this.status();
      return members.find(({ name }) => name === leader)?.clientUrl ?? null;
    });
  }
}
