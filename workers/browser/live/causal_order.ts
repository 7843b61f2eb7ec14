// Orders the reports of a cluster's workers so that no effect is drawn before its cause. Each worker reports
// on a port of its own, and the browser reads ports in any order:
//
//   1. Follower B writes an entry, reports that, and acknowledges it.
//   2. Leader A commits the entry, and reports that.
//   3. The page reads A's port first, and would draw an entry as committed that no quorum has on disk.
//
// So a message carries the number of batches that its sender has reported, the receiver passes that number on
// with its next report, and the report waits here until those batches are handled. A worker reports before it
// sends, so a report only ever waits for others that are already on their way, never for a slow worker.

import type { Causes, MemberReport } from "./member_protocol.ts";

/** The reports of one start of a member. */
export interface ReportStream {
  push(report: MemberReport): void;
  /** Discards the waiting reports. Other streams stop waiting for this one. */
  close(): void;
}

interface Queue {
  readonly waiting: MemberReport[];
  readonly handle: (report: MemberReport) => void;
  batchCount: number;
}

export class CausalOrder {
  readonly #queues = new Map<string, Queue>();

  /** @param start as `startKey` names it. */
  open(start: string, handle: (report: MemberReport) => void): ReportStream {
    const queue: Queue = { waiting: [], handle, batchCount: 0 };
    this.#queues.set(start, queue);
    return {
      push: (report) => {
        queue.waiting.push(report);
        this.#release();
      },
      close: () => {
        this.#queues.delete(start);
        queue.waiting.length = 0;
        // A stream is often closed by one of its own reports.
        queueMicrotask(() => this.#release());
      },
    };
  }

  #release(): void {
    for (let queue; (queue = this.#nextReady()) !== undefined;) {
      const report = queue.waiting.shift()!;
      if (report.kind === "batch") queue.batchCount += 1;
      queue.handle(report);
    }
  }

  #nextReady(): Queue | undefined {
    for (const queue of this.#queues.values()) {
      if (queue.waiting.length > 0 && this.#areHandled(queue.waiting[0]!.causes)) return queue;
    }
  }

  /** A start without a stream has ended, or runs in another tab. */
  #areHandled(causes: Causes = {}): boolean {
    return Object.entries(causes).every(([start, count]) =>
      (this.#queues.get(start)?.batchCount ?? Infinity) >= count
    );
  }
}
