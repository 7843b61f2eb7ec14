// etcd's v2 API over HTTP: keys, members, users and roles. (v2http/client.go)

import type http from "node:http";
import { fromUtf8 } from "#core/base/bytes.ts";
import { type ClusterId, shortId } from "#core/base/ids.ts";
import type { MemberDriver } from "#core/member/driver.ts";
import type { Member } from "#core/member/member.ts";
import type { ApiHost } from "../api/api_host.ts";
import { readBody } from "../net/read_body.ts";
import { Passwords } from "../credentials/passwords.ts";
import { V2Access } from "./access.ts";
import { refuse, V2Error, V2Refusal } from "./errors.ts";
import { V2KeyStore, type V2Member } from "./key_store.ts";
import { isKeysPath, V2KeysHttp } from "./keys_http.ts";
import { V2KeyWaits } from "./key_waits.ts";
import { answerMachines, answerMembers, type V2MembersParts } from "./members_http.ts";
import { cleanPath } from "./nodes.ts";
import type { V2Reply, V2Request } from "./reply.ts";
import { V2UserStore } from "./user_store.ts";
import { answerAuth } from "./users_http.ts";
import type { Exchange } from "../net/http_listener.ts";

/** etcd's largest request. */
const BODY_BYTES_MAX = 1_572_864;

const BESIDE_ETCD =
  "v2 keys are not served while a peer is etcd, which keeps them in a store that Flotilla does not " +
  "share; use the v3 API, or an etcd member";

export interface V2Parts {
  readonly clusterId: ClusterId;
  readonly driver: Pick<MemberDriver, "request">;
  readonly member: Pick<Member, "leader" | "isRemoved" | "read">;
  readonly api: Pick<ApiHost, "request">;
  readonly bcryptCost: number;
  /** Whether the common name of a client's certificate is its user. */
  readonly namesUsers: boolean;
  readonly hasEtcdPeer: () => boolean;
}

export class V2Api {
  readonly #parts: V2Parts;
  readonly #members: V2MembersParts;
  readonly #waits: V2KeyWaits;
  readonly #keysHttp: V2KeysHttp;
  readonly #users: V2UserStore;
  readonly #access: V2Access;
  readonly #passwords = new Passwords();

  constructor(parts: V2Parts) {
    this.#parts = parts;
    const { driver, member, bcryptCost } = parts;
    const ground: V2Member = {
      // V2Access has checked the client's permissions.
      ask: (request) => new Promise((resolve) => void driver.request(request, resolve, { kind: "member" })),
      read: (request) => member.read(request),
    };
    this.#members = { ground, member };
    this.#waits = new V2KeyWaits(ground);
    this.#users = new V2UserStore(ground, (password) => this.#passwords.hash(password, bcryptCost));
    this.#access = new V2Access({ ...parts, users: this.#users, passwords: this.#passwords });
    this.#keysHttp = new V2KeysHttp(new V2KeyStore(ground), this.#waits, this.#access);
  }

  async answer(exchange: Exchange): Promise<void> {
    const { path, request, response } = exchange;
    response.setHeader("X-Etcd-Cluster-Id", shortId(this.#parts.clusterId));
    const readText = async () => {
      const body = await readBody(request, BODY_BYTES_MAX);
      if (body === null) throw new V2Error(210, "http: request body too large");
      return fromUtf8(body);
    };
    try {
      if (!isKeysPath(path)) return send(response, await this.#replyTo(exchange, readText));
      if (this.#parts.hasEtcdPeer()) throw new V2Refusal(501, BESIDE_ETCD);
      await this.#keysHttp.answer(exchange, readText);
    } catch (error) {
      if (!(error instanceof V2Refusal || error instanceof V2Error)) throw error;
      refuse(response, error);
    }
  }

  /** Call this whenever the member may have applied an entry. */
  onStep(): void {
    this.#waits.onStep();
  }

  /** Call this when the member stops. */
  close(): void {
    this.#passwords.close();
  }

  async #replyTo({ request, path }: Exchange, readText: () => Promise<string>): Promise<V2Reply> {
    const method = request.method ?? "GET";
    const [, , part = "", ...rest] = cleanPath(path).split("/");
    const subpath = rest.join("/");
    if (part === "machines") return await answerMachines(this.#members);
    // Everybody may read the members and whether authentication is on.
    const isOpen = method === "GET" && (part === "members" || subpath === "enable");
    if (!isOpen && !await this.#access.isRoot(request)) throw new V2Refusal(401, "Insufficient credentials");
    const asked: V2Request = { method, path: subpath, body: await readText() };
    return part === "members"
      ? await answerMembers(this.#members, asked)
      : await answerAuth(this.#users, asked);
  }
}

function send(response: http.ServerResponse, { status, json, text, allow }: V2Reply): void {
  if (allow !== undefined) {
    response.writeHead(status, { "Content-Type": "text/plain; charset=utf-8", Allow: allow })
      .end("Method Not Allowed\n");
    return;
  }
  const type = text === undefined ? "application/json" : "text/plain; charset=utf-8";
  response.writeHead(status, status === 204 ? {} : { "Content-Type": type })
    .end(text ?? (json === undefined ? undefined : JSON.stringify(json) + "\n"));
}
