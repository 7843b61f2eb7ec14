// GET /flotilla/trace: a live trace of this member. It sends ten lines of JSON a second until the reader
// disconnects. Without a reader, the member only counts what its clients do.
//
// Readers do not log in. With --experimental-flotilla-trace and authentication, they get labels without keys
// and values. Without the flag, they get nothing while authentication is on. No reader gets a value that a
// compaction has removed.
//
// A slow reader gets fewer lines, with the number of missed ones. Nothing is stored for it. A reader that
// receives nothing for a while is disconnected.

import http from "node:http";
import type { Input, Output } from "#core/member/io.ts";
import { TraceCollector, type TraceStamp } from "#core/member/view/trace_line.ts";
import { captionOf } from "#core/member/view/member_view.ts";
import { lastSetupIndex, withJoinLeases } from "#core/member/view/setup.ts";
import { LOG_CELLS_MAX, type LogCell, type MemberView } from "#core/member/view/view.ts";
import type { Member } from "#core/member/member.ts";
import { type MemberId, shortId } from "#core/base/ids.ts";
import type { ClientActivity } from "#core/etcd/activity/client_activity.ts";
import type { Link } from "#core/etcd/link_faults.ts";
import { InjectedFaults } from "../peer/injected_faults.ts";
import { shownCells } from "./trace_cells.ts";

export const TRACE_PATH = "/flotilla/trace";
const BEAT_MS = 100;
const READER_COUNT_MAX = 16;
/** Bytes in a reader's connection above which it misses lines. */
const WAITING_BYTES_MAX = 256 * 1024;
/** Missed lines in a row after which a reader is disconnected: half a minute. */
const MISSED_BEATS_MAX = 300;

type TracedMember = Pick<Member, "view" | "entryAt" | "machine" | "setWatched">;

interface Options {
  readonly beatMs?: number;
  readonly isByDefault?: boolean;
  readonly faults?: InjectedFaults;
  readonly clients?: ClientActivity;
}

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
  readonly #faults: InjectedFaults;
  readonly #clients: ClientActivity | undefined;
  #elected: TraceStamp["elected"];

  constructor(
    member: TracedMember,
    self: MemberId,
    { beatMs = BEAT_MS, isByDefault = false, faults = new InjectedFaults(), clients }: Options = {},
  ) {
    this.#clients = clients;
    this.#faults = faults;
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
    if (this.#readers.size === 0) return;
    this.#collector.addStep(inputs, outputs);
    for (const output of outputs) {
      if (output.kind !== "trace" || output.event.kind !== "role" || output.event.role !== "leader") continue;
      this.#elected = { term: output.event.term, atMs: Date.now() };
    }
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
    this.#clients?.setRead(true);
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
    this.#clients?.setRead(false);
    this.#collector.clear();
  }

  #beat(): void {
    if (!this.isServed) return this.close();
    // Without the hash of the keys, which would walk over all of them.
    const view = this.#member.view({ hashed: false });
    // An entry that is not applied yet may follow one that turns authentication on.
    const shownIndex = this.#member.machine.auth.enabled ? 0 : this.#isByDefault ? view.applied : Infinity;
    const log = shownCells(withJoinLeases(view.log), shownIndex, this.#member);
    const setupIndex = lastSetupIndex(this.#oldestCells(view));
    const line = this.#collector.takeLine({ ...view, log, setupIndex });
    const beat = JSON.stringify({ ...line, clients: this.#clients?.takeReport() });
    const stamp = JSON.stringify(this.#stamp());
    for (const reader of this.#readers) {
      const { response } = reader;
      if (response.writableLength > WAITING_BYTES_MAX) {
        reader.missed += 1;
        if (reader.missed > MISSED_BEATS_MAX) response.destroy();
        continue;
      }
      response.write(`{"beat":${beat},"stamp":${stamp},"missed":${reader.missed}}\n`);
      reader.missed = 0;
    }
  }

  #stamp(): TraceStamp {
    const { isActive, present: { cuts, delays }, cutAtMs } = this.#faults;
    const shortened = <Kind extends Link>(link: Kind) => ({
      ...link,
      from: shortId(link.from),
      to: shortId(link.to),
    });
    const faults = isActive
      ? { cuts: cuts.map(shortened), delays: delays.map(shortened), cutAtMs }
      : undefined;
    return { atMs: Date.now(), elected: this.#elected, faults };
  }

  /** The committed start of the log, which a view has only while the log is short. */
  #oldestCells({ firstIndex, commit, members }: MemberView): readonly LogCell[] {
    const length = firstIndex === 1 ? Math.min(commit, LOG_CELLS_MAX) : 0;
    return Array.from({ length }, (_, at) => {
      const entry = this.#member.entryAt(at + 1), { index, term, kind } = entry;
      return { ...captionOf(entry, members), index, term, kind, safety: "committed" };
    });
  }
}
