// Membership and status calls to a running etcd or Flotilla cluster.

import { shortId } from "#core/base/ids.ts";
import { errorText } from "#core/base/refusal.ts";
import { Cluster, Maintenance, type Member, type StatusResponse } from "#core/member/wire/gen/rpc_pb.ts";
import { uint64ToId } from "#core/member/wire/integers.ts";
import type { ApiClient } from "../../deno/admin/api_client.ts";
import { withNotices } from "../cli/notices.ts";

/** All methods throw ClusterError. */
export class ClusterAdmin {
  readonly #client: ApiClient;
  #lastError: string | null = null;

  constructor(client: ApiClient) {
    this.#client = client;
  }

  async members(): Promise<readonly Member[]> {
    return (await this.#call(Cluster.method.memberList, {}, true)).members;
  }

  /** The status of the member that answers. */
  async status(): Promise<StatusResponse> {
    return await this.#call(Maintenance.method.status, {}, true);
  }

  /** @returns the new member. */
  async addLearner(peerUrl: string): Promise<Member> {
    const request = { peerURLs: [peerUrl], isLearner: true };
    return (await this.#call(Cluster.method.memberAdd, request)).member!;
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
    await new Promise<void>((resolve) => setTimeout(resolve, 1_000));
  }

  /** If these calls take long, tells the user what is awaited and the last error. */
  waitFor<T>(what: string, calls: Promise<T>): Promise<T> {
    this.#lastError = null;
    return withNotices(calls, () => this.#lastError === null ? what : `${what}: ${this.#lastError}`);
  }

  close(): void {
    this.#client.close();
  }

  readonly #call: ApiClient["call"] = (...args) =>
    this.#client.call(...args).catch((error) => {
      this.#lastError = errorText(error);
      throw error;
    });
}

/** A member's id as etcdctl prints it. */
export function printedId(id: bigint): string {
  return shortId(uint64ToId(id) as Parameters<typeof shortId>[0]);
}
