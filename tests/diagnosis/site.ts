// What the search for harmful advice needs from a set of machines, whether modelled or real.

import assert from "node:assert/strict";
import { fromUtf8 } from "#core/base/bytes.ts";
import { type DiskImage, filesOf, withOps } from "#core/base/disk.ts";
import type { Way } from "#core/etcd/diagnosis/evidence.ts";
import { type MemberConfig, parseCommandLine } from "#core/etcd/flags/flags.ts";
import { forcedCluster } from "#core/etcd/start/force_cluster.ts";
import { memberOptions } from "#core/etcd/start/member_options.ts";
import type { MemberInfo, Output } from "#core/member/io.ts";
import { rangeRequest } from "#core/member/kv/requests.ts";
import { Member, type Recovery } from "#core/member/member.ts";
import { logIdentity } from "#core/member/wal/log_identity.ts";

export interface Machine {
  readonly name: string;
  /** For its next start. */
  flags: Record<string, string>;
  /** Those that made its data directory. */
  firstFlags: Record<string, string>;
  isGone: boolean;
}

export interface Advice {
  readonly kind: string;
  readonly isMistake: boolean;
  readonly text: string;
  readonly ways: readonly Pick<Way, "steps" | "loses">[];
}

export type Change =
  | { kind: "add"; url: string; isLearner?: boolean }
  | { kind: "remove"; id: string }
  | { kind: "update"; id: string; url: string };

export interface Site {
  /** A machine's flags for an address that was never used. */
  newAddress(name: string): Record<string, string>;
  /** Resolves when the member runs or has refused to. */
  start(machine: Machine): Promise<void>;
  stop(machine: Machine): Promise<void>;
  runs(machine: Machine): boolean;
  /** Lets elections and replication run to their end, or with `isBrief` only some of the way. */
  settle(isBrief?: boolean): Promise<void>;
  /** Waits for as long as a member does before it advises a recovery. */
  stall?(): Promise<void>;
  /** What a running member logs now, or the last words of one that has stopped by itself. */
  adviceOf(machine: Machine): Promise<readonly Advice[]>;
  /** @returns whether it was acknowledged. */
  put(machine: Machine, key: string): Promise<boolean>;
  change(machine: Machine, change: Change): Promise<boolean>;
  membersOf(machine: Machine): Promise<readonly MemberInfo[]>;
  /** Null without a data directory. */
  diskOf(machine: Machine): DiskImage | null;
  setDisk(machine: Machine, image: DiskImage | null): void;
}

export const urlOf = ({ flags }: Machine) => flags["initial-advertise-peer-urls"]!;
export const listOf = (machines: readonly Machine[]) =>
  machines.map((one) => `${one.name}=${urlOf(one)}`).join();

/** As the manual's restore of all members gives it. */

const configs = new Map<string, MemberConfig>();

export function configOf(flags: Machine["flags"]): MemberConfig {
  const argv = Object.entries(flags).map(([name, value]) => `--${name}=${value}`), key = argv.join(" ");
  if (configs.size > 1_000) configs.clear();
  if (!configs.has(key)) configs.set(key, parseCommandLine(argv, new Map()) as MemberConfig);
  return configs.get(key)!;
}

/** Replays a disk's whole log, without any code of the diagnosis. */
export function readDisk(image: DiskImage) {
  const config = configOf({}), identity = logIdentity(filesOf(image))!;
  const options = memberOptions(config, { identity, first: null, seed: 1, startId: 1 });
  const open = (files: DiskImage) => Member.recover(options, files) as Extract<Recovery, { kind: "running" }>;
  const stored = open(image).member, { lastIndex } = stored;
  const { member, outputs } = open(withOps(image, forcedCluster(config, identity, image)?.ops ?? []));
  const finishWrites = (from: readonly Output[]) => {
    for (const output of from) {
      if (output.kind === "write") {
        finishWrites(member.handle([{ kind: "written", writeId: output.write.writeId }]));
      }
    }
  };
  finishWrites(outputs);
  // A member that is alone commits the rest of its log when it has elected itself.
  finishWrites(member.handle([{ kind: "request", requestId: 1, request: { kind: "campaign" } }]));
  assert.equal(member.applied, member.lastIndex, "the whole log is applied");
  return {
    clusterId: identity.clusterId,
    keys: keysOf(member),
    state: member.machine,
    lastIndex,
    lastTerm: stored.termAt(lastIndex)!,
  };
}

function keysOf(member: Member): string[] {
  const found = member.read(rangeRequest({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) }));
  return "kvs" in found ? [...found.kvs].map(({ key }) => fromUtf8(key)) : [];
}
