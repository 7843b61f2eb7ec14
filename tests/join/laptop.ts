// A machine on which members are started with --host and --join, each in a folder of the test's choice.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { KV, Lease } from "#core/member/wire/gen/rpc_pb.ts";
import { ApiClient } from "#workers/deno/client/api_client.ts";
import { ClusterAdmin } from "#workers/deno/client/cluster_admin.ts";
import { type MemberProcess, taskArguments } from "#workers/tools/local_members/member_process.ts";
import { freePortRange } from "#workers/tools/local_members/ports.ts";
import { type Bench, withBench } from "../support/tools.ts";

/** Joining members take every tenth port from here. The tests of a process run one at a time. */
export const PORT = freePortRange(50);
export const FIRST = `localhost:${PORT}`;

export class Laptop {
  readonly bench: Bench;
  readonly admin: ClusterAdmin;

  constructor(bench: Bench) {
    this.bench = bench;
    this.admin = this.adminAt(PORT);
  }

  /** @param flags separated by spaces. */
  member(flags: string, folder = "home"): MemberProcess {
    Deno.mkdirSync(`${this.bench.root}/${folder}`, { recursive: true });
    const command = [Deno.execPath(), ...taskArguments(), ...flags.split(" ").filter(Boolean)];
    return this.bench.run("sh", ["-c", 'cd "$0" && exec "$@"', `${this.bench.root}/${folder}`, ...command]);
  }

  first(flags = ""): Promise<MemberProcess> {
    return serving(this.member(`--host ${FIRST} ${flags}`));
  }

  join(flags = "", folder?: string): Promise<MemberProcess> {
    return serving(this.member(`--join ${FIRST} ${flags}`, folder));
  }

  /** The output of a start that must fail, and leave its folder empty. */
  async refused(flags = `--join ${FIRST}`): Promise<string> {
    const { code, output } = await failure(this.member(flags, "empty"));
    assert.equal(code, 1, output);
    assert.deepEqual(this.files("empty"), []);
    return output;
  }

  files(folder = "home"): string[] {
    return [...Deno.readDirSync(`${this.bench.root}/${folder}`)].map(({ name }) => name).sort();
  }

  adminAt(port: number): ClusterAdmin {
    const admin = new ClusterAdmin(new ApiClient([`http://127.0.0.1:${port}`]));
    this.bench.keep({ kill: async () => admin.close() });
    return admin;
  }

  /** Such as "default infra2(learner)". */
  async roster(): Promise<string> {
    assert(await this.admin.hasQuorum());
    return (await this.admin.list()).map(({ name, isLearner }) => name + (isLearner ? "(learner)" : ""))
      .sort().join(" ");
  }

  async put(key: string): Promise<void> {
    await this.admin.client.call(KV.method.put, { key: utf8(key), value: utf8("7") });
  }

  async keyCountAt(port: number): Promise<number> {
    const all = { key: new Uint8Array(1), rangeEnd: new Uint8Array(1) };
    return (await this.adminAt(port).client.call(KV.method.range, all, true)).kvs.length;
  }

  async leaseCount(): Promise<number> {
    return (await this.admin.client.call(Lease.method.leaseLeases, {}, true)).leases.length;
  }
}

export async function serving(member: MemberProcess): Promise<MemberProcess> {
  await member.printed(/Watch it: .*\n/);
  return member;
}

/** Fails, instead of waiting for ever, if the member starts after all. */
export async function failure(member: MemberProcess) {
  await member.printed(/^error: |Watch it: /m);
  assert.match(member.output, /^error: /m);
  return await member.ended;
}

export function laptopTest(name: string, body: (laptop: Laptop) => Promise<void>): void {
  const fn = () => withBench((bench) => body(new Laptop(bench)));
  Deno.test({ name, ignore: Deno.build.os === "windows", sanitizeOps: false, sanitizeResources: false, fn });
}
