// Simulated members behind JSON gateways, for an in-process page. As with real ones, each sends its trace on a timer
// of its own, responses take a while, a frozen member leaves requests open, and a restarted one serves clients late.

import { utf8 } from "#core/base/bytes.ts";
import { shortId } from "#core/base/ids.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { BEHAVIOUR } from "#core/member/behaviour.ts";
import { TraceCollector } from "#core/member/view/trace_line.ts";

const [STEP_MS, BEAT_MS] = [10, 100];
const decimal = (id) => id && BigInt(`0x${id}`).toString();

export class SimulatedMembers {
  readonly run: SimRun;
  readonly members = [];
  readonly #loop;
  /** What is on its way to the page. */
  #deliveries = [];

  /** @param isTraced for each member, whether it has a trace. etcd has none. */
  constructor(page, { random, isTraced, rules = "etcd" }) {
    const plan = {
      size: isTraced.length,
      seed: random.below(1e6),
      rules,
      profile: "etcd",
      behaviour: BEHAVIOUR,
    };
    const onEvent = ({ member, event }) => {
      const one = this.members.find(({ id }) => id === member);
      one?.trace?.collector.addStep([], [{ kind: "trace", event }]);
      if (one && event.kind === "role" && event.role === "leader") {
        one.elected = { term: event.term, atMs: this.run.nowMs + one.skewMs };
      }
    };
    this.run = new SimRun({ plan }, { onEvent });
    this.run.advanceTo(6_000);
    this.members = this.run.sim.ids.map((id, at) => ({
      id,
      name: this.run.sim.member(id).info.name,
      endpoint: `127.0.0.1:${at + 1}`,
      isTraced: isTraced[at],
      phaseMs: STEP_MS * random.below(BEAT_MS / STEP_MS),
      delayMs: random.below(120),
      /** No two clocks agree. */
      skewMs: 60_000 * at,
      isServing: true,
      /** False: only the page cannot reach it. */
      isReachable: true,
      requests: [],
      trace: null,
    }));
    this.#loop = page.tab.loop;
    page.tab.onFetch = (address, { signal }) => {
      const { port, pathname } = new URL(address), { promise, resolve, reject } = Promise.withResolvers();
      signal?.addEventListener("abort", () => reject(signal.reason));
      this.members[port - 1].requests.push({ pathname, resolve, reject });
      return promise;
    };
  }

  get leader() {
    return this.members.find(({ id }) => id === this.run.sim.leader());
  }

  /** As `cluster run isolate` does it: the member applies the cuts, and reports them in its trace. */
  isolate(one): void {
    const others = this.members.filter((other) => other !== one).map(({ id }) => id);
    this.run.act({ kind: "partition", groups: [[one.id], others] });
    const cuts = others.map(shortId)
      .flatMap((id) => [{ from: id, to: shortId(one.id) }, { from: shortId(one.id), to: id }]);
    one.faults = { cuts, delays: [], cutAtMs: this.run.nowMs + one.skewMs };
  }

  /** Lets time pass for the members and the page alike. */
  async pass(ms: number, eachStep = () => {}): Promise<void> {
    for (const endMs = this.run.nowMs + ms; this.run.nowMs < endMs;) {
      this.run.advanceTo(this.run.nowMs + STEP_MS);
      for (const one of this.members) this.#serve(one);
      const due = this.#deliveries.filter(({ atMs }) => atMs <= this.run.nowMs);
      this.#deliveries = this.#deliveries.filter((one) => !due.includes(one));
      for (const { deliver } of due) deliver();
      await this.#loop.pass(STEP_MS);
      eachStep();
    }
  }

  #serve(one): void {
    const { state, member } = this.run.sim.member(one.id), { trace } = one;
    const send = (deliver) => this.#deliveries.push({ atMs: this.run.nowMs + one.delayMs, deliver });
    if (state === "paused") return;
    one.isServing = member !== null && (one.isServing || member.view().leader !== null);
    if (!one.isServing || !one.isReachable) {
      for (const { reject } of one.requests.splice(0)) reject(new TypeError("Failed to fetch"));
      if (trace) send(() => trace.stream.close());
      one.trace = null;
      return;
    }
    for (const { pathname, resolve } of one.requests.splice(0)) {
      const response = this.#respond(one, pathname, member.view());
      send(() => resolve(response));
    }
    if (trace === null || this.run.nowMs % BEAT_MS !== one.phaseMs) return;
    const stamp = { atMs: this.run.nowMs + one.skewMs, elected: one.elected, faults: one.faults };
    const line = utf8(`${JSON.stringify({ beat: trace.collector.takeLine(member.view()), stamp })}\n`);
    send(() => trace.stream.enqueue(line));
  }

  #respond(one, path: string, { leader, term, commit, applied }): Response {
    const header = { cluster_id: "9", member_id: decimal(one.id), revision: "1", raft_term: term };
    switch (path) {
      case "/version":
        return Response.json({
          etcdserver: "3.5.0",
          ...one.isTraced && { flotilla: "1.0.0", trace: "/trace", byHand: true },
        });
      case "/trace": {
        const start = (stream) => void (one.trace = { stream, collector: new TraceCollector(one.id) });
        return new Response(new ReadableStream({ start }));
      }
      case "/v3/watch":
        return new Response(new ReadableStream());
      case "/v3/maintenance/status": {
        const indexes = { raftTerm: term, raftIndex: commit, raftAppliedIndex: applied };
        return Response.json({ header, version: "3.5.0", leader: decimal(leader) ?? "0", ...indexes });
      }
      case "/v3/cluster/member/list": {
        const listed = ({ id, name, endpoint }) => ({
          ID: decimal(id),
          name,
          clientURLs: [`http://${endpoint}`],
        });
        return Response.json({ header, members: this.members.map(listed) });
      }
      default:
        return Response.json({ header });
    }
  }
}
