// The thread that runs bcrypt. It starts with the first password, because most clusters have none. If it fails,
// as when its files were removed meanwhile, only its open requests fail, and the next one starts a new thread.

import { type Remote, wrap } from "comlink";
import { entryUrl } from "../../bundle/entry_url.ts";
import type { PasswordWork } from "./password_worker.ts";

interface Running {
  readonly worker: Worker;
  readonly work: Remote<PasswordWork>;
  /** Rejects each open request. */
  readonly open: Set<(error: Error) => void>;
}

export class PasswordThread {
  readonly #entry: URL;
  #running: Running | null = null;

  constructor(entry = entryUrl("./password_worker.ts", import.meta.url)) {
    this.#entry = entry;
  }

  run<Result>(job: (work: Remote<PasswordWork>) => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const { work, open } = this.#running ??= this.#start();
      open.add(reject);
      job(work).then(resolve, reject).finally(() => open.delete(reject));
    });
  }

  /** Ends the thread. Its open requests get no result. */
  close(): void {
    this.#running?.worker.terminate();
  }

  #start(): Running {
    const worker = new Worker(this.#entry, { type: "module" });
    const running: Running = { worker, work: wrap<PasswordWork>(worker), open: new Set() };
    worker.addEventListener("error", (event) => {
      // Unhandled, the error would end the process.
      event.preventDefault();
      worker.terminate();
      if (this.#running === running) this.#running = null;
      const error = new Error("the thread that checks passwords failed; try again, or restart this member");
      for (const reject of running.open) reject(error);
    });
    return running;
  }
}
