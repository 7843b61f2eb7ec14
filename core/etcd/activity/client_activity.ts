// What the clients of one member do, for its trace and its terminal. It sees their requests on the way to the
// member, and so is no part of the member's state.
//
// Without a reader, it has counts, the open watches, and the last outcome of each renewed lease. It never sees an
// address, and keeps no credentials.

import { ETCD_ERRORS, type EtcdError, isEtcdError } from "../../base/etcd_error.ts";
import { InFlightMap } from "../../base/in_flight_map.ts";
import type { StoreObserver } from "../../member/clients/store_observer.ts";
import type { OnResponse } from "../../member/driver.ts";
import type { ClientRequest, ClientResponse } from "../../member/io.ts";
import type { KeyText } from "../../member/kv/key_text.ts";
import type { Lease } from "../../member/kv/lease_store.ts";
import { isReadOnlyTxn, type LeaseId } from "../../member/kv/requests.ts";
import type { Member } from "../../member/member.ts";
import { joinLock } from "../../member/membership/join_leases.ts";
import type { AppliedCommand } from "../../member/replication/consensus_listener.ts";
import type { Activity, ClientReport, EndedLeases, RequestCounts } from "../../member/view/client_report.ts";
import { nameOfKeys } from "../../member/view/key_name.ts";
import type { MemberPort } from "../api/member_port.ts";
import { Renewals } from "./renewals.ts";
import { StoreNews } from "./store_news.ts";
import { Watches } from "./watches.ts";

interface Parts {
  readonly member: Pick<Member, "machine" | "leads" | "observe">;
  readonly nowMs: () => number;
  /** See `StoreNews`. */
  readonly isHidden?: (key: KeyText) => boolean;
}

const noRequests = () => ({ served: 0, failed: 0, abandoned: 0 });

