/// <reference lib="dom" />
// The page's side of one member: its worker while it has one, its last reported state, and the requests
// without a response yet.

import { type Remote, transfer, wrap } from "comlink";
import { assert } from "#core/base/assert.ts";
import type { ClientRequest, ClientResponse, MemberInfo, WatchCreate } from "#core/member/io.ts";
import type { MemberView } from "#core/member/view/view.ts";
import type { ListedMember } from "#core/cluster/member_list.ts";
import {
  type DiskFault,
  HEALTHY_DISK,
  type HostedMember,
  type HostedState,
} from "#core/cluster/frame/frame.ts";
import type { CausalOrder, ReportStream } from "./causal_order.ts";
import {
  type DroppedCounts,
  type MemberControl,
  type MemberReport,
  type MemberStart,
  type ProgressReport,
  type Reply,
  startKey,
  type TimedEvent,
} from "./member_protocol.ts";
import { CANCELLED } from "#core/member/trace.ts";
import { HANG_SECONDS, startDeadline, WORK_SECONDS_MAX } from "../deadline.ts";
import { applyViewChange } from "./view_change.ts";
import { TAB_REASONS, workerError } from "../reasons.ts";
import { Failure, type Reason } from "#core/base/reason.ts";
import { REASONS } from "#core/cluster/reasons.ts";

export type Batch = Extract<MemberReport, { kind: "batch" }>;

export interface MemberWatcher {
  /** Called after a new batch, and after a change of `why` or the state. `batch` is null for the latter. */
  onNews(handle: MemberHandle, batch: Batch | null): void;
  /** Called before any client gets a response that these events led to. */
  onEvents(handle: MemberHandle, events: readonly TimedEvent[]): void;
  /** Called when a member's `dueMs` has grown. */
  onProgress(): void;
}

interface Client {
  onReply(reply: Reply): void;
  onStopped(): void;
}

/** A request in flight. */
export interface PendingRequest {
  readonly id: number;
  /** Rejects when the member stops before it responds. */
  readonly answer: Promise<ClientResponse>;
}

interface LiveWorker {
  readonly worker: Worker;
  readonly control: Remote<MemberControl>;
  readonly reports: MessagePort;
  readonly stream: ReportStream;
  /** Ends the wait for the worker's first report. */
  readonly endDeadline: () => void;
  /** The last report has arrived. It can still be waiting for those of other members. */
  readonly finished: PromiseWithResolvers<void>;
  readonly ended: PromiseWithResolvers<void>;
  /** The calls of `drain` that wait for an answer. */
  readonly draining: ((nextMs: number) => void)[];
  /** The page has all events before this time, and has asked for those before that one. */
  reportedUntilMs: number;
  askedUntilMs: number;
  /** Whether an event has told why the member stopped. */
  hasToldStop: boolean;
  /** As in its latest `ProgressReport`. */
  dueMs: number;
  isCrashing: boolean;
}

export class MemberHandle {
  /** The member's entry in the member list. */
  member: ListedMember;
  readonly #order: CausalOrder;
  readonly #watcher: MemberWatcher;
  readonly #clients = new Map<number, Client>();
  #live: LiveWorker | null = null;
  #state: HostedState = "stopped";
  #why: Reason | null = null;
  #view: MemberView | null = null;
  #viewAtMs = 0;
  #dropped: DroppedCounts = { strangers: 0, malformed: 0, overflow: 0 };
  #disk: DiskFault = HEALTHY_DISK;
  #startCount = 0;
  #hadData = false;
  #nextAskId = 1;

  constructor(member: ListedMember, order: CausalOrder, watcher: MemberWatcher) {
    this.member = member;
    this.#order = order;
    this.#watcher = watcher;
  }

  get info(): MemberInfo {
    return this.member.info;
  }

  get name(): string {
    return this.info.name;
  }

  get state(): HostedState {
    return this.#state;
  }

  get why(): Reason | null {
    return this.#why;
  }

  get view(): MemberView | null {
    return this.#view;
  }

  get viewAtMs(): number {
    return this.#viewAtMs;
  }

  /** Replaces the last view of a stopped member by what its disk holds. */
  showDisk(view: MemberView): void {
    this.#view = view;
    this.#watcher.onNews(this, null);
  }

  get dropped(): DroppedCounts {
    return this.#dropped;
  }

  /** Whether frames for this member are handled, now or after a pause. */
  get isReachable(): boolean {
    return this.#state === "running" || this.#state === "paused";
  }

