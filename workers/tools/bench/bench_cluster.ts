// Runs a Flotilla or etcd cluster for a benchmark, and measures its CPU time, memory and failover time.

import { pathToFileURL } from "node:url";
import { utf8 } from "#core/base/bytes.ts";
import { KV, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { closedEtcd } from "../local_members/closed_flags.ts";
import { GrpcClient } from "../local_members/grpc_client.ts";
import {
  eventually,
  freePorts,
  memberFlags,
  MemberProcess,
  type MemberSpec,
  withClient,
} from "../local_members/member_process.ts";
import { ETCD_PROGRAM, etcdName } from "./peer_etcd.ts";

const FAILOVER_PROBE_MS = 10;
/** Processor time and memory are read from /proc; elsewhere only speed is measured. */
const HAS_PROC = Deno.build.os === "linux";
/** The unit of processor time in /proc: the kernel's USER_HZ. */
const CLOCK_TICK_MS = 10;

export interface Product {
  readonly name: string;
  start(spec: MemberSpec): MemberProcess;
}

/** The member to which clients connect. */
export type Role = "leader" | "follower";

export const FLOTILLA: Product = { name: "flotilla", start: (spec) => MemberProcess.start(spec) };
export const ETCD: Product = {
  get name() {
    return etcdName();
  },
  start: (spec) => new MemberProcess(ETCD_PROGRAM, [...closedEtcd(), ...memberFlags(spec)]),
};

/** The member of another clone, with that clone's V8 flags and environment. */
export async function productOfClone({ name, root }: { name: string; root: string }): Promise<Product> {
  const launcher: typeof import("../../command/deno_arguments.js") = await import(
    pathToFileURL(`${root}/workers/command/deno_arguments.js`).href
  );
  const deno = Deno.execPath(), env = launcher.environmentOf("member");
  const args = ["run", ...launcher.denoArguments("member", deno)];
  return { name, start: (spec) => new MemberProcess(deno, [...args, ...memberFlags(spec)], env) };
}

export class BenchCluster {
  readonly product: Product;
  readonly specs: readonly MemberSpec[];
  readonly members: MemberProcess[];
  readonly #root = Deno.makeTempDirSync({ prefix: "flotilla-bench-" });

  /** @param extra further flags of each member. */
  constructor(product: Product, memberCount: number, extra: readonly string[] = []) {
    this.product = product;
    this.specs = memberSpecs(this.#root, memberCount).map((spec) => ({ ...spec, extra }));
    this.members = this.specs.map((spec) => product.start(spec));
  }

  async ready(): Promise<void> {
    await Promise.all(this.members.map((member) => member.ready()));
  }

  /** Starts a killed member again. */
  async restart(at: number): Promise<void> {
    this.members[at] = this.product.start(this.specs[at]!);
    await this.members[at].ready();
  }

  /** The leader's index in `members`. */
  leader(): Promise<number> {
    return eventually("a leader", async () => {
      for (const [at, { clientPort }] of this.specs.entries()) {
        const status = await withClient(
          `127.0.0.1:${clientPort}`,
          (client) => client.call(Maintenance.method.status, {}),
        );
        if (status.leader !== 0n && status.leader === status.header!.memberId) return at;
      }
      return null;
    });
  }

  leaderEndpoint(): Promise<string> {
    return this.endpointOf("leader");
  }

  async endpointOf(role: Role): Promise<string> {
    return (await this.endpointsOf(role))[0]!;
  }

  /** Of all members with this role, beginning with the leader's neighbour. */
  async endpointsOf(role: Role): Promise<string[]> {
    const leader = await this.leader();
    const followers = [...this.specs.slice(leader + 1), ...this.specs.slice(0, leader)];
    const specs = role === "leader" ? [this.specs[leader]!] : followers;
    return specs.map(({ clientPort }) => `127.0.0.1:${clientPort}`);
  }

  /** The store starts at revision 1, and each put adds one. */
  async putCount(): Promise<number> {
    const endpoint = await this.leaderEndpoint();
    const { header } = await withClient(endpoint, (client) => client.call(Maintenance.method.status, {}));
    return Number(header!.revision) - 1;
  }

  /** Processor time of all members since their starts. */
  processorMs(): number {
    if (!HAS_PROC) return NaN;
    return this.members.reduce((sum, { pid }) => {
      // The fields after the command's name, which may hold spaces: utime and stime are the 12th and 13th.
      const fields = Deno.readTextFileSync(`/proc/${pid}/stat`).replace(/^.*\) /, "").split(" ");
      return sum + (Number(fields[11]) + Number(fields[12])) * CLOCK_TICK_MS;
    }, 0);
  }

  /** @param figure VmRSS: now; VmHWM: the peak since the start. */
  residentMiB(figure: "VmRSS" | "VmHWM" = "VmRSS"): number {
    if (!HAS_PROC) return NaN;
    return Math.max(...this.members.map(({ pid }) => {
      const kib = new RegExp(`${figure}:\\s+(\\d+) kB`).exec(Deno.readTextFileSync(`/proc/${pid}/status`))
        ?.[1];
      return Number(kib) / 1024;
    }));
  }

  /** The time from killing the leader to the first put that another member acknowledges. */
  async gapMs(): Promise<number> {
    const leader = await this.leader();
    const other = this.specs[(leader + 1) % this.specs.length]!;
    const client = new GrpcClient(`127.0.0.1:${other.clientPort}`);
    try {
      await client.call(KV.method.put, { key: utf8("gap") });
      const begin = performance.now();
      await this.members[leader]!.kill();
      // A put that a follower has forwarded to the dead leader is lost, so a new one is sent every few
      // milliseconds.
      return await new Promise((resolve) => {
        const timer = setInterval(() => {
          client.call(KV.method.put, { key: utf8("gap") }, 20_000).then(() => {
            clearInterval(timer);
            resolve(performance.now() - begin);
          }, () => {});
        }, FAILOVER_PROBE_MS);
      });
    } finally {
      client.close();
    }
  }

  async dispose(): Promise<void> {
    await Promise.all(this.members.map((member) => member.kill()));
    Deno.removeSync(this.#root, { recursive: true });
  }
}

function memberSpecs(root: string, memberCount: number): MemberSpec[] {
  const ports = freePorts(memberCount);
  const initialCluster = ports.map(([, peer], i) => `infra${i + 1}=http://127.0.0.1:${peer}`).join(",");
  return ports.map(([clientPort, peerPort], i) => ({
    name: `infra${i + 1}`,
    clientPort,
    peerPort,
    dataDir: `${root}/infra${i + 1}`,
    initialCluster,
    token: "bench",
    state: "new",
  }));
}
