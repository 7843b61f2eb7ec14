// Three members that answer an in-process page through their JSON gateways, with whatever state a test gives them.

import type { Page } from "playwright-core";
import { utf8 } from "#core/base/bytes.ts";
import { unknownView } from "#core/cluster/frame/unknown_view.ts";
import type { DomPage } from "../support/dom/page.ts";

const NUMBERS = [1, 2, 3];

export class MockMembers {
  readonly endpoints = NUMBERS.map((number) => `127.0.0.1:${number}`);
  /** What the polls report. A member's number is its ID, its port and the end of its name. */
  leader = 1;
  term = 2;
  readonly stopped = new Set<number>();
  readonly applied = new Map<number, number>();
  errors: readonly string[] = [];
  /** The list of members, and the older lists that single members still return. */
  listed = NUMBERS;
  readonly staleLists = new Map<number, readonly number[]>();
  /** The IDs of members that have taken over another's port, and of other clusters, by port. */
  readonly replacements = new Map<number, number>();
  readonly clusterIds = new Map<number, number>();
  /** Every request so far, as "PORT PATH". */
  readonly requests: string[] = [];
  /** More fields for the trace of each member, such as its log. */
  readonly traced = new Map<number, object>();
  /** The commit index of all members. */
  index = 0;
  /** The ID of all members' data. Without one, they are etcd. */
  dataId: string | null = "first";
  isTraced = true;
  /** Listed members that have not started, and so have no name. */
  readonly unstarted = new Set<number>();
  /** The faults that each member reports in its trace. */
  readonly faults = new Map<number, object>();
  /** What the gateway returns beside the header, or instead of all, by path. */
  readonly answers = new Map<string, object | (() => Response)>();
  /** Handles puts and transactions instead of the default immediate success. */
  onPut: (() => Promise<Response>) | null = null;
  /** The refusal of every request without a token, as in etcd 3.5. */
  needsLogin: object | null = null;
  /** More entries of the list, which may differ from the members at their ports. */
  moreListed: readonly object[] = [];
  #pollCount = 0;
  readonly #page: DomPage;
  readonly #traces = new Map<number, ReadableStreamDefaultController<Uint8Array>>();

  constructor(page: Page) {
    this.#page = page as unknown as DomPage;
    this.#page.tab.onFetch = (address, init) => {
      const { port, pathname } = new URL(address);
      this.requests.push(`${port} ${pathname}`);
      if (["/v3/kv/put", "/v3/kv/txn"].includes(pathname) && this.onPut) return this.onPut();
      const isOpen = !pathname.startsWith("/v3/") || pathname.includes("/auth/") ||
        init?.headers?.authorization;
      if (this.needsLogin && !isOpen && !this.stopped.has(+port)) {
        return Promise.resolve(Response.json(this.needsLogin, { status: 400 }));
      }
      return this.stopped.has(+port)
        ? Promise.reject(new TypeError("Failed to fetch"))
        : Promise.resolve(this.#answer(+port, pathname));
    };
  }

  /** Waits until the page has polled each member a few more times. */
  async polled(): Promise<void> {
    const count = this.#pollCount + 3 * NUMBERS.length;
    await this.#page.until("more polls", () => this.#pollCount >= count);
  }

  endTrace(number: number): void {
    this.#traces.get(number)!.close();
  }

  /** Sends a report on a member's clients. */
  report(number: number, clients: object): void {
    this.beat(number, [], [], clients);
  }

  /** Sends the present term and leader on a member's trace stream. */
  beat(
    number: number,
    events: readonly object[] = [],
    messages: readonly object[] = [],
    clients?: object,
  ): void {
    const id = String(this.#idAt(number)), view = unknownView({ id, name: `n${id}`, voters: [] });
    const role = number === this.leader ? "leader" : "follower";
    const glance = {
      ...view,
      role,
      term: this.term,
      leader: String(this.leader),
      heard: [],
      ...this.traced.get(number),
    };
    this.#traces.get(number)!.enqueue(
      utf8(
        `${
          JSON.stringify({
            beat: { glance, messages, events, clients },
            stamp: { atMs: 0, faults: this.faults.get(number) },
          })
        }\n`,
      ),
    );
  }

  #idAt(port: number): number {
    return this.replacements.get(port) ?? port;
  }

  #answer(number: number, path: string): Response {
    const header = {
      cluster_id: String(this.clusterIds.get(number) ?? 9),
      member_id: String(this.#idAt(number)),
      revision: "1",
      raft_term: this.term,
    };
    const answer = this.answers.get(path);
    if (typeof answer === "function") return answer();
    switch (path) {
      case "/version": {
        if (this.dataId === null) return Response.json({ etcdserver: "3.4.0" });
        const data = { member: this.#idAt(number).toString(16), id: this.dataId };
        const tracing = this.isTraced && { trace: "/trace", byHand: true };
        return Response.json({ etcdserver: "3.4.0", flotilla: "1.0.0", data, ...tracing });
      }
      case "/trace": {
        const body = new ReadableStream({ start: (trace) => void this.#traces.set(number, trace) });
        this.beat(number);
        return new Response(body);
      }
      case "/debug/vars":
        return Response.json({ "raft.status": { id: this.#idAt(number).toString(16) } });
      case "/v3/auth/authenticate":
        return Response.json({ header, token: "token", ...answer });
      case "/v3/kv/txn":
        return Response.json({ header, succeeded: true, ...answer });
      case "/v3/watch":
        return new Response(new ReadableStream());
      case "/v3/maintenance/status":
        this.#pollCount++;
        return Response.json({
          header,
          version: "3.4.0",
          leader: this.leader,
          raftTerm: this.term,
          raftIndex: this.index,
          raftAppliedIndex: this.applied.get(number),
          errors: this.errors,
        });
      case "/v3/cluster/member/list": {
        const members = (this.staleLists.get(number) ?? this.listed).map((port) => ({
          ID: this.#idAt(port),
          ...!this.unstarted.has(port) &&
            { name: `n${this.#idAt(port)}`, clientURLs: [`http://127.0.0.1:${port}`] },
        }));
        return Response.json({ header, members: [...members, ...this.moreListed] });
      }
      default:
        return Response.json({ header, ...answer });
    }
  }
}
