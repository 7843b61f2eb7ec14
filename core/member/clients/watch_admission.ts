// Decides whether a client may open a watch stream, and create a watch on it. watch_server.ts serves them.

import { ETCD_ERRORS, type EtcdError, GRPC_CODE_NAME } from "../../base/etcd_error.ts";
import type { Credentials } from "../auth/requests.ts";
import type { WatchCreate, WatchMessage } from "../io.ts";
import type { Consensus } from "../replication/consensus.ts";
import type { LocalRequests } from "./local_requests.ts";
import type { Responder } from "./responder.ts";
import type { WatchServer } from "./watch_server.ts";

interface Parts {
  readonly consensus: Consensus;
  readonly watches: WatchServer;
  readonly local: LocalRequests;
  readonly responder: Responder;
}

interface StreamOptions {
  /** As with etcd's `WithRequireLeader`, the client wants no stream from a member without a leader. */
  readonly requireLeader: boolean;
  readonly credentials: Credentials | null;
}

export class WatchAdmission {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  openStream(requestId: number, { requireLeader, credentials }: StreamOptions): void {
    const { consensus, watches, responder } = this.#parts;
    if (requireLeader && consensus.raft.leader === null) {
      return responder.sendLast(requestId, ETCD_ERRORS.noLeader);
    }
    watches.open(requestId, requireLeader, credentials);
  }

  onMessage(requestId: number, message: WatchMessage): void {
    const { consensus, watches } = this.#parts;
    const { kv } = consensus.machine;
    const refusal = message.kind === "create" ? this.#refusalOf(requestId, message.create) : null;
    if (refusal === null) return watches.onMessage(requestId, message, kv);
    // etcd gives the reason in the text form of its gRPC error.
    const text = `rpc error: code = ${GRPC_CODE_NAME[refusal.code]} desc = ${refusal.message}`;
    watches.refuse(requestId, { ...refusal, message: text }, kv);
  }

  /** Null if the stream's user may read these keys. */
  #refusalOf(requestId: number, { key, rangeEnd }: WatchCreate): EtcdError | null {
    const { consensus, watches, local } = this.#parts;
    const userOrError = local.authInfoOf(watches.credentialsOf(requestId));
    // Only an error has a `kind`.
    if ("kind" in userOrError) return userOrError;
    return consensus.machine.auth.refusalOfRead(userOrError, key, rangeEnd);
  }
}
