// A cluster whose members accept no faults, such as etcd's own. Its status comes from etcd's API.

import { readFileSync } from "node:fs";
import type tls from "node:tls";
import type { MemberId } from "#core/base/ids.ts";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { StatusResponse } from "#core/member/wire/gen/rpc_pb.ts";
import { uint64ToId } from "#core/member/wire/integers.ts";
import { ApiClient, ClusterError as CallError, type Login } from "#workers/deno/client/api_client.ts";
import { ClusterAdmin } from "#workers/deno/client/cluster_admin.ts";
import { findLagging } from "#workers/deno/diagnosis/lagging.ts";
import type { Cluster, Lagging } from "../cluster.ts";
import { onLoopback } from "../processes/members.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { RUN } from "../text/sentences.ts";
import { listedStatus, nameIn } from "./listed_status.ts";

const ANSWER_MS_MAX = 2_000;
const NEEDS_LOGIN = /user name is empty|authentication failed|permission denied/;

interface Answer {
  readonly status: StatusResponse;
  readonly members: readonly MemberInfo[];
}

export class ApiCluster implements Cluster {
  readonly probed = [];
  readonly formerLeaders = new Set<string>();
  readonly #login: Login | null;
  readonly #first: Answer;
  #statuses = new Map<string, StatusResponse>();

  private constructor(first: Answer, login: Login | null) {
    this.#first = first;
    this.#login = login;
  }

  /**
   * The cluster of the first of these URLs at which a voter answers.
   * @throws ClusterError if it needs a login.
   */
  static async at(urls: readonly string[], login: Login | null): Promise<ApiCluster | null> {
    const answers = await Promise.all(urls.map((url) => ask(url, login)));
    const first = answers.find((answer) => answer !== null && answer.members.length > 0);
    return first ? new ApiCluster(first, login) : null;
  }

  get list(): readonly MemberInfo[] {
    return this.#first.members;
  }

  get status(): LocalStatus {
    const answered = [...this.#statuses.values()];
    const newest = answered.filter(({ raftTerm }) => answered.every((other) => other.raftTerm <= raftTerm));
    const leader = newest.find(({ leader }) => leader !== 0n)?.leader;
    return listedStatus(this.list, {
      leader: leader === undefined ? undefined : uint64ToId(leader) as MemberId,
      runs: (id) => this.#statuses.has(id),
    });
  }

  async refresh(): Promise<void> {
    const statuses = await Promise.all(this.list.map((member) => this.#statusOf(member)));
    const answered = statuses.filter((status) => status !== null);
    this.#statuses = new Map(answered.map((status) => [uint64ToId(status.header!.memberId), status]));
  }

  async findLagging(names: readonly string[]): Promise<Lagging> {
    const { members } = this.#first, nameOf = ({ id }: MemberInfo) => nameIn(members, id);
    const lagging = await findLagging(
      members.filter((one) => names.includes(nameOf(one))),
      async (member) => {
        const status = await this.#statusOf(member);
        return status ? { commit: Number(status.raftIndex), applied: Number(status.raftAppliedIndex) } : {};
      },
    );
    return lagging.map((lag) => ({ ...lag, member: nameOf(lag.member) }));
  }

  act(): Promise<void> {
    return Promise.reject(new ClusterError(RUN.takesNoFaults()));
  }

  async #statusOf({ id, clientUrls }: MemberInfo): Promise<StatusResponse | null> {
    for (const url of clientUrls) {
      const status = (await ask(onLoopback(url), this.#login))?.status;
      const header = status?.header;
      const isOfCluster = header?.clusterId === this.#first.status.header!.clusterId;
      if (isOfCluster && uint64ToId(header.memberId) === id) return status!;
    }
    return null;
  }
}

function tlsOptions(): tls.ConnectionOptions {
  const [ca, cert, key] = ["CACERT", "CERT", "KEY"].map((name) => {
    const path = Deno.env.get(`ETCDCTL_${name}`);
    return path ? readFileSync(path) : undefined;
  });
  return { ca, cert, key };
}

/** Null if no member responds there. The password is sent only to a member that requires a login. */
async function ask(url: string, login: Login | null): Promise<Answer | null> {
  let refusal = "";
  for (const tried of new Set([null, login])) {
    const admin = new ClusterAdmin(
      new ApiClient([url], { tls: tlsOptions(), login: tried, timeoutMs: ANSWER_MS_MAX }),
    );
    try {
      const status = await admin.status();
      // A learner serves only its status.
      return { status, members: status.isLearner ? [] : await admin.list() };
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      if (!NEEDS_LOGIN.test(error.message)) return null;
      refusal = error.message;
    } finally {
      admin.close();
    }
  }
  throw new ClusterError(RUN.needsLogin(url, refusal));
}
