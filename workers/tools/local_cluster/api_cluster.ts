// Reads the status of members that accept no faults, such as etcd's own, through etcd's API.

import { readFileSync } from "node:fs";
import type tls from "node:tls";
import { FLOTILLA } from "#core/base/command_name.ts";
import { shortId } from "#core/base/ids.ts";
import { shellWord } from "#core/base/shell_word.ts";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { portIn } from "#core/etcd/flags/urls.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { StatusResponse } from "#core/member/wire/gen/rpc_pb.ts";
import { uint64ToId } from "#core/member/wire/integers.ts";
import { ApiClient, ClusterError as CallError, type Login } from "../../deno/client/api_client.ts";
import { ClusterAdmin } from "../../deno/client/cluster_admin.ts";
import { findLagging } from "../../deno/diagnosis/lagging.ts";
import { ClusterError } from "./cluster_error.ts";
import { heldClientUrls, isLocal, namedEndpoints, placesToLook } from "./member_places.ts";
import { HOST } from "./members.ts";
import { memberLines } from "./status_text.ts";

const ANSWER_MS_MAX = 2_000;
const NEEDS_LOGIN = /user name is empty|authentication failed|permission denied/;

export const TAKES_NO_FAULTS =
  "these members take only status: they are etcd's own, require client certificates, or run on another " +
  `machine. For faults, start a cluster with ${FLOTILLA} cluster start, which can also run etcd (--etcd)`;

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
  async statusLines(isJson: boolean): Promise<string[]> {
    const status = await this.#status();
    if (isJson) return [JSON.stringify(status, null, 2)];
    const { members, leader } = status;
    const absence = (url: string) =>
      url === "" || isLocal(url) ? "stopped or disconnected" : `not on loopback, at ${url}`;
    return [
      ...memberLines({ ...status, members: members.filter(({ running }) => running) }),
      ...members.filter(({ running }) => !running).map((one) => `${one.name}  ${absence(one.clientUrl)}`),
      leader === null ? "There is no leader." : `The leader is ${leader}.`,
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
    return new ClusterError(
      "found no cluster at the usual ports on loopback, the only addresses that this command connects to. If " +
        "cluster start runs with another control port, name it with -p. For members at other addresses, run:\n" +
        `  ${FLOTILLA} ctl --endpoints ${shellWord(held.join(",") || "HOST:2379")} endpoint status --cluster`,
    );
  }
  if (!urls.some(isLocal)) {
    return new ClusterError(
      "this command connects only to loopback, and ETCDCTL_ENDPOINTS names no such address. For those " +
        `members, run:\n  ${FLOTILLA} ctl endpoint status --cluster`,
    );
  }
  const tlsHint = urls.some((url) => url.startsWith("https:"))
    ? "; for TLS, check ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY"
    : "";
  return new ClusterError(`no member answers at ETCDCTL_ENDPOINTS (${urls.join(", ")})${tlsHint}`);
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
  throw new ClusterError(
    `the member at ${url} needs a login (${refusal}); run status with --user NAME:PASSWORD`,
  );
}