export class ClientActivity implements StoreObserver {
  /** Called on the leader, when the revocation of an expired lease is applied. */
  onExpired: ((lease: EndedLeases) => void) | null = null;
  readonly #parts: Required<Parts>;
  readonly #requests = {
    renewals: noRequests(),
    watches: noRequests(),
    reads: noRequests(),
    writes: noRequests(),
  };
  readonly #unanswered = new InFlightMap<number, ClientRequest>();
  readonly #renewals: Renewals;
  readonly #watches: Watches;
  /** Null without a reader. */
  #news: StoreNews | null = null;
  /** The TTLs of the leases that this leader is revoking. The store forgets them with the lease. */
  readonly #expiring = new Map<LeaseId, number>();
  readonly #joinLock = joinLock();

  constructor({ member, nowMs, isHidden = () => false }: Parts) {
    this.#parts = { member, nowMs, isHidden };
    this.#renewals = new Renewals(() => member.machine.kv, nowMs);
    this.#watches = new Watches(nowMs);
    member.observe(this);
  }

  /** What would be cut off with this member. */
  get dependents(): { readonly leaseCount: number; readonly watchCount: number } {
    return { leaseCount: this.#renewals.count, watchCount: this.#watches.count };
  }

  setRead(isRead: boolean): void {
    this.#news = isRead ? this.#news ?? new StoreNews(this.#parts.isHidden) : null;
    this.#watches.setRead(isRead);
  }

  /** The report since the last call. Requires a reader. */
  takeReport(): ClientReport {
    const { kv: { revision }, auth } = this.#parts.member.machine, showsKeys = !auth.enabled;
    return {
      revision,
      requests: copyOf(this.#requests),
      ...this.#renewals.report(showsKeys),
      ...this.#watches.takeReport(revision, showsKeys),
      ...this.#news!.take(showsKeys),
    };
  }

  /** Counts a call that was refused for want of a leader, before it reached the member. */
  onRefused(activity: Activity | null): void {
    if (activity !== null) this.#requests[activity].failed += 1;
  }

  /** The member, with every request noted. Each call that streams needs a port of its own. */
  follow(member: MemberPort): MemberPort {
    // The member ends a call that requires a leader through one of its requests, and the call cancels the others.
    let hasLostLeader = false;
    const onStream = (requestId: number, response: ClientResponse) => {
      hasLostLeader ||= isEtcdError(response) && response.message === ETCD_ERRORS.noLeader.message;
      if (isEtcdError(response)) this.#watches.close(requestId, hasLostLeader);
      else if (response.result.kind === "watch") this.#watches.onResponse(requestId, response.result);
    };
    return {
      request: (request, onResponse, credentials) => {
        const onOwn: OnResponse = (response, last) => {
          if (request.kind === "watch") onStream(requestId, response);
          else this.#end(requestId, response);
          onResponse(response, last);
        };
        const requestId = member.request(request, onOwn, credentials);
        this.#begin(requestId, request);
        return requestId;
      },
      streamMessage: (requestId, message) => {
        if (message.kind === "create") this.#watches.onCreate(requestId, message.create);
        member.streamMessage(requestId, message);
      },
      ackResponses: (requestId, count = 1) => {
        this.#watches.onAcked(requestId, count);
        member.ackResponses(requestId, count);
      },
      cancel: (requestId) => {
        this.#end(requestId, hasLostLeader ? ETCD_ERRORS.noLeader : null);
        this.#watches.close(requestId, hasLostLeader);
        member.cancel(requestId);
      },
    };
  }

  #begin(requestId: number, request: ClientRequest): void {
    if (request.kind === "watch") return this.#watches.open(requestId);
    this.#unanswered.set(requestId, request);
    if (request.kind === "leaseKeepAlive") this.#renewals.onAsked(request.id);
  }

  /** @param response null if the client has given up. */
  #end(requestId: number, response: ClientResponse | null): void {
    const request = this.#unanswered.get(requestId);
    if (request === undefined) return;
    this.#unanswered.delete(requestId);
    const activity = activityOf(request);
    const outcome = response === null
      ? "abandoned"
      : isEtcdError(response) && isFailure(response)
      ? "failed"
      : "served";
    if (activity !== null) this.#requests[activity][outcome] += 1;
    if (request.kind !== "leaseKeepAlive") return;
    const isRenewed = response?.kind === "ok" && response.result.kind === "leaseKeepAlive" &&
      response.result.ttl > 0;
    if (response?.kind === "ok") this.#renewals.onOutcome(request.id, isRenewed ? "renewed" : "gone");
    else this.#renewals.onOutcome(request.id, outcome === "failed" ? "failed" : "abandoned");
  }

  onExpiring({ id, grantedTtl }: Lease): void {
    this.#expiring.set(id, grantedTtl);
  }

  onApplied({ index, request, changes }: AppliedCommand, how: EndedLeases["how"] | null): void {
    const { machine, leads } = this.#parts.member;
    if (changes !== null) this.#news?.addChanges(machine.kv.revision, changes);
    if (how === null || request.kind !== "leaseRevoke") return;
    const { id } = request, keyCount = changes?.count ?? 0;
    const ttl = how === "expired" ? this.#expiring.get(id) ?? 0 : 0;
    if (leads) this.#expiring.delete(id);
    else this.#expiring.clear();
    this.#renewals.onLeaseEnded(id);
    if (id === this.#joinLock) return;
    const name = changes && nameOfKeys(changes.keyAt(0), changes.keyAt(keyCount - 1));
    const ended = { how, count: 1, keyCount, index, ttl, id, name };
    this.#news?.addEnd(ended);
    if (how === "expired") this.onExpired?.(ended);
  }
}

/** Null for a request that administers or inspects the cluster. */
export function activityOf(request: ClientRequest): Activity | null {
  switch (request.kind) {
    case "range":
      return "reads";
    case "txn":
      return isReadOnlyTxn(request) ? "reads" : "writes";
    case "put":
    case "deleteRange":
      return "writes";
    case "leaseGrant":
      // A member that joins chooses the IDs of its leases, and is not a client.
      return request.id === "" || /^0+$/.test(request.id) ? "writes" : null;
    case "leaseKeepAlive":
      return "renewals";
    default:
      return null;
  }
}

/** Whether the error is the cluster's fault, and not the request's. */
function isFailure({ code, message }: EtcdError): boolean {
  return ["unavailable", "deadlineExceeded", "resourceExhausted", "dataLoss"].includes(code) ||
    message === ETCD_ERRORS.neverProposed.message;
}

function copyOf({ renewals, watches, reads, writes }: Record<Activity, RequestCounts>) {
  return { renewals: { ...renewals }, watches: { ...watches }, reads: { ...reads }, writes: { ...writes } };
}
