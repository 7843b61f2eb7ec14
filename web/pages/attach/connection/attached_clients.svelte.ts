// The clients of an attached cluster, as far as its members' traces report them.

import type { MemberId } from "#core/base/ids.ts";
import type { ClientFact } from "#core/cluster/clients/client_facts.ts";
import { ClientObserver } from "#core/cluster/clients/client_observer.ts";
import type { ClientRows } from "#core/cluster/clients/client_rows.ts";
import type { ClientLine } from "#core/cluster/clients/member_clients.ts";
import { uint64ToId } from "#core/member/wire/integers.ts";
import type { AttachedNode } from "./attached_nodes.ts";
import type { EndpointWatch } from "./endpoint_watch.svelte.ts";

export class AttachedClients {
  /** The boxes of the members that have clients. Recorded frames share it until it changes. */
  boxes: ReadonlyMap<MemberId, ClientRows> = $state.raw(new Map());
  #observer = new ClientObserver();

  clear(): void {
    this.boxes = new Map();
    this.#observer = new ClientObserver();
  }

  take(line: ClientLine): void {
    this.#observer.take(line, Date.now());
  }

  /** @returns the facts since the last call. */
  look(
    nodes: readonly AttachedNode[],
    watchOf: (node: AttachedNode) => EndpointWatch | null,
  ): readonly ClientFact[] {
    const members = nodes.filter(({ id, state }) => id !== null && state !== "unstarted");
    if (members.length === 0) return [];
    for (const node of members) {
      const { trace, release } = watchOf(node) ?? {}, id = node.id as MemberId;
      // It runs, but has stopped serving its trace, as when authentication is turned on.
      if (!trace && (release?.trace === null || node.state === "needsLogin")) this.#observer.forget(id);
      else if (!trace) this.#observer.close(id);
    }
    const { facts, boxes } = this.#observer.look(members.map(({ id }) => id as MemberId), Date.now());
    if (JSON.stringify([...boxes]) !== JSON.stringify([...this.boxes])) this.boxes = boxes;
    return facts;
  }

  leaseEnd(leaseId: bigint): "expired" | "revoked" | undefined {
    return this.#observer.leaseEnd(uint64ToId(BigInt.asUintN(64, leaseId)));
  }
}
