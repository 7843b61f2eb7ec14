/// <reference lib="dom" />
// The page's connection to the historian's worker. Every question gets an answer or a reason.

import { type Remote, transfer, wrap } from "comlink";
import type { MemberId } from "#core/base/ids.ts";
import { Failure } from "#core/base/reason.ts";
import { withDeadline, WORK_SECONDS_MAX } from "../deadline.ts";
import { TAB_REASONS, workerError } from "../reasons.ts";
import type { HistorianControl } from "./historian.ts";

type Control = Remote<HistorianControl>;

/** The worker reported an error, as it does when its download fails. */
class WorkerFailure extends Failure {}

export class HistorianClient {
  #worker: Worker | null = null;
  /** Resolves when the worker has loaded; null before the first question and after a failed start. */
  #loading: Promise<void> | null = null;
  #control: Control | null = null;
  /** A port can be transferred only once, so it waits here, with its reports, until a worker has loaded. */
  readonly #waitingPorts: [MemberId, MessagePort][] = [];
  readonly #pendingRejects = new Set<(error: Error) => void>();
  #isClosed = false;

  listen(member: MemberId, port: MessagePort): void {
    if (this.#control === null) this.#waitingPorts.push([member, port]);
    else this.#control.listen(member, transfer(port, [port])).catch(() => {});
  }

  /**
   * Starts the worker if necessary, so each question is another attempt after a failed download. The page also
   * asks in the background, and a download that began before this question does not count as its attempt.
   */
  async ask<T>(question: (control: Control) => Promise<T>): Promise<T> {
    if (this.#loading !== null) {
      await this.#loading.catch((error) => {
        if (!(error instanceof WorkerFailure)) throw error;
      });
    }
    if (!this.#isClosed) await (this.#loading ??= this.#load());
    if (this.#isClosed) throw new Failure(TAB_REASONS.closed());
    return await this.#wait(question(this.#control!));
  }

  close(): void {
    this.#isClosed = true;
    this.#worker?.terminate();
    for (const [, port] of this.#waitingPorts.splice(0)) port.close();
    this.rejectPending();
  }

  rejectPending(): void {
    for (const reject of this.#pendingRejects) reject(new Failure(TAB_REASONS.closed()));
  }

  async #load(): Promise<void> {
    const worker = new Worker(new URL("./historian_worker.ts", import.meta.url), {
      type: "module",
      name: "historian",
    });
    this.#worker = worker;
    worker.onerror = (event) => {
      for (const reject of this.#pendingRejects) {
        reject(new WorkerFailure(TAB_REASONS.historyFailed(workerError(event))));
      }
    };
    const control = wrap<HistorianControl>(worker);
    try {
      await this.#wait(control.span());
    } catch (error) {
      worker.terminate();
      this.#loading = null;
      throw error;
    }
    this.#control = control;
    for (const [member, port] of this.#waitingPorts.splice(0)) this.listen(member, port);
  }

  #wait<T>(answer: Promise<T>): Promise<T> {
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    this.#pendingRejects.add(reject);
    answer.then(resolve, reject);
    const why = TAB_REASONS.historyFailed(TAB_REASONS.workerSilent(WORK_SECONDS_MAX));
    return withDeadline(promise, WORK_SECONDS_MAX, why).finally(() => this.#pendingRejects.delete(reject));
  }
}
