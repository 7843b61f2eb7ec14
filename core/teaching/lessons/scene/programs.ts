// A lesson's clients as programs. The requests for one lease are a service, and the run's watches are one gateway,
// which lists the keys that it has been told of.

import { fromUtf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import type { LeaseId } from "#core/member/kv/requests.ts";
import { outcomeOf } from "../course/outcome.ts";
import type { ScriptCluster } from "../script_cluster.ts";

interface Program {
  readonly member: MemberId;
  /** The same program has since started over. */
  readonly isEarlier: boolean;
}

export interface Service extends Program {
  readonly kind: "service";
  readonly key: string;
  readonly activity: "registers" | "renews";
  readonly state: "waiting" | "ok" | "failed" | "expired" | "crashed";
}

export interface Gateway extends Program {
  readonly kind: "gateway";
  readonly prefix: string;
  readonly requireLeader: boolean;
  readonly listed: readonly string[];
  /** A silent one is at a member that has no leader, and lacks a change. */
  readonly state: "ok" | "silent" | "leaderless" | "broken";
}

/** The latest service and gateway. A program that has started over after trouble is shown before and after. */
export function programsOf(cluster: ScriptCluster): readonly (Service | Gateway)[] {
  const [services, gateways] = [servicesOf(cluster), gatewaysOf(cluster)];
  for (const attempts of [services, gateways]) {
    const troubled = attempts.slice(0, -1).find(({ state }) => state === "expired" || state === "silent");
    if (troubled) return [{ ...troubled, isEarlier: true }, attempts.at(-1)!];
  }
  return [...services.slice(-1), ...gateways.slice(-1)];
}

function servicesOf({ journal: { history, abandonedLeases } }: ScriptCluster): readonly Service[] {
  const byLease = new Map<LeaseId, Service>();
  for (const operation of history.operations) {
    const { request, member } = operation;
    const update = (lease: LeaseId, known: Pick<Service, "key" | "activity">) => {
      const state = abandonedLeases.has(lease) ? "crashed" : stateOf(operation);
      byLease.set(lease, { kind: "service", member, isEarlier: false, ...known, state });
    };
    if (request.kind === "put" && request.lease !== "") {
      update(request.lease, { key: fromUtf8(request.key), activity: "registers" });
    } else if (request.kind === "leaseKeepAlive" && byLease.has(request.id)) {
      update(request.id, { key: byLease.get(request.id)!.key, activity: "renews" });
    }
  }
  return [...byLease.values()];
}

function stateOf(operation: ClientOperation): Service["state"] {
  if (operation.response === null) return "waiting";
  const kind = outcomeOf({ kind: "answered", operation })?.kind;
  return kind === "failed" || kind === "expired" ? kind : "ok";
}

function gatewaysOf(cluster: ScriptCluster): readonly Gateway[] {
  const listed = new Set<string>();
  return cluster.journal.streams.all.map(({ member, key: prefix, requireLeader, events, state }) => {
    for (const { kind, key } of events) {
      if (kind === "put") listed.add(key);
      else listed.delete(key);
    }
    const gateway = {
      kind: "gateway",
      member,
      isEarlier: false,
      prefix,
      requireLeader,
      listed: [...listed],
    } as const;
    if (state === "leaderless" || state === "broken") return { ...gateway, state };
    return { ...gateway, state: isLeftBehind(cluster, member) ? "silent" : "ok" };
  });
}

function isLeftBehind({ sim }: ScriptCluster, member: MemberId): boolean {
  const [own, leader] = [sim.view(member), sim.leader()];
  return own?.leader === null && leader !== null && own.revision < sim.view(leader)!.revision;
}
