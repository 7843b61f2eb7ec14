// `cluster start` and `cluster run` as a user types them, on ports of their own.

import assert from "node:assert/strict";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { askRunner } from "#workers/tools/local_cluster/run/control_port.ts";
import { eventually, type MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { freePortRange, isFree } from "#workers/tools/local_members/ports.ts";
import { type Bench, runClusterWith } from "../support/tools.ts";

/** For nine members and the control port. */
const PORT_COUNT = 28;
export const ROOT_LOGIN = { name: "root", password: "p w:&" };

export const put = (url: string) => callMember(url, "/v3/kv/put", { key: btoa("x"), value: btoa("1") });
export const writes = (url: string) =>
  eventually(`a write at ${url}`, async () => (await put(url)).error === undefined || null);

/** Repeats a request until it succeeds, or fails with `done` because an earlier attempt has. */
export function retryRequest(
  url: string,
  path: string,
  body: object,
  done = /already exist/,
): Promise<boolean> {
  return eventually(path, async () => {
    const { error } = await callMember(url, path, body, { timeoutMs: 8_000 });
    if (error === undefined || done.test(error)) return true;
    throw new Error(error);
  });
}

export async function enableAuth(url: string): Promise<void> {
  await retryRequest(url, "/v3/auth/user/add", ROOT_LOGIN);
  await retryRequest(url, "/v3/auth/user/grant", { user: "root", role: "root" });
  await retryRequest(url, "/v3/auth/enable", {}, /user name is empty/);
}

export class Terminal {
  readonly firstPort = freePortRange(PORT_COUNT);
  readonly controlPort = this.firstPort + PORT_COUNT - 1;
  readonly #bench: Bench;
  readonly #env: Record<string, string>;

  constructor(bench: Bench, env: Record<string, string> = {}) {
    this.#bench = bench;
    this.#env = { ...env, GOREMAN_RPC_PORT: String(this.controlPort) };
  }

  /** The client URL of infraN. */
  url(number: number): string {
    return `http://127.0.0.1:${this.firstPort + 3 * (number - 1)}`;
  }

  cluster(...words: string[]): MemberProcess {
    return runClusterWith(this.#bench, words, this.#env);
  }

  start(...flags: string[]): MemberProcess {
    return this.cluster("start", "--first-port", String(this.firstPort), ...flags);
  }

  async ready(...flags: string[]): Promise<MemberProcess> {
    const runner = this.start(...flags);
    await runner.printed(/The cluster is ready[^]*Watch it/);
    return runner;
  }

  readonly run = (...words: string[]) => this.cluster("run", ...words).ended;

  /** The output of a command that must succeed. */
  readonly ok = async (...words: string[]): Promise<string> => {
    const { code, output } = await this.#ask(words);
    assert.equal(code, 0, output);
    return output;
  };

  async refuses(words: string[], reason: RegExp): Promise<void> {
    const { code, output } = await this.#ask(words);
    assert.match(output, reason);
    assert.equal(code, 1);
  }

  /** `cluster run` only passes its words on, unless they hold a login. So this saves a process. */
  #ask(words: string[]): Promise<{ code: number; output: string }> {
    if (words.some((word) => word.startsWith("--user"))) return this.run(...words);
    return askRunner(this.controlPort, words).then(
      (lines) => ({ code: 0, output: `${lines.join("\n")}\n` }),
      ({ message }) => ({ code: 1, output: `error: ${message}\n` }),
    );
  }

  async status(): Promise<LocalStatus> {
    return JSON.parse(await this.ok("status", "--json"));
  }

  openPorts(): number[] {
    return Array.from({ length: PORT_COUNT }, (_, at) => this.firstPort + at).filter((port) => !isFree(port));
  }

  /** The processes whose working directory is the test's folder. Empty except on Linux. */
  processes(): { pid: number; command: string }[] {
    if (Deno.build.os !== "linux") return [];
    return [...Deno.readDirSync("/proc")].flatMap(({ name }) => {
      try {
        if (Deno.readLinkSync(`/proc/${name}/cwd`) !== Deno.realPathSync(this.#bench.root)) return [];
        return [{ pid: Number(name), command: Deno.readTextFileSync(`/proc/${name}/cmdline`) }];
      } catch {
        return [];
      }
    });
  }

  async assertNothingLeft(): Promise<void> {
    await eventually("the end of all processes", async () => {
      assert.deepEqual([...this.processes(), ...this.openPorts()], []);
      return true;
    });
  }
}
