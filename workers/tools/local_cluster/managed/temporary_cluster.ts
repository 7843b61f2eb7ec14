// A local cluster on free ports with temporary data. Its processes and data go away when it is closed, or
// when this process ends in any way. Any number of them can run at once.

import { rmSync } from "node:fs";
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import type { Placement } from "#core/cluster/sites/placement.ts";
import { removeOnExit } from "../../cli/reaper.ts";
import { freePortRange, isFree } from "../../local_members/ports.ts";
import { ClusterError, type ClusterParts, LocalCluster } from "./local_cluster.ts";
import { PORTS_PER_MEMBER } from "../processes/members.ts";
import { noWebPages } from "../../local_members/closed_flags.ts";
import { partsOf } from "./placed_cluster.ts";
import { describeFailures, startProcesses } from "./startup.ts";
import type { WaitOptions } from "../client/waiting.ts";

const START_TIMEOUT_MS = 60_000;
const PORT_COUNT = PORTS_PER_MEMBER * MEMBER_COUNT_MAX;

export interface TemporaryOptions extends WaitOptions {
  /** The path of a real etcd. Default: Flotilla's members. */
  readonly etcd?: string | null;
  /** For all members. */
  readonly flags?: readonly string[];
  /** Flags that `flags` and ETCD_* variables override. */
  readonly defaultFlags?: readonly string[];
  /** Receives the members' logs. */
  readonly write?: (line: string) => void;
}

/** The first ports of closed clusters. A process keeps the ports that it has reserved, so it reuses them. */
const spareRanges: number[] = [];

/**
 * Resolves once all members serve clients.
 * @throws ClusterError, and leaves nothing behind.
 */
export async function startTemporaryCluster(
  placement: Placement,
  options: TemporaryOptions = {},
): Promise<LocalCluster> {
  const { etcd = null, flags = [], write = () => {}, onWait, timeoutMs = START_TIMEOUT_MS } = options;
  const folder = Deno.makeTempDirSync({ prefix: "flotilla-cluster-" });
  const cancelRemoval = removeOnExit(folder);
  const firstPort = takePorts();
  const cleanUp = () => {
    rmSync(folder, { recursive: true, force: true });
    cancelRemoval();
    spareRanges.push(firstPort);
  };
  let cluster: LocalCluster | undefined;
  try {
    const defaultFlags = [...noWebPages(), ...options.defaultFlags ?? []];
    const parts = partsOf(placement, {
      etcd,
      flags,
      defaultFlags,
      firstPort,
      folder,
      write,
      isColoured: false,
    });
    cluster = new TemporaryCluster(parts, cleanUp);
    const failed = await startProcesses(cluster, cluster.runner.names, { onWait, timeoutMs });
    if (failed.length > 0) throw new ClusterError(describeFailures(cluster, failed));
    return cluster;
  } catch (error) {
    await (cluster === undefined ? cleanUp() : cluster.close());
    throw error;
  }
}

function takePorts(): number {
  const spare = spareRanges.shift();
  const isUsable = spare !== undefined &&
    Array.from({ length: PORT_COUNT }).every((_, at) => isFree(spare + at));
  return isUsable ? spare : freePortRange(PORT_COUNT);
}

class TemporaryCluster extends LocalCluster {
  readonly #cleanUp: () => void;
  #closed: Promise<void> | undefined;

  constructor(parts: ClusterParts, cleanUp: () => void) {
    super(parts);
    this.#cleanUp = cleanUp;
  }

  /** The data is not kept, so the members need no clean shutdown. */
  override close(): Promise<void> {
    return this.#closed ??= Promise.all([this.runner.stopAll("SIGKILL"), super.close()]).then(this.#cleanUp);
  }
}
