// `cluster start` and `cluster run` as a user types them, on ports of their own.

import assert from "node:assert/strict";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { eventually, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { freePortRange, isFree } from "#workers/tools/local_members/ports.ts";
import denoJson from "../../deno.json" with { type: "json" };
import type { Bench } from "../support/tools.ts";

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
    this.#env = { ...env, INIT_CWD: bench.root, GOREMAN_RPC_PORT: String(this.controlPort) };
  }

  /** The client URL of infraN. */
  url(number: number): string {
    return `http://127.0.0.1:${this.firstPort + 3 * (number - 1)}`;
  }

  cluster(...words: string[]): MemberProcess {
    const task = denoJson.tasks.cluster.command.split(" ").slice(1);
    const process = new MemberProcess(Deno.execPath(), [...task, ...words], this.#env);
    this.#bench.keep({ kill: () => process.kill("SIGTERM") });
    return process;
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
  async ok(...words: string[]): Promise<string> {
    const { code, output } = await this.run(...words);
    assert.equal(code, 0, output);
    return output;
  }

  async refuses(words: string[], reason: RegExp): Promise<void> {
    const { code, output } = await this.run(...words);
    assert.match(output, reason);
    assert.equal(code, 1);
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
