// One side of a differential test, which sends the same requests to etcd and Flotilla. Responses are
// normalized: values that always differ (ids, ports, terms, sizes, remaining TTLs) are dropped or replaced
// with symbolic names.

import {
  type DescMethod,
  fromBinary,
  fromJson,
  type JsonObject,
  type JsonValue,
  toBinary,
  toJson,
} from "@bufbuild/protobuf";
import { GrpcClient, GrpcError } from "#workers/tools/local_members/grpc_client.ts";

export interface Call {
  readonly method: DescMethod;
  /** Below /v3/; null where etcd's gateway has no such path. */
  readonly path: string | null;
  /** A member is written as "@" and its peer URL, the member that receives the request as "@self". */
  readonly body: JsonObject;
  /** Sent to the gateway instead of the body: a malformed request. */
  readonly nonsense?: string;
  /** The user that sends the request, where the servers have users. */
  readonly as?: string | null;
}

export interface Answer {
  /** 0 for an answer, otherwise gRPC's code. */
  readonly code: number;
  readonly body: unknown;
}

/** An id that no member has. */
const UNKNOWN_MEMBER_ID = "77";

export class Side {
  readonly endpoint: string;
  readonly #client: GrpcClient;
  /** Ids by the name that both sides share. */
  readonly #ids = new Map<string, string>();
  readonly #tokens = new Map<string, string>();

  /** @param endpoint "127.0.0.1:2379" */
  constructor(endpoint: string) {
    this.endpoint = endpoint;
    this.#client = new GrpcClient(endpoint);
  }

  close(): void {
    this.#client.close();
  }

  /** Reads the ids of the cluster and the member. Call it once the server answers. */
  async introduce(): Promise<void> {
    const { members, header } = await (await this.#post("cluster/member/list", "{}")).json();
    this.#ids.set("@self", header.member_id);
    this.#learn(members);
  }

  async ask(call: Call, way: "gRPC" | "JSON"): Promise<Answer> {
    const token = this.#tokens.get(call.as ?? "");
    const answer = way === "gRPC" ? await this.#overGrpc(call, token) : await this.#overJson(call, token);
    const { token: given, ...body } = answer.body as { token?: string };
    if (given === undefined) return answer;
    this.#tokens.set(String(call.body["name"]), given);
    return { ...answer, body };
  }

  async #overGrpc({ method, body }: Call, token: string | undefined): Promise<Answer> {
    const path = `/${method.parent.typeName}/${method.name}`;
    const headers = token === undefined ? [] : [["token", token] as const];
    const request = toBinary(method.input, fromJson(method.input, JSON.parse(this.#withIds(body))));
    try {
      const message = fromBinary(method.output, await this.#client.raw(path, request, { headers }));
      return { code: 0, body: this.#normalize(toJson(method.output, message, { useProtoFieldName: true })) };
    } catch (error) {
      if (!(error instanceof GrpcError)) throw error;
      return { code: error.code, body: { message: error.message } };
    }
  }

  async #overJson({ path, body, nonsense }: Call, token: string | undefined): Promise<Answer> {
    const response = await this.#post(path!, nonsense ?? this.#withIds(body), token);
    const answer = await response.json();
    if (response.status === 200) return { code: 0, body: this.#normalize(answer.result ?? answer) };
    const { code, message, error } = answer;
    return { code, body: { status: response.status, message, error } };
  }

  #post(path: string, body: string, token?: string): Promise<Response> {
    const headers: HeadersInit = token === undefined ? {} : { authorization: token };
    return fetch(`http://${this.endpoint}/v3/${path}`, { method: "POST", body, headers });
  }

  #withIds(body: JsonObject): string {
    return JSON.stringify(body).replace(
      /"(@[^"]+)"/g,
      (_, name) => `"${this.#ids.get(name) ?? UNKNOWN_MEMBER_ID}"`,
    );
  }

  #learn(members: readonly { ID: string; peerURLs: readonly string[] }[]): void {
    for (const { ID, peerURLs } of members) {
      if (ID !== this.#ids.get("@self")) this.#ids.set(`@${peerURLs[0]}`, ID);
    }
  }

  /** The answer without the values that always differ. */
  #normalize(value: JsonValue): unknown {
    const answer = value as Fields;
    if (answer.members) this.#learn(answer.members);
    let text = JSON.stringify(answer);
    for (const [name, id] of this.#ids) text = text.replaceAll(id, name);
    const { header, TTL, leases, members, ...rest } = JSON.parse(text) as Fields;
    for (const field of SERVER_SPECIFIC_FIELDS) delete rest[field];
    // The etcd that is installed can be another patch of the same release.
    if (typeof rest.version === "string") rest.version = rest.version.split(".").slice(0, 2).join(".");
    return {
      ...rest,
      ...(header ? { header: { revision: header.revision ?? "0" } } : {}),
      ...(TTL === undefined ? {} : { TTL: Number(TTL) > 0 ? "some" : TTL }),
      // etcd sorts leases by remaining TTL.
      ...(leases ? { leases: leases.map(({ ID }) => ID).sort() } : {}),
      ...(members
        ? {
          members: members.map((member) => {
            return member.ID === "@self" ? { ...member, name: "", peerURLs: [], clientURLs: [] } : member;
          }).sort((a, b) => a.ID < b.ID ? -1 : 1),
        }
        : {}),
    };
  }
}

interface Fields {
  [name: string]: unknown;
  header?: { revision?: string };
  TTL?: string;
  leases?: { ID: string }[];
  members?: { ID: string; peerURLs: string[] }[];
}

/** Maintenance response fields that differ between servers. The last three were added in etcd 3.6. */
const SERVER_SPECIFIC_FIELDS = [
  "dbSize",
  "dbSizeInUse",
  "raftIndex",
  "raftTerm",
  "raftAppliedIndex",
  "storageVersion",
  "dbSizeQuota",
  "hash_revision",
];
