// Three etcd members whose links can be cut: by our relays, or by the iptables command that the page prints.

import assert from "node:assert/strict";
import { type ChildProcess, execSync, spawn } from "node:child_process";
import { once } from "node:events";
import { rmSync } from "node:fs";
import type { MemberId } from "#core/base/ids.ts";
import { equivalentCommand } from "#core/cluster/actions/action_rows.ts";
import { parsePlacement } from "#core/cluster/sites/placement_text.ts";
import { startTemporaryCluster } from "#workers/tools/local_cluster/managed/temporary_cluster.ts";

export const FOUNDERS = [1, 2, 3];
/** Has an address, but is neither added nor started. */
export const SPARE = 4;

export interface Testbed {
  clientUrl(member: number): string;
  peerUrl(member: number): string;
  change(verb: "cut" | "mend", links: readonly (readonly [from: number, to: number])[]): void;
  start(member: number): void;
  /** Kills the member and deletes its data. */
  wipe(member: number): Promise<void>;
  isRunning(member: number): boolean;
}

export async function behindRelays(etcd: string): Promise<Testbed> {
  const parsed = parsePlacement("3");
  assert(parsed.ok);
  const cluster = await startTemporaryCluster(parsed.placement, {
    etcd,
    flags: ["--enable-grpc-gateway=true"],
  });
  await cluster.reserve();
  const name = (member: number) => `infra${member}` as MemberId;
  return {
    clientUrl: (member) => cluster.member(name(member)).clientUrl,
    peerUrl: (member) => cluster.member(name(member)).peerUrl,
    change: (kind, links) =>
      links.forEach(([from, to]) => cluster.network.apply({ kind, from: name(from), to: name(to) })),
    start: (member) => cluster.startMember(name(member)),
    wipe: (member) => cluster.act([{ kind: "wipe", member: name(member) }]),
    isRunning: (member) => cluster.isRunning(name(member)),
  };
}

/** Gives each member a network namespace. The caller must be in a private network itself. */
export async function behindPacketFilters(etcd: string): Promise<Testbed> {
  const sh = (line: string) => execSync(`set -e; PATH=$PATH:/usr/sbin; ${line}`, { encoding: "utf8" });
  assert.equal(sh("ip route"), "", "this is not a private network");
  const address = (member: number) => `10.99.0.${member}`;
  const clientUrl = (member: number) => `http://${address(member)}:2379`;
  const peerUrl = (member: number) => `http://${address(member)}:2380`;
  const folder = Deno.makeTempDirSync();
  const enter = new Map<number, string>(), processes = new Map<number, ChildProcess>();
  sh(`ip link add hub type bridge; ip addr add ${address(100)}/24 dev hub; ip link set hub up`);
  for (const member of [...FOUNDERS, SPARE]) {
    const { pid, stdout } = spawn("unshare", ["--net", "sh", "-c", "echo ready; exec sleep infinity"]);
    await once(stdout, "data");
    enter.set(member, `nsenter --net --target ${pid}`);
    sh(`ip link add v${member} type veth peer name eth0 netns ${pid}; ip link set v${member} master hub up`);
    for (const words of [`addr add ${address(member)}/24 dev eth0`, "link set eth0 up", "link set lo up"]) {
      sh(`${enter.get(member)} ip ${words}`);
    }
  }
  const start = (member: number) => {
    const peers = member === SPARE ? [...FOUNDERS, SPARE] : FOUNDERS;
    const [program, ...args] = [
      ...enter.get(member)!.split(" "),
      etcd,
      `--name=infra${member}`,
      `--data-dir=${folder}/${member}`,
      `--listen-client-urls=${clientUrl(member)}`,
      `--advertise-client-urls=${clientUrl(member)}`,
      `--listen-peer-urls=${peerUrl(member)}`,
      `--initial-advertise-peer-urls=${peerUrl(member)}`,
      `--initial-cluster=${peers.map((peer) => `infra${peer}=${peerUrl(peer)}`)}`,
      `--initial-cluster-state=${member === SPARE ? "existing" : "new"}`,
    ];
    processes.set(
      member,
      spawn(program!, args, { stdio: "ignore" }).on("exit", () => processes.delete(member)),
    );
  };
  FOUNDERS.forEach(start);
  return {
    clientUrl,
    peerUrl,
    start,
    change: (verb, links) =>
      void sh(
        links.map(([from, to]) => `${enter.get(to)} ${equivalentCommand(verb, [address(from)])}`).join("\n"),
      ),
    wipe: async (member) => {
      const child = processes.get(member)!;
      child.kill("SIGKILL");
      await once(child, "exit");
      rmSync(`${folder}/${member}`, { recursive: true });
    },
    isRunning: (member) => processes.has(member),
  };
}
