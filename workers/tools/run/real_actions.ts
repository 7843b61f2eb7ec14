// Performs the faults and repairs of one line on real members.

import { utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { equivalentCommand } from "#core/cluster/actions/action_rows.ts";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import { operatorEvent } from "#core/cluster/actions/operator_event.ts";
import { ROUND_TRIP_MS_MAX } from "#core/cluster/sites/placement.ts";
import { deleteRangeRequest } from "#core/member/kv/requests.ts";
import type { Comparison } from "./comparison.ts";
import { type RealCluster, realMs, waitFor } from "./real_cluster.ts";
import { forceNewCluster, restoreSnapshot } from "./real_recovery.ts";
import type { Attempt } from "./observed_run.ts";
import { attemptOutcome, FROM_SNAPSHOT, type RealResult } from "./outcomes.ts";
import { joinMember, startMember } from "./real_starts.ts";
import type { SimulatedLine } from "./simulation.ts";

/** etcd keeps 5,000 entries behind its last snapshot. Before 3.6, no flag changes that. */
const CATCH_UP_ENTRIES = 5_000;
const FILLER_CLIENTS = 50;

/** @returns a result for each attempt that has an `attemptOutcome`. */
export async function performActions(
  cluster: RealCluster,
  line: SimulatedLine,
  comparison: Comparison,
): Promise<RealResult[]> {
  const faults: OperatorAction[] = [], results: RealResult[] = [];
  for (const simulated of line.attempts) {
    const attempt = { ...simulated, action: forRealMembers(simulated.action, line) }, { action } = attempt;
    describeAction(simulated.action, line, comparison);
    if (attempt.needsSnapshot) comparison.notes.push(await compactLeaderLog(cluster, line));
    const operation = operate(cluster, attempt, comparison);
    if (operation === null && attempt.refusal === null && action.kind !== "elect") faults.push(action);
    const failure = await operation;
    if (failure !== null) comparison.notes.push(`real error: ${failure}`);
    if (action.kind === "restart" && attempt.needsSnapshot) {
      const isInstalled = await waitFor(() => cluster.hasInstalledSnapshot(action.member));
      results.push({ text: isInstalled ? FROM_SNAPSHOT : "gets no snapshot" });
    } else if (attemptOutcome(attempt, line) !== null) {
      results.push({ text: failure === null ? "ok" : "fails" });
    }
    if (!/^(crash|pause|wipe|cut|partition)/.test(action.kind)) cluster.connectedAtMs = performance.now();
  }
  // Together, so that a site fails in one instant.
  await cluster.local.act(faults);
  return results;
}

function describeAction(action: OperatorAction, line: SimulatedLine, { commands, notes }: Comparison): void {
  if (action.kind === "transfer") return;
  if (action.kind === "elect") {
    notes.push("real members cannot be told to campaign; the next wait moves leadership instead");
  }
  let { verb, names } = operatorEvent(action, line.nameOf);
  if (action.kind === "cut" || action.kind === "mend") {
    const isBothWays = line.attempts.some(({ action: other }) =>
      other.kind === action.kind && other.from === action.to && other.to === action.from
    );
    if (isBothWays && names[0]! < names[1]!) verb = action.kind;
    if (!isBothWays && action.kind === "cut") {
      notes.push("the relay stops Raft's messages in one direction; a firewall rule would stall both");
    }
  }
  const command = equivalentCommand(verb, names);
  if (command !== "") commands.push(command);
}

/** The local cluster uses names as IDs, and its delays are in real time. */
function forRealMembers(action: OperatorAction, { nameOf, plan }: SimulatedLine): OperatorAction {
  return JSON.parse(JSON.stringify(action), (key, value) => {
    if (/^(ms|delayMs\w*)$/.test(key)) return Math.min(realMs(plan, value), ROUND_TRIP_MS_MAX);
    return typeof value === "string" && /^[0-9a-f]{16}$/.test(value) ? nameOf(value as MemberId) : value;
  });
}

/**
 * Tries an action that etcd may refuse, even if the simulator has refused it.
 * @returns null for any other action; otherwise a promise of etcd's reason, which is null on success.
 */
function operate(
  cluster: RealCluster,
  attempt: Attempt,
  comparison: Comparison,
): Promise<string | null> | null {
  const { action } = attempt;
  switch (action.kind) {
    case "force":
      return forceNewCluster(cluster, action.member);
    case "restoreSnapshot":
      return restoreSnapshot(cluster, action.member);
    case "transfer":
      return transfer(cluster, action.to, comparison);
    case "move":
      return cluster.local.members.some(({ name }) => name === action.name) &&
          !cluster.unstarted.has(action.name)
        ? move(cluster, action, comparison)
        : null;
    case "restart":
      return cluster.local.isRunning(action.member) ? null : startMember(cluster, action.member, attempt);
    case "join":
      return joinMember(cluster, action.info.name, attempt);
    default:
      return null;
  }
}

async function transfer(cluster: RealCluster, to: string, { commands }: Comparison): Promise<string | null> {
  const leader = await cluster.local.leader();
  if (leader === null) return "there is no leader";
  commands.push(cluster.etcdctl(leader.name, `move-leader ${cluster.hexIdOf(to)}`));
  return (await cluster.moveLeader({ from: leader.name, to })).error ?? null;
}

/** The member keeps its loopback address, but the update needs the same quorum as a real change. */
async function move(
  cluster: RealCluster,
  action: OperatorAction & { kind: "move" },
  { commands }: Comparison,
): Promise<string | null> {
  const asked = await cluster.local.leader() ?? cluster.local.awake[0];
  if (asked === undefined) return "no member is running";
  const { name, peerUrl } = cluster.local.member(action.name);
  commands.push(cluster.etcdctl(asked.name, `member update ${cluster.hexIdOf(name)} --peer-urls=${peerUrl}`));
  const { error } = await cluster.call(asked.name, {
    kind: "memberUpdate",
    member: cluster.idOf(name),
    peerUrls: [peerUrl],
  });
  if (error === undefined) await cluster.local.act([action]);
  return error ?? null;
}

/** Deleting a key that does not exist adds an entry to the log, and changes neither keys nor revision. */
async function compactLeaderLog(cluster: RealCluster, { plan }: SimulatedLine): Promise<string> {
  const leader = await cluster.local.leader();
  const filler = deleteRangeRequest({ key: utf8("\0filler") });
  const wanted = CATCH_UP_ENTRIES + plan.snapshotCount + 500;
  let count = 0;
  await Promise.all(Array.from({ length: FILLER_CLIENTS }, async () => {
    while (leader !== null && count < wanted && !(await cluster.call(leader.name, filler)).error) count += 1;
  }));
  return `first added ${count} entries without effect, so that the real leader compacts its log too`;
}
