// Lets the disk work while the rest of a large file arrives, so that the last sync has little left to do.

import { fdatasync } from "node:fs";

const EARLY_SYNC_BYTES = 16 * 1024 * 1024;

export class EarlySyncs {
  readonly #descriptor: number;
  #unsyncedBytes = 0;
  #running: Promise<void> | null = null;
  /** The system reports a failed write to one sync only. */
  #error: Error | null = null;

  constructor(descriptor: number) {
    this.#descriptor = descriptor;
  }

  onWritten(sizeBytes: number): void {
    this.#unsyncedBytes += sizeBytes;
    if (this.#unsyncedBytes < EARLY_SYNC_BYTES || this.#running !== null) return;
    this.#unsyncedBytes = 0;
    this.#running = new Promise<Error | null>((resolve) => fdatasync(this.#descriptor, resolve)).then(
      (error) => {
        this.#error ??= error ?? null;
        this.#running = null;
      },
    );
  }

  /** Call this before the file is closed. @throws the error of a sync. */
  async finish(): Promise<void> {
    await this.#running;
    if (this.#error !== null) throw this.#error;
  }
}
