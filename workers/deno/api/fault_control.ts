// Lets a program on this machine cut and delay the member's links. Behind a relay such as `gateway`, nginx or ssh,
// every client of the client port seems local. So faults have a loopback listener of their own, at any free port,
// and the client port only says which one. The routes' rows keep web pages out.

import type http from "node:http";
import type net from "node:net";
import { fromUtf8 } from "#core/base/bytes.ts";
import { parsedJson } from "#core/base/json.ts";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import {
  FAULT_HOST,
  FAULT_OBJECTIONS,
  type FaultObjection,
  type FaultReport,
  LAGGING_QUERY,
  NO_FAULTS,
  OBJECTION_HEADER,
  readFaults,
} from "#core/etcd/link_faults.ts";
import type { Member } from "#core/member/member.ts";
import type { MemberOptions } from "#core/member/options.ts";
import { refused, sendRefusal } from "#workers/routes/admit.js";
import { ROUTES } from "#workers/routes/routes.js";
import { recordFaultPort } from "../disk/fault_port_file.ts";
import { httpListener } from "../net/http_listener.ts";
import { closeServer } from "../net/listen.ts";
import { readBody } from "../net/read_body.ts";
import type { PeerHttp } from "../peer/peer_http.ts";
import { flagObjection } from "./watch_rule.ts";

const BODY_BYTES_MAX = 64 * 1024;
const CONNECTION_COUNT_MAX = 16;
const IDLE_MS_MAX = 15_000;

export type FindLagging = () => Promise<FaultReport["lagging"]>;

interface Parts {
  readonly config: MemberConfig;
  readonly findLagging: FindLagging;
  readonly member: Member;
  readonly network: PeerHttp;
  readonly options: MemberOptions;
  /** Only an observer has one. */
  readonly secret?: string | undefined;
}

export class FaultControl {
  readonly #parts: Parts;
  readonly #flagObjection: FaultObjection | null;
  #server: http.Server | null = null;
  /** The port, or why there is none. */
  #opened: Promise<number | FaultObjection> = Promise.resolve("faultsTooEarly");

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#flagObjection = parts.secret === undefined ? flagObjection(parts.config) : "faultsInObserver";
  }

  /** Call this once the member has caught up. Until then, it may not know that authentication is on. */
  open(): void {
    if (this.#flagObjection !== null) return;
    const server = httpListener(ROUTES.faults, ({ request, response }) => this.#answer(request, response));
    server.maxConnections = CONNECTION_COUNT_MAX;
    server.timeout = IDLE_MS_MAX;
    this.#server = server;
    this.#opened = new Promise((resolve) => {
      server.on("error", () => resolve("faultsLackPort"));
      server.listen({ host: FAULT_HOST, port: 0 }, () => {
        const { port } = server.address() as net.AddressInfo;
        recordFaultPort(this.#parts.config, port);
        resolve(port);
      });
    });
  }

  async close(): Promise<void> {
    if (typeof await this.#opened !== "number") return;
    recordFaultPort(this.#parts.config, null);
    this.#server!.closeAllConnections();
    await closeServer(this.#server!);
  }

  /** Call this after each step. Once authentication is on, no request could end a fault any more. */
  onStep(): void {
    const { member, network: { faults } } = this.#parts;
    if (faults.isActive && member.machine.auth.enabled) faults.replace(NO_FAULTS);
  }

  /** For the client port. The number is of no use on another machine. */
  async answerPort(response: http.ServerResponse): Promise<void> {
    const port = this.#objection ?? await this.#opened;
    if (typeof port === "string") return object(response, port);
    response.writeHead(200, { "Content-Type": "application/json" }).end(JSON.stringify({ port }));
  }

  get #objection(): FaultObjection | null {
    return this.#flagObjection ?? (this.#parts.member.machine.auth.enabled ? "faultsUnderAuth" : null);
  }

  async #answer(request: http.IncomingMessage, response: http.ServerResponse): Promise<void> {
    const { member, network } = this.#parts;
    // An HTTP proxy follows the member list, to which a remote client could add this port.
    const objection = "x-forwarded-for" in request.headers ? "faultsByProxy" : this.#objection;
    if (objection !== null) return object(response, objection);
    const body = await readBody(request, BODY_BYTES_MAX);
    const members = member.machine.members.list();
    const peers = members.map(({ id }) => id).filter((id) => id !== member.id);
    if (request.method === "POST") {
      const faults = body && readFaults(parsedJson(fromUtf8(body)), member.id, peers);
      if (faults === null) {
        return sendRefusal(response, refused(400, "these are not faults of this member's links"));
      }
      network.faults.replace(faults);
    }
    const lagging = request.url?.endsWith(LAGGING_QUERY) ? await this.#parts.findLagging() : undefined;
    const report: FaultReport = {
      id: member.id,
      clusterId: this.#parts.options.clusterId,
      leader: member.leader,
      term: member.term,
      lagging,
      members,
      connected: peers.filter((id) => network.stateOf(id) === "up"),
      ...network.faults.present,
    };
    response.writeHead(200, { "Content-Type": "application/json" }).end(JSON.stringify(report));
  }
}

function object(response: http.ServerResponse, objection: FaultObjection): void {
  sendRefusal(response, refused(403, FAULT_OBJECTIONS[objection](), { [OBJECTION_HEADER]: objection }));
}
