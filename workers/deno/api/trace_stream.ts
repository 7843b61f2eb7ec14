// GET /flotilla/trace: a live trace of this member. It sends ten lines of JSON a second until the reader
// disconnects. It costs nothing without a reader.
//
// Readers do not log in. With --experimental-flotilla-trace and authentication, they get labels without keys
// and values. Without the flag, they get nothing while authentication is on.
//
// A slow reader gets fewer lines, with the number of missed ones. Nothing is stored for it. A reader that
// receives nothing for a while is disconnected.

import http from "node:http";
import type { Input, Output } from "#core/member/io.ts";
import { TraceCollector } from "#core/member/view/trace_line.ts";
import type { LogCell } from "#core/member/view/view.ts";
import type { Member } from "#core/member/member.ts";
import type { MemberId } from "#core/base/ids.ts";

export const TRACE_PATH = "/flotilla/trace";
const BEAT_MS = 100;
const READER_COUNT_MAX = 16;
/** Bytes in a reader's connection above which it misses lines. */
const WAITING_BYTES_MAX = 256 * 1024;
/** Missed lines in a row after which a reader is disconnected: half a minute. */
const MISSED_BEATS_MAX = 300;

type TracedMember = Pick<Member, "view" | "machine" | "setWatched">;

interface Reader {
  readonly response: http.ServerResponse;
  missed: number;
}

export class TraceStream {
  readonly #member: TracedMember;
  readonly #collector: TraceCollector;
  readonly #readers = new Set<Reader>();
  #timer: ReturnType<typeof setInterval> | null = null;

  readonly #beatMs: number;
  readonly #isByDefault: boolean;

  constructor(member: TracedMember, self: MemberId, { beatMs = BEAT_MS, isByDefault = false } = {}) {
    this.#isByDefault = isByDefault;
    this.#member = member;
    this.#beatMs = beatMs;
    this.#collector = new TraceCollector(self);
  }

  get isServed(): boolean {
    return !this.#isByDefault || !this.#member.machine.auth.enabled;
  }

  get readerCount(): number {
    return this.#readers.size;
  }

  /** Adds a step of the member. Costs nothing without readers. */
  addStep(inputs: readonly Input[], outputs: readonly Output[]): void {
    if (this.#readers.size > 0) this.#collector.addStep(inputs, outputs);
  }

  answer(response: http.ServerResponse): void {
    if (this.#readers.size >= READER_COUNT_MAX) {
      const message = `${READER_COUNT_MAX} readers already watch this member`;
      response.writeHead(503, { "Content-Type": "application/json" }).end(JSON.stringify({ error: message }));
      return;
    }
    const reader: Reader = { response, missed: 0 };
    this.#readers.add(reader);
    this.#member.setWatched(true);
    this.#timer ??= setInterval(() => this.#beat(), this.#beatMs);
    response.on("close", () => this.#drop(reader));
    response.writeHead(200, { "Content-Type": "application/x-ndjson", "Cache-Control": "no-store" });
    response.flushHeaders();
  }

  /** Ends all streams. */
  close(): void {
    for (const reader of this.#readers) {
      this.#drop(reader);
      reader.response.destroy();
    }
  }

  #drop(reader: Reader): void {
    this.#readers.delete(reader);
    if (this.#readers.size > 0 || this.#timer === null) return;
    clearInterval(this.#timer);
    this.#timer = null;
    this.#member.setWatched(false);
    this.#collector.clear();
  }

  #beat(): void {
    if (!this.isServed) return this.close();
    // Without the hash of the keys, which would walk over all of them.
    const view = this.#member.view({ hashed: false });
    // An entry that is not applied yet may follow one that turns authentication on.
    const shownIndex = this.#member.machine.auth.enabled ? 0 : this.#isByDefault ? view.applied : Infinity;
    const log = view.log.map((cell) => cell.index > shownIndex ? withoutData(cell) : cell);
    const beat = JSON.stringify(this.#collector.takeLine({ ...view, log }));
    for (const reader of this.#readers) {
      const { response } = reader;
      if (response.writableLength > WAITING_BYTES_MAX) {
        reader.missed += 1;
        if (reader.missed > MISSED_BEATS_MAX) response.destroy();
        continue;
      }
      response.write(`{"beat":${beat},"missed":${reader.missed}}\n`);
      reader.missed = 0;
    }
  }
}

/** The label keeps neither key nor value. */
function withoutData(cell: LogCell): LogCell {
  if (cell.kind !== "normal") return cell;
  if (cell.label.startsWith("del ")) return { ...cell, label: "del" };
  // A long key is cut off before the "=".
  return /[=…]/.test(cell.label) ? { ...cell, label: "put" } : cell;
}
