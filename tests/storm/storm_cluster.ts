// A storm's cluster: the launcher and the relays of `flotilla cluster`, and a few more faults.

import { fileURLToPath } from "node:url";
import type { MemberId } from "#core/base/ids.ts";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { Cluster } from "#core/member/wire/gen/rpc_pb.ts";
import { denoFlags } from "#workers/command/deno_arguments.js";
import { LocalCluster } from "#workers/tools/local_cluster/managed/local_cluster.ts";
import { ownFlags, PORTS_PER_MEMBER } from "#workers/tools/local_cluster/processes/members.ts";
import { partsOf } from "#workers/tools/local_cluster/managed/placed_cluster.ts";
import { whyNotAllServing } from "#workers/tools/local_cluster/client/probes.ts";
import { describeFailures, startProcesses } from "#workers/tools/local_cluster/managed/startup.ts";
import { waitFor } from "#workers/tools/local_cluster/client/waiting.ts";
import { eventually, withClient } from "#workers/tools/local_members/member_process.ts";
import { freePortRange } from "#workers/tools/local_members/ports.ts";
import { SHORT_TIMER_FLAGS } from "../support/tools.ts";
import type { Defect } from "./storm_member.ts";

const START = { timeoutMs: 60_000 };
const MEMBER = [
  ...[Deno.execPath(), "run", ...denoFlags("member")],
  fileURLToPath(new URL("storm_member.ts", import.meta.url)),
];
const PROGRESS_FLAG = "--watch-progress-notify-interval=200ms";
/** A member that was away for a second catches up from a snapshot. */
const SNAPSHOT_FLAGS = ["--snapshot-count=200", "--snapshot-catchup-entries=50"];

/** The first members are these programs instead of Flotilla's. */
export interface RealEtcd {
  readonly count: number;
  /** Assigned to members round-robin. Flotilla's members use the release of the first program. */
  readonly programs: readonly string[];
}

export interface Programs {
  /** What is wrong with Flotilla's members. */
  readonly defect: Defect | null;
  /** The release that they emulate, unless some members are real etcd. */
  readonly release: string;
  readonly etcd: RealEtcd | null;
}

export class StormCluster extends LocalCluster {
  /** The log lines of the members that are a real etcd. */
  readonly etcdLines: readonly string[];
  /** The messages that leaders have delayed, and the snapshots that members have installed. */
  readonly counts: Readonly<Record<"pacedAppends" | "pacedReads" | "snapshots", number>>;
  readonly #programs: Programs;
  /** The release that Flotilla's members emulate. */
  readonly emulated: string;
  /** Members that have been replaced, and so join the cluster instead of founding it. */
  readonly #replaced = new Set<string>();

  private constructor(size: number, programs: Programs) {
    const etcdLines: string[] = [], counts = { pacedAppends: 0, pacedReads: 0, snapshots: 0 };
    super(partsOf(placementOf([size], () => 0), {
      etcd: null,
      flags: SHORT_TIMER_FLAGS,
      firstPort: freePortRange(size * PORTS_PER_MEMBER),
      folder: Deno.makeTempDirSync({ prefix: "flotilla-storm-" }),
      isColoured: false,
      write(line) {
        const [, number, text] = /etcd(\d) \| (.*)/.exec(line) ?? [];
        if (Number(number) <= (programs.etcd?.count ?? 0)) etcdLines.push(text!);
        const [, appends = 0, reads = 0] = /paced (\d+) appends and (\d+) reads/.exec(line) ?? [];
        counts.pacedAppends += Number(appends);
        counts.pacedReads += Number(reads);
        if (/"applied snapshot"/.test(line)) counts.snapshots += 1;
      },
    }));
    this.etcdLines = etcdLines;
    this.counts = counts;
    this.#programs = programs;
    this.emulated = programs.etcd === null ? programs.release : releaseOf(programs.etcd.programs[0]!);
  }

  static async start(size: number, programs: Programs): Promise<StormCluster> {
    const cluster = new StormCluster(size, programs);
    try {
      const failed = await startProcesses(cluster, cluster.runner.names, START);
      if (failed.length > 0) throw new Error(describeFailures(cluster, failed));
      return cluster;
    } catch (error) {
      await cluster.close();
      throw error;
    }
  }

  get size(): number {
    return this.members.length;
  }

  /** The members as actions name them. */
  get ids(): readonly MemberId[] {
    return this.members.map(({ name }) => name as MemberId);
  }

  endpoint(at: number): string {
    return new URL(this.members[at]!.clientUrl).host;
  }

  runs(at: number): boolean {
    return this.isRunning(this.ids[at]!);
  }

