// Turns requests into log entries, and hands them to Raft.

import { assert } from "../../base/assert.ts";
import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import type { LeaseGrantRequest } from "../kv/requests.ts";
import { CONF_CHANGE_BYTES_MAX, confChangeCodec } from "../wire/conf_change_codec.ts";
import { encodeLogCommand, type LogRequest } from "../wire/request_codec.ts";
import type { ClientRequest } from "../io.ts";
import { confChangeOf } from "../membership/membership_entry.ts";
import type { MemberOptions } from "../options.ts";
import { entryVersion } from "../release.ts";
import type { Consensus } from "../replication/consensus.ts";
import { downgradeTarget } from "../replication/downgrade.ts";
import type { EntryIds } from "./entry_ids.ts";
import { leaseTtlMin } from "./lease_times.ts";
import type { LocalRequests } from "./local_requests.ts";
import type { PendingRequest } from "./pending_requests.ts";
import { membershipChangeOf } from "./request_kinds.ts";

export class Proposer {
  readonly #options: MemberOptions;
  readonly #consensus: Consensus;
  readonly #entryIds: EntryIds;
  readonly #local: Pick<LocalRequests, "authInfoOf">;

  constructor(
    options: MemberOptions,
    consensus: Consensus,
    entryIds: EntryIds,
    local: Pick<LocalRequests, "authInfoOf">,
  ) {
    this.#options = options;
    this.#consensus = consensus;
    this.#entryIds = entryIds;
    this.#local = local;
  }

  /**
   * Gives a client's request to Raft.
   * @returns the error when that is not possible.
   */
  submit(
    { request, credentials }: Pick<PendingRequest, "request" | "credentials">,
    entryId: string,
  ): EtcdError | null {
    const change = membershipChangeOf(request, this.#consensus.machine.members);
    if (change) {
      const confChange = confChangeOf(change, entryId);
      const { length } = confChangeCodec.encode(confChange, "confChangeV1");
      if (length > CONF_CHANGE_BYTES_MAX) return ETCD_ERRORS.requestTooLarge;
      return this.#consensus.proposeConfChange(confChange) ? null : ETCD_ERRORS.noLeader;
    }
    const logged = this.#logRequestOf(request);
    const info = this.#local.authInfoOf(credentials);
    if ("kind" in info) return info;
    const payload = encodeLogCommand(entryId, logged, info, this.#consensus.machine.clusterVersion);
    if (payload.length > this.#options.maxRequestBytes) return ETCD_ERRORS.requestTooLarge;
    return this.#consensus.enqueue({ entryId, payload }) ? null : ETCD_ERRORS.tooManyRequests;
  }

  /**
   * Proposes a request of this member itself. It may get lost, so callers check the result and propose again.
   */
  proposeOwn(request: LogRequest, leaderOnly?: true): void {
    const entryId = this.#entryIds.next();
    const info = this.#local.authInfoOf({ kind: "member" });
    assert(!("kind" in info), "a member has no auth info of its own");
    const version = entryVersion(this.#consensus.machine.clusterVersion, this.#options.release);
    const payload = encodeLogCommand(entryId, request, info, version);
    this.#consensus.enqueue({ entryId, payload, ...(leaderOnly && { leaderOnly }) });
  }

  #logRequestOf(request: ClientRequest): LogRequest {
    if (request.kind === "leaseGrant") return this.#completeGrant(request);
    if (request.kind === "leaseKeepAlive") {
      return { kind: "leaseCheckpoint", checkpoints: [{ id: request.id, remainingTtl: 0 }] };
    }
    if (request.kind !== "downgrade") return request as LogRequest;
    return {
      kind: "downgradeInfo",
      target: request.action === "enable" ? downgradeTarget(request.version) : null,
    };
  }

  /**
   * Chooses the id and the time to live before the entry is proposed: members with other clocks must agree on
   * them.
   */
  #completeGrant({ id, ttl }: LeaseGrantRequest): LeaseGrantRequest {
    const chosen = id === "" || /^0+$/.test(id) ? positive(this.#entryIds.next()) : id;
    return { kind: "leaseGrant", id: chosen, ttl: Math.max(ttl, leaseTtlMin(this.#options.timing)) };
  }
}

/** etcd chooses lease ids that are positive as signed numbers. */
function positive(id: string): string {
  return (Number.parseInt(id[0]!, 16) & 7).toString(16) + id.slice(1);
}
