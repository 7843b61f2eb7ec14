// The inputs that a replay expects: ticks, finished writes and messages. A recording names them by their
// place here, and since they mostly come in order, that place is mostly 0.

import { equalBytes } from "#core/base/bytes.ts";
import type { Input } from "#core/member/io.ts";
import { encodeMessage } from "#core/member/wire/peer_codec.ts";
import type { AgendaOffset } from "./format.ts";

/** An input that is further away is written out in full. */
const OFFSET_MAX = 2_000;

export interface Expected {
  readonly dueMs: number;
  readonly member: number;
  readonly input: Input;
}

export class Agenda {
  nowMs = 0;
  /** By time, and then in the order of `add`. What never arrives stays behind. */
  readonly #items: Expected[] = [];

  add(item: Expected): void {
    this.#items.splice(this.#firstFrom(item.dueMs + 1), 0, item);
  }

  /** @throws RangeError if there is no such input. */
  at(offset: AgendaOffset): Expected {
    const item = Math.abs(offset) <= OFFSET_MAX && this.#items[this.#firstFrom(this.nowMs) + offset];
    if (!item) throw new RangeError(`no input is expected at ${offset}`);
    return item;
  }

  remove(offsets: readonly AgendaOffset[]): void {
    const first = this.#firstFrom(this.nowMs);
    for (const offset of offsets.toSorted((a, b) => b - a)) this.#items.splice(first + offset, 1);
  }

  /** Replaces each of a member's inputs by the offset of the nearest equal one, if there is one. */
  abbreviate(member: number, inputs: readonly Input[]): (AgendaOffset | Input)[] {
    const first = this.#firstFrom(this.nowMs), taken = new Set<AgendaOffset>();
    const reach = Math.min(OFFSET_MAX, this.#items.length);
    return inputs.map((input) => {
      // 0, -1, 1, -2 …
      for (let offset = 0; offset < reach; offset = offset < 0 ? -offset : -offset - 1) {
        const item = this.#items[first + offset];
        if (item?.member !== member || taken.has(offset) || !isSame(item.input, input)) continue;
        taken.add(offset);
        return offset;
      }
      return input;
    });
  }

  #firstFrom(ms: number): number {
    let low = 0, high = this.#items.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#items[middle]!.dueMs < ms) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

function isSame(a: Input, b: Input): boolean {
  if (a.kind === "written" && b.kind === "written") return a.writeId === b.writeId;
  if (a.kind !== "receive" || b.kind !== "receive") return a.kind === b.kind;
  return a.message.kind === b.message.kind && a.message.from === b.message.from &&
    equalBytes(encodeMessage(a.message), encodeMessage(b.message));
}