  snapshot(): HostedMember {
    const { name, info: { id } } = this;
    const shown = {
      name,
      id,
      state: this.#state,
      why: this.#why,
      // The last view of a stopped member shows what its disk holds. A wiped disk holds nothing of it.
      view: this.member.wiped ? null : this.#view,
      viewAtMs: this.#viewAtMs,
    };
    return {
      ...shown,
      ...(this.#disk === HEALTHY_DISK ? {} : { disk: this.#disk }),
      ...(this.member.wiped ? { wiped: true } : {}),
      ...(this.member.restartedEmpty && { restartedEmpty: true }),
    };
  }

  acceptEmptyDisk(): void {
    this.member = { ...this.member, wiped: false, restartedEmpty: true };
    this.#view = null;
    this.#hadData = false;
    this.#watcher.onNews(this, null);
  }

  /** Shows this member as starting before its worker exists. */
  expect(): void {
    this.#set("starting", null);
  }

  /** Whether the member is still waiting for its worker, and was not stopped in the meantime. */
  get isExpected(): boolean {
    return this.#state === "starting" && this.#live === null;
  }

  /**
   * Starts a worker for this member, which must have none.
   * @param journal the port to the historian. It is transferred to the worker.
   */
  start(
    start: Omit<MemberStart, "member" | "startId" | "startCount" | "hadData" | "disk">,
    journal: MessagePort,
  ): void {
    assert(this.#live === null, () => `${this.name} has a worker already`);
    const worker = new Worker(new URL("./member_worker.ts", import.meta.url), {
      type: "module",
      name: this.name,
    });
    const { port1: reports, port2 } = new MessageChannel();
    const endDeadline = startDeadline(WORK_SECONDS_MAX, () => {
      this.halt("stopped", TAB_REASONS.workerFailed(TAB_REASONS.workerSilent(WORK_SECONDS_MAX)));
    });
    const startId = Date.now();
    const live: LiveWorker = {
      worker,
      control: wrap<MemberControl>(worker),
      reports,
      stream: this.#order.open(startKey(this.info.id, startId), (report) => this.#handleReport(report, live)),
      endDeadline,
      finished: Promise.withResolvers(),
      ended: Promise.withResolvers(),
      draining: [],
      reportedUntilMs: 0,
      askedUntilMs: 0,
      hasToldStop: false,
      dueMs: 0,
      isCrashing: false,
    };
    this.#live = live;
    reports.onmessage = ({ data: report }: MessageEvent<MemberReport | ProgressReport>) => {
      if (this.#live !== live) return;
      if (report.kind === "progress") {
        live.dueMs = report.dueMs;
        return this.#watcher.onProgress();
      }
      if (!["events", "drained"].includes(report.kind)) endDeadline();
      if (report.kind === "stopped") live.finished.resolve();
      live.stream.push(report);
    };
    // The worker's script could not be loaded, or an error was not caught in it.
    worker.onerror = (event) => {
      if (this.#live === live) {
        this.halt("stopped", TAB_REASONS.workerFailed(workerError(event)));
      }
    };
    this.#set("starting", null);
    const own = {
      member: this.member,
      startId,
      startCount: this.#startCount++,
      hadData: this.#hadData,
      disk: this.#disk,
    };
    this.send((control) =>
      control.start({ ...start, ...own }, transfer(port2, [port2]), transfer(journal, [journal]))
    );
  }

  /** The page has all of the member's events before this time. One that is still starting affects no other. */
  get reportedUntilMs(): number {
    return this.isReachable && this.#live !== null ? this.#live.reportedUntilMs : Infinity;
  }

  /**
   * The time of the member's oldest unfinished work. Infinity while it is starting, paused, crashing or stopped,
   * because the clock does not wait for it then.
   */
  get dueMs(): number {
    const live = this.#live;
    return this.#state !== "running" || live === null || live.isCrashing ? Infinity : live.dueMs;
  }

  /** Asks for all events until this time. It also keeps the effects of later calls from being dated earlier. */
  reportUntil(atMs: number): void {
    const live = this.#live;
    if (live === null || atMs <= Math.max(live.reportedUntilMs, live.askedUntilMs)) return;
    live.askedUntilMs = atMs;
    this.send((control) => control.reportUntil(atMs));
  }

  /** Waits until the member has done and reported all that is due. Resolves with the time of its next timer. */
  drain(): Promise<number> {
    const { promise, resolve } = Promise.withResolvers<number>();
    if (this.#live === null || !this.isReachable) return Promise.resolve(Infinity);
    this.#live.draining.push(resolve);
    this.send((control) => control.drain());
    return promise.finally(startDeadline(HANG_SECONDS, () => resolve(Infinity)));
  }

  /**
   * Stops the worker wherever it is, as a power failure does. A terminated worker could not mark the end of its
   * reports, so it is told first. The member keeps its state until `halt`, so that several can stop together.
   * @param secondsMax how long the worker has to confirm, before it is terminated without its last reports.
   * @returns the time of its last report.
   */
  async cutPower(secondsMax: number): Promise<number> {
    const live = this.#live;
    if (live === null) return 0;
    live.isCrashing = true;
    this.#watcher.onProgress();
    this.send((control) => control.stop("crash"));
    await live.finished.promise.finally(startDeadline(secondsMax, () => terminate(live)));
    await live.ended.promise;
    return Math.max(live.reportedUntilMs, this.#viewAtMs);
  }

  /** Ends the worker at once, if there is one. Reports that are still on their way are lost. */
  halt(state: "stopped" | "refused" | "elsewhere", why: Reason | null): void {
    const live = this.#live;
    this.#live = null;
    if (live !== null) {
      terminate(live);
      if (why !== null && !live.hasToldStop) {
        const event = { kind: "stopped", why: { kind: "other", text: why.text } } as const;
        this.#watcher.onEvents(this, [{ atMs: live.reportedUntilMs, event }]);
      }
    }
    this.#set(state, why);
    const clients = [...this.#clients.values()];
    this.#clients.clear();
    for (const client of clients) client.onStopped();
  }

  get disk(): DiskFault {
    return this.#disk;
  }

  /** The fault belongs to the disk, so it survives a restart. */
  setDisk(fault: DiskFault): void {
    this.#disk = fault.slowMs === 0 && !fault.full ? HEALTHY_DISK : fault;
    this.send((control) => control.setDisk(fault));
  }

  pause(): void {
    this.send((control) => control.pause());
    this.#set("paused", null);
  }

  resume(): void {
    this.send((control) => control.resume());
    this.#set("running", null);
  }

  /**
   * Calls the worker, if there is one. When the worker is terminated, the call stays pending, which does no
   * harm.
   */
  send(call: (control: Remote<MemberControl>) => Promise<unknown>): void {
    const live = this.#live;
    if (live === null) return;
    call(live.control).catch((error: Error) => {
      if (this.#live === live) this.halt("stopped", TAB_REASONS.workerFailed(error.message));
    });
  }

  ask(request: ClientRequest): PendingRequest {
    const { promise, resolve, reject } = Promise.withResolvers<ClientResponse>();
    const id = this.#addClient({
      onReply: ({ response }) => resolve(response),
      onStopped: () => reject(new Failure(TAB_REASONS.stoppedMeanwhile(this.name))),
    });
    this.#live!.control.request(id, request).catch(reject);
    return { id, answer: promise };
  }

  /** Opens a watch. `onEnd` is called at most once: when the stream ends or the member stops. */
  watch(
    create: WatchCreate,
    onResponse: (response: ClientResponse) => void,
    onEnd: (why: Reason) => void,
  ): () => void {
    const id = this.#addClient({
      onReply: ({ response, last }) => {
        onResponse(response);
        if (last) onEnd(TAB_REASONS.watchEnded());
      },
      onStopped: () => onEnd(REASONS.isInState(this.name, "stopped")),
    });
    this.send((control) => control.watch(id, create));
    return () => this.drop({ id });
  }

  /** Drops a request that needs no response any more. */
  drop({ id }: Pick<PendingRequest, "id">): void {
    if (this.#clients.delete(id)) this.send((control) => control.cancel(id));
  }

  #addClient(client: Client): number {
    assert(this.#live !== null, () => `${this.name} has no worker to ask`);
    this.#clients.set(this.#nextAskId, client);
    return this.#nextAskId++;
  }

  #handleReport(report: MemberReport, live: LiveWorker): void {
    switch (report.kind) {
      case "events":
        return this.#takeEvents(report, live);
      case "batch":
        live.reports.postMessage("taken");
        this.#view = applyViewChange(this.#view, report.view);
        this.#hadData ||= this.#view.durableIndex > 0;
        this.#viewAtMs = report.viewAtMs;
        this.#dropped = report.dropped;
        if (!this.isReachable) this.#set("running", null);
        return this.#watcher.onNews(this, report);
      case "drained":
        return live.draining.shift()?.(report.nextMs);
      case "elsewhere":
        return this.#set("elsewhere", TAB_REASONS.runsElsewhere(this.name));
      case "refused":
        return this.halt("refused", report.why);
      case "stopped":
        // After a crash, the caller of `cutPower` halts the member.
        return report.why === null ? terminate(live) : this.halt("stopped", report.why);
    }
  }

  #takeEvents(
    { events, replies, unanswered = [], untilMs }: Extract<MemberReport, { kind: "events" }>,
    live: LiveWorker,
  ): void {
    live.reportedUntilMs = untilMs;
    live.hasToldStop ||= events.some(({ event }) => event.kind === "stopped");
    // A client that has given up learns neither the response nor that the member stopped.
    const missed = [...replies, ...unanswered].filter(({ askId }) => !this.#clients.has(askId)).map((
      { requestId },
    ) => requestId);
    const told = events.filter(({ event }) =>
      event.kind !== "responded" || !missed.includes(event.requestId)
    );
    const stop = told.findIndex(({ event }) => event.kind === "stopped");
    const atMs = told[stop]?.atMs ?? untilMs;
    const cancellations = missed.map((
      requestId,
    ) => ({ atMs, event: { kind: "responded", requestId, outcome: CANCELLED } } as const));
    this.#watcher.onEvents(this, told.toSpliced(stop < 0 ? told.length : stop, 0, ...cancellations));
    for (const reply of replies) {
      const client = this.#clients.get(reply.askId);
      if (reply.last) this.#clients.delete(reply.askId);
      client?.onReply(reply);
    }
  }

  #set(state: HostedState, why: Reason | null): void {
    this.#state = state;
    this.#why = why;
    this.#watcher.onNews(this, null);
  }
}

function terminate(live: LiveWorker): void {
  live.worker.terminate();
  live.reports.close();
  live.stream.close();
  live.endDeadline();
  live.finished.resolve();
  live.ended.resolve();
  for (const resolve of live.draining) resolve(Infinity);
}
