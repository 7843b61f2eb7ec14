// A reader's terminal: an empty folder, with the programs of one etcd release on the PATH.

import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { dirname } from "node:path";
import { freePortRange } from "#workers/tools/local_members/ports.ts";
import { waitFor } from "#workers/tools/run/real_cluster.ts";

export type Variables = Readonly<Record<string, string>>;

/** Its name and addresses, in the variables of the printed commands. */
export function newMachine(name: string) {
  const port = freePortRange(2);
  return {
    NAME: name,
    CLIENT_URL: `http://127.0.0.1:${port}`,
    PEER_URL: `http://127.0.0.1:${port + 1}`,
  };
}

export class EtcdShell implements AsyncDisposable {
  readonly #folder = Deno.makeTempDirSync();
  readonly #path: string;
  readonly #jobs: Job[] = [];

  constructor(etcd: string) {
    this.#path = (etcd.includes("/") ? `${dirname(etcd)}:` : "") + Deno.env.get("PATH");
  }

  start(command: string, variables: Variables = {}): Job {
    const env = { PATH: this.#path, ...variables };
    const job = new Job(
      spawn("bash", ["-uc", `exec ${command}`], {
        cwd: this.#folder,
        env,
        stdio: ["ignore", "pipe", "pipe"],
      }),
    );
    this.#jobs.push(job);
    return job;
  }

  /** Fails unless the command succeeds. */
  async run(command: string, variables: Variables = {}): Promise<string> {
    const job = this.start(command, variables);
    assert.equal(await job.code, 0, `${command}\n${job.output}`);
    return job.output;
  }

  /** For commands that must wait for the cluster. */
  async retry(command: string, variables: Variables = {}): Promise<string> {
    let job!: Job;
    const succeeded = await waitFor(async () => await (job = this.start(command, variables)).code === 0);
    assert(succeeded, `${command}\n${job.output}`);
    return job.output;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#jobs.map((job) => job.stop("SIGKILL")));
    Deno.removeSync(this.#folder, { recursive: true });
  }
}

class Job {
  output = "";
  readonly code: Promise<number | null>;
  readonly #child: ChildProcess;

  constructor(child: ChildProcess) {
    this.#child = child;
    for (const stream of [child.stdout!, child.stderr!]) stream.on("data", (text) => this.output += text);
    this.code = new Promise((resolve) => child.on("close", resolve));
  }

  async prints(pattern: RegExp): Promise<void> {
    await waitFor(() => pattern.test(this.output));
    assert.match(this.output, pattern);
  }

  async stop(signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<void> {
    this.#child.kill(signal);
    await this.code;
  }
}
