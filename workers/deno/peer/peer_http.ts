// The peer port: the connections between members, as in etcd (server/etcdserver/api/rafthttp). One PeerHttp
// is the whole network of a member. It answers the other members' requests and has a link to each of them.
//
//   GET  /raft/stream/message/<id>   this member's messages to <id>, while the connection lasts
//   GET  /raft/stream/msgapp/<id>    heartbeats alone, see append_stream.ts
//   POST /raft                       one message
//   POST /raft/snapshot              one message with a snapshot, after its length
//   GET  /members                    the member list as JSON, and in a header what the member holds
//   GET  /version
//   requests to the leader, see leader_requests.ts
//
// Each request names its cluster. Requests of other clusters get 412 and are counted.

import type http from "node:http";
import type net from "node:net";
import { type ClusterId, type MemberId, shortId } from "#core/base/ids.ts";
import type { MemberAddress, MemberInfo } from "#core/member/io.ts";
import type { Network } from "#core/member/ports.ts";
import { DEFAULT_RELEASE, RELEASES } from "#core/member/release.ts";
import type { Message } from "#core/member/raft/message.ts";
import { encodeMessage } from "#core/member/wire/peer_codec.ts";
import { closeServer, detachedServer, type ListenAddress, listenOn } from "../net/listen.ts";
import { HOLDINGS_HEADER } from "./ask_peer.ts";
import { keepAppendStream } from "./append_stream.ts";
import { answerForLeader, type AskMember } from "./leader_requests.ts";
import { limitConnections } from "../net/descriptors.ts";
import type { PeerTraffic } from "./peer_traffic.ts";
import { membersToJson } from "./members_json.ts";
import { LINK_HEARTBEAT } from "./peer_frames.ts";
import { receiveSnapshot } from "./snapshot_transfer.ts";
import { type LinkEvents, type LinkState, PeerLink, STREAM_FRAME_BYTES_MAX } from "./peer_link.ts";
import type { Refusal } from "#core/base/refusal.ts";
import type { WarnOfTls } from "../credentials/rejections.ts";
import type { TlsSides } from "../credentials/tls_files.ts";
import { tlsServer } from "../credentials/tls_server.ts";
import type { Program } from "./etcd_peers.ts";
import { ForeignCallers } from "./foreign_callers.ts";
import { InjectedFaults } from "./injected_faults.ts";
import { readBody } from "../net/read_body.ts";
import { versionJson, type Versions } from "../version.ts";
import { type Exchange, httpListener } from "../net/http_listener.ts";
import type { Policy } from "#workers/routes/admit.js";
import { ROUTES } from "#workers/routes/routes.js";

/** Requests forwarded to the leader are tiny. */
const MEMBER_REQUEST_BYTES_MAX = 64 * 1024;

export interface PeerIdentity {
  readonly id: MemberId;
  readonly clusterId: ClusterId;
  /** Sent with each request, so that a peer that does not have this member's URLs yet can connect to it. */
  readonly peerUrls: readonly string[];
  /** Defaults to the versions of a new 3.4 cluster. */
  readonly versions?: () => Versions;
}

export interface PeerEvents extends LinkEvents {
  /** Resolves when the member has the snapshot, or with the reason why it could not store it. */
  readonly onSnapshot: (message: Message) => void | Promise<string | void>;
  /** Returns this member's own member list. */
  readonly listMembers: (onList: (members: readonly MemberInfo[]) => void) => void;
  readonly listedPeerUrls?: () => readonly string[];
  /** Answers a Flotilla member's report of its data with this member's; null if the text is no report. */
  readonly answerReport?: (json: string, peerUrl: string) => string | null;
  /** Handles requests that etcd members forward to the leader. If omitted, they get 404. */
  readonly ask?: AskMember;
  /** While this is true, requests get the same response as before `start`. */
  readonly isStarting?: () => boolean;
  /** Whether this member has applied the removal of `id`. */
  readonly isRemoved: (id: MemberId) => boolean;
}