  /** @throws with the last output of each member that has ended. */
  expectAllRunning(): void {
    const ended = this.members.filter((_, at) => !this.runs(at)).map(({ process }) => process);
    if (ended.length > 0) throw new Error(describeFailures(this, ended));
  }

  /** Unlike those of a local cluster, a storm's members can be different programs. */
  override startMember(name: string): void {
    const member = this.member(name);
    const flags = ownFlags({ ...member, isFounder: !this.#replaced.has(name) }, this.members);
    const command = [...this.#commandOf(this.members.indexOf(member)), ...flags];
    this.runner.define({ name: member.process, command });
    const problem = this.runner.start(member.process);
    if (problem !== null) throw new Error(problem.text ?? problem);
  }

  #commandOf(at: number): readonly string[] {
    const { etcd, defect } = this.#programs;
    const flags = this.template!.flags.filter((flag) => !flag.startsWith("--experimental-flotilla"));
    if (etcd !== null && at < etcd.count) return [etcd.programs[at % etcd.programs.length]!, ...flags];
    const own = [`--etcd-release=${this.emulated}`, PROGRESS_FLAG];
    return [...MEMBER, defect ?? "none", ...flags, ...own, ...(etcd === null ? SNAPSHOT_FLAGS : [])];
  }

  /** Starts the member and waits until it serves clients. */
  async restart(at: number): Promise<void> {
    const member = this.members[at]!;
    this.startMember(member.name);
    await waitFor(member.name, () => {
      if (!this.runs(at)) throw new Error(describeFailures(this, [member.process]));
      return whyNotAllServing([member]);
    }, START);
  }

  /** The member may have stopped already, for a full disk. */
  async kill(at: number): Promise<void> {
    await this.runner.stop(this.members[at]!.process, "SIGKILL");
  }

  /** Closes every connection to the member's peer port; new ones may be made at once. */
  async resetConnections(at: number): Promise<void> {
    const member = this.members[at]!;
    this.network.disconnect(member.name);
    await this.network.connect(member, () => this.runner.pidOf(member.process));
  }

  /** A file-size limit on the running process: its next write to a longer file fails, as on a full disk. */
  async limitFiles(at: number, bytes: number): Promise<void> {
    const pid = this.runner.pidOf(this.members[at]!.process);
    if (pid === undefined) return;
    await new Deno.Command("prlimit", { args: [`--pid=${pid}`, `--fsize=${bytes}`] }).output();
  }

  /**
   * The disk is lost: the member is removed, and another is added on an empty disk, as an operator has to do.
   */
  async replace(at: number): Promise<void> {
    const member = this.members[at]!;
    await this.kill(at);
    const helper = this.members.findIndex((_, place) => place !== at && this.runs(place));
    const ask = <T>(what: string, call: (endpoint: string) => Promise<T>) =>
      eventually(what, () => call(this.endpoint(helper)));
    const { members } = await ask(
      "the members",
      (endpoint) => withClient(endpoint, (client) => client.call(Cluster.method.memberList, {})),
    );
    const oldMember = members.find(({ name }) => name === member.name);
    const list = (endpoint: string) =>
      withClient(endpoint, (client) => client.call(Cluster.method.memberList, {}));
    if (oldMember !== undefined) {
      // Repeated when an answer was lost, or when the cluster refused because another change is in progress.
      await ask("the removal", async (endpoint) => {
        await withClient(endpoint, (client) => client.call(Cluster.method.memberRemove, { ID: oldMember.ID }))
          .catch(() => {});
        return (await list(endpoint)).members.every(({ ID }) => ID !== oldMember.ID) || null;
      });
    }
    const { peerUrl } = member;
    await ask("the addition", async (endpoint) => {
      await withClient(endpoint, (client) => client.call(Cluster.method.memberAdd, { peerURLs: [peerUrl] }))
        .catch(() => {});
      return (await list(endpoint)).members.some(({ peerURLs }) => peerURLs.includes(peerUrl)) || null;
    });
    Deno.removeSync(member.dataDir, { recursive: true });
    this.#replaced.add(member.name);
    await this.restart(at);
  }

  override async close(): Promise<void> {
    await Promise.all([this.runner.stopAll("SIGKILL"), super.close()]);
    Deno.removeSync(this.template!.folder, { recursive: true });
  }
}

/** "3.5" */
function releaseOf(program: string): string {
  const { stdout } = new Deno.Command(program, { args: ["--version"] }).outputSync();
  return /etcd Version: (3\.\d+)/.exec(new TextDecoder().decode(stdout))![1]!;
}
