// Reads the status of members that accept no faults, such as etcd's own, through etcd's API.

import { readFileSync } from "node:fs";
import type tls from "node:tls";
import { shortId } from "#core/base/ids.ts";
import { shellWord } from "#core/base/shell_word.ts";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { portIn } from "#core/etcd/flags/urls.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { StatusResponse } from "#core/member/wire/gen/rpc_pb.ts";
import { uint64ToId } from "#core/member/wire/integers.ts";
import type { Reason } from "#core/base/reason.ts";
import { ApiClient, ClusterError as CallError, type Login } from "#workers/deno/client/api_client.ts";
import { ClusterAdmin } from "#workers/deno/client/cluster_admin.ts";
import { findLagging } from "#workers/deno/diagnosis/lagging.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { heldClientUrls, isLocal, namedEndpoints, placesToLook } from "./endpoint_search.ts";
import { HOST } from "../processes/members.ts";
import { jsonLines, leaderLine, memberLines } from "../text/status_text.ts";
import { RUN } from "../text/sentences.ts";

const ANSWER_MS_MAX = 2_000;
const NEEDS_LOGIN = /user name is empty|authentication failed|permission denied/;

interface Answer {
  readonly status: StatusResponse;
  readonly members: readonly MemberInfo[];
}

export class ApiCluster {
  readonly #clusterId: bigint;
  readonly #login: Login | null;
  readonly #members: readonly MemberInfo[];

  private constructor(members: readonly MemberInfo[], clusterId: bigint, login: Login | null) {
    this.#members = members;
    this.#clusterId = clusterId;
    this.#login = login;
  }

  /**
   * The cluster at the first of `placesToLook` where a member answers.
   * @throws ClusterError if it needs a login.
   */
  static async find(login: Login | null): Promise<ApiCluster | null> {
    for (const urls of placesToLook()) {
      const answers = await Promise.all(urls.filter(isLocal).map((url) => ask(url, login)));
      const first = answers.find((answer) => answer !== null && answer.members.length > 0);
      if (first) return new ApiCluster(first.members, first.status.header!.clusterId, login);
    }
    return null;
  }

  /** The lines of `cluster run status`. */
  async statusLines(isJson: boolean): Promise<Reason[]> {
    const status = await this.#status();
    if (isJson) return jsonLines(status);
    const { members } = status;
    const absence = (url: string) => url === "" || isLocal(url) ? RUN.absent() : RUN.notOnLoopback(url);
    return [
      ...memberLines({ ...status, members: members.filter(({ running }) => running) }),
      ...members.filter(({ running }) => !running).map((one) => RUN.row(one.name, absence(one.clientUrl))),
      leaderLine(status),
    ];
  }

  async #status(): Promise<LocalStatus> {
    const statuses = await Promise.all(this.#members.map((member) => this.#statusOf(member)));
    const answered = statuses.filter((status) => status !== null);
    const newest = answered.filter(({ raftTerm }) => answered.every((other) => other.raftTerm <= raftTerm));
    const leaderId = newest.find(({ leader }) => leader !== 0n)?.leader;
    const leader = this.#members.find(({ id }) => leaderId !== undefined && id === uint64ToId(leaderId));
    const running = this.#members.filter((_, at) => statuses[at] !== null);
    const lagging = await findLagging(running, async (member) => {
      const status = await this.#statusOf(member);
      return status ? { commit: Number(status.raftIndex), applied: Number(status.raftAppliedIndex) } : {};
    });
    const members = this.#members.map((member) => ({
      name: this.#nameOf(member),
      process: this.#nameOf(member),
      site: "A",
      clientUrl: member.clientUrls[0] ?? "",
      running: running.includes(member),
      paused: false,
      isLearner: member.isLearner,
    })).sort((a, b) => a.name < b.name ? -1 : 1);
    return {
      members,
      cuts: [],
      delays: [],
      layout: { sites: [{ name: "A", members: members.map(({ name }) => name) }], roundTrips: [] },
      hasRelays: false,
      isByHand: true,
      leader: leader ? this.#nameOf(leader) : null,
      nextName: null,
      wiped: [],
      unmanaged: [],
      catchingUp: lagging.map((lag) => ({ ...lag, member: this.#nameOf(lag.member) })),
    };
  }

  /** This command may use only loopback, where a member with another address often listens too. */
  async #statusOf({ id, clientUrls }: MemberInfo): Promise<StatusResponse | null> {
    for (const url of clientUrls) {
      const onLoopback = isLocal(url) ? url : `${url.split("://")[0]}://${HOST}:${portIn(url)}`;
      const status = (await ask(onLoopback, this.#login))?.status;
      const header = status?.header;
      if (header?.clusterId === this.#clusterId && uint64ToId(header.memberId) === id) return status!;
    }
    return null;
  }

  #nameOf({ id, name }: MemberInfo): string {
    const isUnique = this.#members.filter((one) => one.name === name).length === 1;
    return name !== "" && isUnique ? name : shortId(id);
  }
}

/** Where `find` has looked in vain. A cluster may run elsewhere, so this never advises starting one. */
export function notFoundError(): ClusterError {
  const urls = namedEndpoints();
  if (urls.length === 0) {
    const held = heldClientUrls().filter((url) => !isLocal(url));
    return new ClusterError(RUN.notFound(shellWord(held.join(",") || "HOST:2379")));
  }
  if (!urls.some(isLocal)) return new ClusterError(RUN.notLoopback());
  const isSecure = urls.some((url) => url.startsWith("https:"));
  return new ClusterError(RUN.silentEndpoints(urls.join(", "), Number(isSecure)));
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