export class PeerHttp implements Network {
  readonly callers = new ForeignCallers();
  readonly faults = new InjectedFaults();
  /** The connections of requests that a cut has left unanswered. */
  readonly #ignored = new Set<net.Socket>();
  readonly #servers: http.Server[] = [];
  /** The listening servers: the HTTP servers themselves, or the TLS servers before them. */
  readonly #ports: net.Server[] = [];
  /** All open connections to the ports. */
  readonly #sockets = new Set<net.Socket>();
  readonly #links = new Map<MemberId, PeerLink>();
  #peers: ReadonlySet<MemberId> = new Set();
  /** The outdated URLs of redirected peers. */
  readonly #formerUrls = new Map<MemberId, string>();
  readonly #appendStreams = new Set<http.ServerResponse>();
  readonly #tls: TlsSides | null;
  readonly #entriesEveryMs: number;
  /** The versions to report until `start` is called. */
  readonly #firstVersions: Versions;
  #identity: PeerIdentity | null = null;
  #events: PeerEvents | null = null;
  #policy: Policy = {};
  #strangerCount = 0;
  #closed = false;

  /**
   * @param tls for https:// URLs, of this member and of its peers.
   * @param entriesEveryMs the time for which a leader may gather entries for this member.
   */
  constructor(tls: TlsSides | null = null, entriesEveryMs = 0, release = DEFAULT_RELEASE) {
    this.#tls = tls;
    this.#entriesEveryMs = entriesEveryMs;
    this.#firstVersions = { release: RELEASES[release], clusterVersion: null };
    this.faults.onChange(() => this.#applyCuts());
  }

  /** Applies --host-whitelist. Peers may also use the names in these URLs, and in those of the member list. */
  limitHosts(whitelist: readonly string[], peerUrls: readonly string[]): void {
    // `member update` changes the name that peers use, and not this member's flags.
    const ownUrls = () => [...peerUrls, ...this.#events?.listedPeerUrls?.() ?? []];
    this.#policy = { hosts: whitelist, ownUrls };
  }

  /** Opens the ports. Until `start` is called, every request except /version gets 503. */
  async listen(addresses: readonly ListenAddress[]): Promise<Refusal | null> {
    for (const address of addresses) {
      const server = httpListener(ROUTES.peer, (exchange) => this.#answer(exchange), {
        policy: () => this.#policy,
        onRefused: () => this.#strangerCount++,
      });
      // A stream has no time limit.
      server.requestTimeout = 0;
      const port = this.#portFor(address, server);
      port.prependListener("connection", (socket: net.Socket) => {
        this.#sockets.add(socket);
        socket.on("close", () => this.#sockets.delete(socket));
      });
      limitConnections(port, true);
      const error = await listenOn(port, address);
      if (error) return error;
      this.#servers.push(server);
      this.#ports.push(port);
    }
    return null;
  }

  /**
   * Closes the ports until the next `listen`, during work that blocks the process. A peer whose connection is
   * refused retries, whereas one that waits for a response has to drop messages.
   */
  async closePorts(): Promise<void> {
    this.#servers.length = 0;
    const closing = this.#ports.splice(0).map(closeServer);
    for (const socket of this.#sockets) socket.destroy();
    await Promise.all(closing);
  }

  #portFor({ endpoint }: ListenAddress, server: http.Server): net.Server {
    if (this.#tls === null || endpoint.scheme !== "https") return server;
    const warn: WarnOfTls = (...line) => this.#events?.warn(...line);
    detachedServer(server);
    return tlsServer(this.#tls, (socket) => void server.emit("connection", socket), warn);
  }

  /** Starts to answer requests, and to connect to the members of `setPeers`. */
  start(identity: PeerIdentity, events: PeerEvents): void {
    this.#identity = identity;
    this.#events = {
      ...events,
      onFrame: (frame, from) => {
        const delayMs = this.faults.delayMs("from", from);
        if (delayMs === 0) return events.onFrame(frame, from);
        // The stream reuses its buffer.
        const copy = new Uint8Array(frame);
        this.faults.postpone({ delayMs, sizeBytes: copy.length }, () => events.onFrame(copy, from));
      },
    };
  }

  /** Requests from other clusters, or for another member. */
  get strangerCount(): number {
    return this.#strangerCount;
  }

  /** Messages that could not be sent. */
  get droppedCount(): number {
    return this.#links.values().reduce((sum, link) => sum + link.traffic.failureCount, 0);
  }

  get traffic(): readonly (readonly [MemberId, PeerTraffic])[] {
    return [...this.#links].map(([peer, { traffic }]) => [peer, traffic]);
  }

  /** Number of peers with an open stream from this member. */
  get connectedCount(): number {
    return [...this.#links.values()].filter((link) => link.connected).length;
  }

  connectedPeers(): readonly MemberId[] {
    return [...this.#links.values()].filter(({ isActive }) => isActive).map(({ peer }) => peer);
  }

  stateOf(peer: MemberId): LinkState {
    return this.#links.get(peer)?.state ?? "down";
  }

  /** Whether this peer leads, and has kept its majority for several election timeouts. */
  hasLed(peer: MemberId, electionMs: number): boolean {
    return this.#links.get(peer)?.leadership.hasLasted(electionMs, performance.now()) ?? false;
  }

  /** See `PeerLink.connection`. Null without a link. */
  connectionOf(peer: MemberId): number | null {
    return this.#links.get(peer)?.connection ?? null;
  }

  /** The releases of all other members; null for one that has not answered yet. */
  peerVersions(): (string | null)[] {
    return [...this.#links.values()].map(({ version }) => version);
  }

  /** The other members, including one that has dialled before this member's list has it. */
  get peers(): readonly MemberId[] {
    return [...this.#links.keys()];
  }

  send(to: MemberId, frame: Uint8Array): void {
    const delayMs = this.faults.delayMs("to", to);
    if (delayMs === 0) this.#links.get(to)?.send(frame);
    else this.faults.postpone({ delayMs, sizeBytes: frame.length }, () => this.#links.get(to)?.send(frame));
  }

  sendAppend(message: Message): void {
    if (this.faults.delayMs("to", message.to) === 0) this.#links.get(message.to)?.sendAppend(message);
    else this.send(message.to, encodeMessage(message));
  }

  /** Whether an injected fault has cut either direction of the link to the peer with this URL. */
  isCutOff(url: string): boolean {
    return this.faults.isActive &&
      this.#links.values().some(({ peer, urls }) =>
        urls.includes(url) && (this.faults.cutsFrom(peer) || this.faults.cutsTo(peer))
      );
  }

  #applyCuts(): void {
    for (const [id, link] of this.#links) {
      link.setCuts({ isCutIn: this.faults.cutsFrom(id), isCutOut: this.faults.cutsTo(id) });
    }
    // The peers need not wait for a timeout before they dial again.
    for (const socket of this.#ignored) socket.destroy();
  }

  /** As behind a packet filter, a request over a cut link gets no response. */
  #ignores(name: string, request: http.IncomingMessage): boolean {
    const { headers, socket } = request,
      from = String(headers["x-server-from"]).padStart(16, "0") as MemberId;
    const isCut = name === "members"
      ? String(headers["x-peerurls"]).split(",").some((url) => this.isCutOff(url))
      : name === "stream"
      ? this.faults.cutsTo(from)
      : this.faults.cutsFrom(from);
    if (!isCut) return false;
    request.resume();
    this.#ignored.add(socket);
    socket.on("end", () => socket.destroy()).on("close", () => this.#ignored.delete(socket));
    return true;
  }

  sendSnapshot(message: Message): void {
    const { snapshot } = message;
    if (snapshot !== null) void this.#links.get(message.to)?.sendSnapshot({ ...message, snapshot });
  }

  setPeers(members: readonly MemberAddress[]): void {
    // A member that joins applies the log from its beginning. The leader that sends it may be missing in the
    // lists of that time, so a link ends only when its member is removed. (etcd's remotes)
    this.#peers = new Set(members.map((member) => member.id));
    queueMicrotask(() => {
      for (const [id, link] of this.#links) {
        if (this.#peers.has(id) || !this.#events!.isRemoved(id)) continue;
        void link.close();
        this.#links.delete(id);
      }
    });
    for (const member of members) {
      const link = this.#links.get(member.id);
      if (this.#formerUrls.get(member.id) === member.peerUrls.join()) continue;
      this.#formerUrls.delete(member.id);
      if (link) link.setUrls(member.peerUrls);
      else this.#links.set(member.id, this.#connect(member));
    }
  }

  /** Dials an unreachable peer at other URLs, until the member list has new ones for it. */
  redirect(peer: MemberId, urls: readonly string[]): void {
    const link = this.#links.get(peer);
    if (link === undefined || link.state === "up" || link.urls.join() === urls.join()) return;
    this.#formerUrls.getOrInsert(peer, link.urls.join());
    link.setUrls(urls);
  }

  /** The peers that have dialled this member with its cluster's ID, although its list lacks them. */
  get unlisted(): readonly MemberAddress[] {
    return [...this.#links.values()].filter(({ peer, connected }) => connected && !this.#peers.has(peer))
      .map(({ peer, urls }) => ({ id: peer, peerUrls: urls }));
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.faults.close();
    // Before the streams end, or the peers would dial them again.
    for (const port of this.#ports) void closeServer(port);
    const ending = [...this.#links.values()].map((link) => link.close());
    for (const stream of this.#appendStreams) ending.push(new Promise((resolve) => void stream.end(resolve)));
    void Promise.all(ending).then(() => {
      for (const server of this.#servers) server.closeAllConnections();
    });
  }

  #connect(address: MemberAddress): PeerLink {
    const identity = this.#identity!, events = this.#events!;
    return new PeerLink(address, {
      localId: identity.id,
      tls: this.#tls,
      entriesEveryMs: this.#entriesEveryMs,
      headers: {
        "X-Server-From": shortId(identity.id),
        "X-Server-Version": versionsOf(identity).release.version,
        "X-Min-Cluster-Version": "3.0.0",
        "X-Etcd-Cluster-ID": shortId(identity.clusterId),
        "X-PeerURLs": identity.peerUrls.join(","),
      },
      events,
    });
  }

  #answer(
    { name, path, request, response }: Exchange<(typeof ROUTES.peer)[number]["name"]>,
  ): void | Promise<void> {
    const identity = this.#identity, events = this.#events;
    if (identity === null || events === null || this.#closed || events.isStarting?.()) {
      // etcd reads JSON here, whatever the status.
      if (name === "version") return endJson(response, versionJson(this.#firstVersions));
      return end(response, 503, "member is starting");
    }
    if (this.faults.isActive && this.#ignores(name, request)) return;
    response.setHeader("X-Etcd-Cluster-ID", shortId(identity.clusterId));
    response.setHeader("X-Server-Version", versionsOf(identity).release.version);

    if (name === "members") {
      const { [HOLDINGS_HEADER]: theirs, "x-peerurls": urls } = request.headers;
      const report = theirs && events.answerReport?.(String(theirs), String(urls).split(",")[0]!);
      if (report) response.setHeader(HOLDINGS_HEADER, report);
      return events.listMembers((members) => endJson(response, membersToJson(members)));
    }
    if (name === "version") {
      return endJson(response, versionJson(versionsOf(identity)));
    }
    // etcd measures round trips with this endpoint, and logs warnings if it fails. (xiang90/probing)
    if (name === "probing") {
      return endJson(response, `{"OK":true,"Now":"${new Date().toISOString()}"}\n`);
    }
    if (name === "forMember") {
      if (events.ask === undefined) return this.#refuse(response, 404, "404 page not found");
      return this.#answerMember(path, request, response);
    }
    const [stream, streamFrom] = name === "stream" ? path.split("/").slice(-2) : [];
    const { "x-etcd-cluster-id": theirCluster, "x-raft-to": to } = request.headers;
    // etcd compares these texts. It has both ids from the headers.
    if (theirCluster !== shortId(identity.clusterId)) {
      this.#onForeignCaller(String(theirCluster), request);
      return this.#refuse(response, 412, "cluster ID mismatch");
    }
    if (to !== undefined && to !== shortId(identity.id)) {
      return this.#refuse(response, 412, "to field mismatch");
    }
    const { "user-agent": agent = "", "x-server-version": version } = request.headers;
    const isEtcd = agent.startsWith("Go-http-client");
    if (isEtcd && events.admitsEtcd?.(String(version)) === false) {
      // This callback stops the member, so it runs only after the response is sent.
      response.once("close", () => events.onEtcdRefused?.(String(version)));
      return this.#refuse(response, 412, "incompatible version");
    }
    const from = (streamFrom ?? String(request.headers["x-server-from"] ?? "")).padStart(16, "0") as MemberId;
    if (events.isRemoved(from)) return this.#refuse(response, 410, `member ${shortId(from)} was removed`);
    const program: Program = isEtcd ? { kind: "etcd", version: String(version) } : { kind: "flotilla" };
    if (this.#links.has(from)) events.onProgram?.(from, program);
    const traffic = this.#links.get(from)?.traffic;
    if (traffic !== undefined) traffic.receivedBytes += Number(request.headers["content-length"] ?? 0);
    if (name === "snapshot") return this.#receiveSnapshot(request, response);
    if (streamFrom === undefined) return this.#receive(from, request, response);
    // A member that joins, or is far behind, may not know its leader yet: it learns where it is from the
    // request. (etcd's AddRemote)
    if (!this.#links.has(from) && from !== identity.id) this.#addRemote(from, request.headers["x-peerurls"]);
    const link = this.#links.get(from);
    if (link === undefined) {
      return this.#refuse(response, 404, `sender ${shortId(from)} is not a known member`);
    }
    response.writeHead(200, { "Content-Type": "application/octet-stream", "Transfer-Encoding": "chunked" });
    response.flushHeaders();
    if (stream === "message") return link.attach(request.socket);
    this.#appendStreams.add(response);
    response.on("close", () => this.#appendStreams.delete(response));
    keepAppendStream(response, () => this.#links.get(from) === link);
  }

  #onForeignCaller(cluster: string, { headers }: http.IncomingMessage): void {
    if (!this.callers.add({ cluster, peerUrls: String(headers["x-peerurls"]) })) return;
    const own = shortId(this.#identity!.clusterId);
    this.#events!.warn(`request cluster ID mismatch (got ${cluster} want ${own})`, {
      msg: "request cluster ID mismatch",
      "local-member-cluster-id": own,
      "remote-peer-cluster-id": cluster,
    });
  }

  #addRemote(id: MemberId, peerUrls: string | string[] | undefined): void {
    const urls = String(peerUrls ?? "").split(",").filter((url) =>
      URL.canParse(url) && /^https?:\/\//.test(url)
    );
    if (urls.length > 0) this.#links.set(id, this.#connect({ id, peerUrls: urls }));
  }

  async #receiveSnapshot(request: http.IncomingMessage, response: http.ServerResponse): Promise<void> {
    const message = await new Promise<Message | string>((resolve) => receiveSnapshot(request, resolve));
    if (typeof message === "string") {
      this.#events!.warn(`a snapshot was refused: ${message}`);
      return this.#refuse(response, 400, message);
    }
    const error = await this.#events!.onSnapshot(message);
    if (typeof error === "string") return end(response, 500, `failed to save KV snapshot (${error})`);
    response.writeHead(204).end();
  }

  async #answerMember(pathname: string, request: http.IncomingMessage, response: http.ServerResponse) {
    const body = await this.#bodyOf(request, response, MEMBER_REQUEST_BYTES_MAX);
    if (body === null) return;
    const answer = await answerForLeader(pathname, body, this.#events!.ask!);
    response.writeHead(answer.status, { "Content-Type": answer.contentType }).end(answer.body);
  }

  async #receive(
    from: MemberId,
    request: http.IncomingMessage,
    response: http.ServerResponse,
  ): Promise<void> {
    const body = await this.#bodyOf(request, response, STREAM_FRAME_BYTES_MAX);
    if (body === null) return;
    if (body.length <= LINK_HEARTBEAT.length) {
      return this.#refuse(response, 400, "error unmarshalling raft message");
    }
    this.#links.get(from)?.onPost();
    this.#events!.onFrame(body, from);
    response.writeHead(204).end();
  }

  /** Returns null if the body was rejected as too large. */
  async #bodyOf(request: http.IncomingMessage, response: http.ServerResponse, bytesMax: number) {
    const announced = Number(request.headers["content-length"] ?? 0);
    const body = announced > bytesMax ? null : await readBody(request, bytesMax);
    if (body === null) this.#refuse(response, 413, "request body too large");
    return body;
  }

  #refuse(response: http.ServerResponse, status: number, why: string): void {
    this.#strangerCount += 1;
    end(response, status, why);
  }
}

function versionsOf({ versions }: PeerIdentity): Versions {
  return versions?.() ?? { release: RELEASES[DEFAULT_RELEASE], clusterVersion: null };
}

function end(response: http.ServerResponse, status: number, why: string): void {
  response.writeHead(status, { "Content-Type": "text/plain; charset=utf-8" }).end(why + "\n");
}

function endJson(response: http.ServerResponse, json: string): void {
  response.writeHead(200, { "Content-Type": "application/json" }).end(json);
}
