// Jobs in a worker: progress, errors, abort and the watchdog.

import assert from "node:assert/strict";
import { JobWorker, runJob } from "#workers/jobs/job_worker.ts";

interface Jobs {
  count(to: number): string;
  spin(): never;
  refuse(): never;
}

const start = () => new Worker(new URL("./sample_worker.ts", import.meta.url), { type: "module" });

Deno.test("all progress arrives in order, before the result", async () => {
  const seen: number[] = [];

  const result = await runJob<Jobs, string, number>(start, (jobs) => jobs.count(200), {
    onProgress: (at) => seen.push(at),
  });

  assert.deepEqual([result, seen], ["done", Array.from({ length: 200 }, (_, at) => at + 1)]);
});

Deno.test("a job that throws, is aborted or is stuck fails with its cause, and the next job runs", async () => {
  const worker = new JobWorker<Jobs, number>(start);
  const abort = new AbortController();

  await assert.rejects(worker.run((jobs) => jobs.refuse()), { kind: "threw", message: "no" });
  await assert.rejects(worker.run((jobs) => jobs.spin(), { silentMsMax: 50 }), { kind: "stuck" });
  const spinning = worker.run((jobs) => jobs.spin(), {
    signal: abort.signal,
    onProgress: () => abort.abort(),
  });
  await assert.rejects(spinning, { kind: "aborted" });

  assert.equal(await worker.run((jobs) => jobs.count(1)), "done");
  worker.close();
});

Deno.test("a worker whose script cannot be loaded is told apart from one that crashes", async () => {
  for (
    const [event, kind] of [
      [new Event("error"), "notLoaded"],
      [new ErrorEvent("error", { message: "x" }), "threw"],
    ] as const
  ) {
    const worker = Object.assign(new EventTarget(), { postMessage() {}, terminate() {} });

    const job = runJob<Jobs, string>(() => worker as unknown as Worker, (jobs) => jobs.count(1));
    worker.dispatchEvent(event);

    await assert.rejects(job, { kind });
  }
});
