// Generates load with etcd's Go client (go_client/main.go), built against Debian's golang-etcd-server-dev.

import { existsSync } from "node:fs";
import { createInterface } from "node:readline";
import { spawn } from "node:child_process";
import { pathOf } from "../../command/project.js";
import { connectionCountOf, KEY_COUNT, type LoadResult, VALUE_BYTES } from "./load_client.ts";

const DEBIAN_GOPATH = "/usr/share/gocode";

export interface Round {
  readonly endpoint: string;
  readonly call: "put" | "read" | "serializableRead";
  readonly clientCount: number;
  readonly seconds: number;
  /**
   * For the Go client: the round ends after `randomCount` calls, with keys picked at random from `keyCount`.
   */
  readonly keys?: { readonly randomCount: number; readonly keyCount: number };
}

/** What only the Go client can do. */
export interface GoRound extends Omit<Round, "call"> {
  readonly call: Round["call"] | "readAllByValue";
  /** The CA file of an https:// endpoint. */
  readonly authority?: string;
  readonly keyCount?: number;
  readonly valueBytes?: number;
  /** Watches of all keys. The round ends when each has got the last put. */
  readonly watcherCount?: number;
}

export interface LoadClient<R = Round> {
  readonly name: string;
  /** Rejects when a call fails. */
  load(round: R): Promise<LoadResult & { readonly slowestMs?: number }>;
  close(): void;
}

/**
 * Builds and starts the client.
 * @returns an error message on failure.
 */
export async function startGoClient(): Promise<LoadClient<GoRound> | string> {
  if (!existsSync(`${DEBIAN_GOPATH}/src/go.etcd.io/etcd/clientv3`)) {
    return "install golang-go and golang-etcd-server-dev";
  }
  const folder = Deno.makeTempDirSync({ prefix: "flotilla-go-client-" }), program = `${folder}/load`;
  const failure = await build(program);
  if (failure !== null) {
    Deno.removeSync(folder, { recursive: true });
    return failure;
  }
  const child = spawn(program, { stdio: ["pipe", "pipe", "inherit"] });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    name: "etcd's Go client",
    async load(round) {
      const sizes = {
        connectionCount: connectionCountOf(round.clientCount, 1),
        keyCount: KEY_COUNT,
        valueBytes: VALUE_BYTES,
      };
      child.stdin.write(`${JSON.stringify({ ...sizes, ...round, ...round.keys })}\n`);
      const { done, value } = await lines.next();
      if (done) throw new Error("the Go client has ended; its error is above");
      return JSON.parse(value);
    },
    close() {
      child.kill();
      Deno.removeSync(folder, { recursive: true });
    },
  };
}

/** @returns the error, or null. */
async function build(program: string): Promise<string | null> {
  try {
    const { success, stderr } = await new Deno.Command("go", {
      args: ["build", "-o", program, pathOf("workers/tools/bench/go_client/main.go")],
      // The compiler is faster if it collects garbage less often.
      env: { GO111MODULE: "off", GOPATH: DEBIAN_GOPATH, GOFLAGS: "", GOGC: "800" },
    }).output();
    return success ? null : `go build failed: ${new TextDecoder().decode(stderr).trim()}`;
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return "install golang-go";
    throw error;
  }
}
