// A compact log of sent messages, for showing past moments. A cluster sends hundreds per second.

import type { Flight, MessageSummary } from "#core/cluster/frame/frame.ts";
import { CompactReader, CompactWriter } from "#core/member/journal/compact_bytes.ts";

/** Flights kept. When there are more, the oldest ones are dropped. */
const FLIGHT_COUNT_MAX = 80_000;
const BLOCK_FLIGHT_COUNT = 2_000;

interface Block {
  readonly writer: CompactWriter;
  count: number;
  /** The earliest send time in the block. */
  fromMs: number;
  /** The latest delivery time in the block. */
  untilMs: number;
  /** Ids of messages that were lost in flight, of this block or one before. */
  readonly lost: Set<string>;
}

export class FlightLog {
  /** False once flights have been dropped. */
  isWhole = true;
  readonly #blocks: Block[] = [];

  add(flights: readonly Flight[]): void {
    for (const flight of flights) {
      const block = this.#openBlock();
      writeFlight(block.writer, flight);
      block.count += 1;
      block.fromMs = Math.min(block.fromMs, flight.sentAtMs);
      block.untilMs = Math.max(block.untilMs, flight.deliverAtMs);
    }
  }

  addLost(messageIds: readonly string[]): void {
    for (const messageId of messageIds) this.#openBlock().lost.add(messageId);
  }

  #openBlock(): Block {
    const last = this.#blocks.at(-1);
    if (last !== undefined && last.count < BLOCK_FLIGHT_COUNT) return last;
    last?.writer.close();
    const block = {
      writer: new CompactWriter(),
      count: 0,
      fromMs: Infinity,
      untilMs: -Infinity,
      lost: new Set<string>(),
    };
    this.#blocks.push(block);
    if (this.#blocks.length > FLIGHT_COUNT_MAX / BLOCK_FLIGHT_COUNT) {
      this.#blocks.shift();
      this.isWhole = false;
    }
    return block;
  }

  /** The messages that were in flight at this moment, or at any from then to `lastMs`. */
  at(ms: number, lastMs = ms): readonly Flight[] {
    const flights: Flight[] = [];
    for (const { writer, fromMs, untilMs } of this.#blocks) {
      if (fromMs > lastMs || untilMs <= ms) continue;
      const reader = new CompactReader(writer.written);
      while (!reader.isAtEnd) {
        const flight = readFlight(reader);
        if (flight.sentAtMs > lastMs || flight.deliverAtMs <= ms) continue;
        const isLost = this.#blocks.some(({ lost }) => lost.has(flight.messageId));
        flights.push(isLost ? { ...flight, dropped: true } : flight);
      }
    }
    return flights;
  }
}

function writeFlight(writer: CompactWriter, flight: Flight): void {
  writer.text(flight.messageId);
  for (const word of [flight.kind, flight.from, flight.to]) writer.hold(word);
  writer.float(flight.sentAtMs);
  writer.float(flight.deliverAtMs);
  writer.number(Number(flight.dropped) + 2 * Number(flight.reject));
  // A summary is a string only in imported logs of other programs.
  const { term, index, logTerm = -1, entryCount, commit } = flight.summary as MessageSummary;
  for (const number of [logTerm + 1, term, index, entryCount, commit]) writer.number(number);
  writer.number(flight.sizeBytes === undefined ? 0 : 1 + flight.sizeBytes);
}

function readFlight(reader: CompactReader): Flight {
  const messageId = reader.text(), kind = reader.held<Flight["kind"]>();
  const from = reader.held<Flight["from"]>(), to = reader.held<Flight["to"]>();
  const sentAtMs = reader.float(), deliverAtMs = reader.float();
  const flags = reader.number(), dropped = flags % 2 === 1, reject = flags >= 2;
  const logTerm = reader.number() - 1;
  const flight = {
    messageId,
    kind,
    from,
    to,
    sentAtMs,
    deliverAtMs,
    dropped,
    reject,
    summary: {
      term: reader.number(),
      index: reader.number(),
      ...(logTerm >= 0 && { logTerm }),
      entryCount: reader.number(),
      commit: reader.number(),
    },
  };
  const size = reader.number();
  return size === 0 ? flight : { ...flight, sizeBytes: size - 1 };
}
