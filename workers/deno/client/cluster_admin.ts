// Membership and status calls to a running etcd or Flotilla cluster.

import { setTimeout as pause } from "node:timers/promises";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import { memberId, shortId } from "#core/base/ids.ts";
import { errorText } from "#core/base/refusal.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { Cluster, KV, Maintenance, type Member, type StatusResponse } from "#core/member/wire/gen/rpc_pb.ts";
import { uint64ToId } from "#core/member/wire/integers.ts";
import { type ApiClient, isClusterError } from "./api_client.ts";
import { withNotices } from "../process/notices.ts";

const HEALTHY_TRY_COUNT = 16;
const HEALTHY_WAIT_MS = 500;

/** All methods throw ClusterError. */
export class ClusterAdmin {
  readonly client: ApiClient;
  #lastError: string | null = null;

  constructor(client: ApiClient) {
    this.client = client;
  }

  async members(): Promise<readonly Member[]> {
    return (await this.#call(Cluster.method.memberList, {}, true)).members;
  }

  /** The status of the member that answers. */
  async status(): Promise<StatusResponse> {
    return await this.#call(Maintenance.method.status, {}, true);
  }

  async list(): Promise<readonly MemberInfo[]> {
    return (await this.members()).map(infoOf);
  }

  /** Makes a linearizable read, after which the member that answers has a current member list. */
  async hasQuorum(): Promise<boolean> {
    try {
      await this.#call(KV.method.range, { key: new Uint8Array(1), countOnly: true }, true);
      return true;
    } catch (error) {
      if (isClusterError(error, ETCD_ERRORS.userEmpty, ETCD_ERRORS.permissionDenied)) throw error;
      return false;
    }
  }

  /**
   * Retries two transient errors. etcd rejects a new member until all others have been connected for five
   * seconds. It also responds "member not found" if the ID, derived from the URL and the time in seconds, is
   * that of a removed learner.
   * @returns the new member.
   */
  async addLearner(...peerURLs: string[]): Promise<Member> {
    for (let i = 1;; i++) {
      try {
        return (await this.#call(Cluster.method.memberAdd, { peerURLs, isLearner: true })).member!;
      } catch (error) {
        const isTransient = isClusterError(error, ETCD_ERRORS.unhealthy, ETCD_ERRORS.memberNotFound);
        if (i === HEALTHY_TRY_COUNT || !isTransient) throw error;
      }
      await pause(HEALTHY_WAIT_MS);
    }
  }

  async promote(id: bigint): Promise<void> {
    await this.#call(Cluster.method.memberPromote, { ID: id });
  }

  async remove(id: bigint): Promise<void> {
    await this.#call(Cluster.method.memberRemove, { ID: id });
  }

  /**
   * Removes a member so that its URL can be reused. A member ID is derived from the URL and the time in
   * seconds, and etcd never accepts a removed ID again, so this waits for the next second.
   */
  async removeAndFreeUrl(id: bigint): Promise<void> {
    await this.remove(id);
    await pause(1_000);
  }

  /** If these calls take long, tells the user what is awaited and the last error. */
  waitFor<T>(what: string, calls: Promise<T>): Promise<T> {
    this.#lastError = null;
    return withNotices(calls, () => this.#lastError === null ? what : `${what}: ${this.#lastError}`);
  }

  close(): void {
    this.client.close();
  }

  readonly #call: ApiClient["call"] = (...args) =>
    this.client.call(...args).catch((error) => {
      this.#lastError = errorText(error);
      throw error;
    });
}

export function infoOf({ ID, name, peerURLs, clientURLs, isLearner }: Member): MemberInfo {
  return { id: memberId(uint64ToId(ID)), name, peerUrls: peerURLs, clientUrls: clientURLs, isLearner };
}

/** A member's id as etcdctl prints it. */
export function printedId(id: bigint): string {
  return shortId(uint64ToId(id) as Parameters<typeof shortId>[0]);
}
