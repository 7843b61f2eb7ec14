// /flotilla/faults: lets a program on this machine cut and delay the member's links. SECURITY.md states who may ask.
// The route's row keeps web pages out.

import type http from "node:http";
import { fromUtf8 } from "#core/base/bytes.ts";
import { FLOTILLA } from "#core/base/command_name.ts";
import { parsedJson } from "#core/base/json.ts";
import { type FaultReport, LAGGING_QUERY, NO_FAULTS, readFaults } from "#core/etcd/link_faults.ts";
import type { Member } from "#core/member/member.ts";
import type { MemberOptions } from "#core/member/options.ts";
import { refused, sendRefusal } from "#workers/routes/admit.js";
import { readBody } from "../net/read_body.ts";
import type { PeerHttp } from "../peer/peer_http.ts";

const BODY_BYTES_MAX = 64 * 1024;

export type FindLagging = () => Promise<FaultReport["lagging"]>;

interface Parts {
  readonly findLagging: FindLagging;
  readonly member: Member;
  readonly network: PeerHttp;
  readonly options: MemberOptions;
}

/** Why a member does not serve its trace by default, and so does not accept faults. */
interface Obstacles {
  readonly isStatic: boolean;
  readonly isTraceGiven: boolean;
  readonly lacksGateway: boolean;
}

function flagObjection({ isStatic, isTraceGiven, lacksGateway }: Obstacles): string | null {
  if (isStatic) {
    return "faults are off in a member whose peers are listed or discovered by etcd's flags; start a cluster with " +
      `${FLOTILLA} cluster start, or with ${FLOTILLA} member and --join`;
  }
  const remedies = [
    ...(isTraceGiven ? ["without --experimental-flotilla-trace (also in its member/start.json)"] : []),
    ...(lacksGateway ? ["with --enable-grpc-gateway"] : []),
  ];
  return remedies.length === 0
    ? null
    : `faults are off by this member's flags; start it ${remedies.join(" and ")}`;
}

export class FaultControl {
  readonly #parts: Parts;
  readonly #flagObjection: string | null;

  constructor(parts: Parts, obstacles: Obstacles) {
    this.#parts = parts;
    this.#flagObjection = flagObjection(obstacles);
  }

  /** Call this after each step. Once authentication is on, no request could end a fault any more. */
  onStep(): void {
    const { member, network: { faults } } = this.#parts;
    if (faults.isActive && member.machine.auth.enabled) faults.replace(NO_FAULTS);
  }

  async answer(request: http.IncomingMessage, response: http.ServerResponse): Promise<void> {
    const { member, network } = this.#parts;
    const objection = this.#objection(request);
    if (objection !== null) return sendRefusal(response, refused(403, objection));
    const body = await readBody(request, BODY_BYTES_MAX);
    const members = member.machine.members.list(),
      peers = members.map(({ id }) => id).filter((id) => id !== member.id);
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

  #objection({ socket, headers }: http.IncomingMessage): string | null {
    const isLocal = /^(::1$|(::ffff:)?127\.)/.test(socket.remoteAddress ?? "");
    if (!isLocal || "x-forwarded-for" in headers) {
      return "faults are injected only from the member's own machine; run the command there, with no proxy";
    }
    if (this.#flagObjection !== null) return this.#flagObjection;
    return this.#parts.member.machine.auth.enabled
      ? `faults cannot be injected while authentication is on; turn it off with ${FLOTILLA} ctl --user root auth disable`
      : null;
  }
}
