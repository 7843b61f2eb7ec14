// Deduplicates the recorded inputs of a cluster's members. They arrive as separate copies, but mostly hold
// the same entries, message kinds and IDs. One copy is kept, often the one already in the key history.

import { EMPTY_BYTES, equalBytes } from "../../base/bytes.ts";
import type { LogIndex } from "../../base/ids.ts";
import { ownBytes, withOwnBytes } from "../../base/own_bytes.ts";
import type { RecordPage } from "../kv/record_page.ts";
import { type Message, messageOf } from "../raft/message.ts";
import type { Entry } from "../raft/types.ts";
import type { Input } from "../io.ts";
import type { Member } from "../member.ts";
import { holdLong, LONG_BYTES_MIN, longBytesOf, withLong } from "../shared_values/long_bytes.ts";
import { ValueSearch } from "../shared_values/value_search.ts";

/** The number of recent entries kept for deduplication: as many as a log holds in memory. */
const ENTRY_COUNT_MAX = 2_000;

export class SharedInputs {
  /** The newest entries, by their place in the log. */
  readonly #entries = new Map<LogIndex, Entry>();
  /** The kinds of messages and the ids of members. */
  readonly #interned = new Map<string, string>();
  readonly #search = new ValueSearch();

  /** Returns equal inputs that reuse data which other members already hold. */
  share(inputs: readonly Input[]): readonly Input[] {
    return inputs.map((input) => {
      if (input.kind === "receive") return { kind: "receive", message: this.#sharedMessage(input.message) };
      const own = withOwnBytes(input);
      if (own.kind !== "request" || own.request.kind !== "put") return own;
      const { value, ...request } = own.request;
      if (value.length < LONG_BYTES_MIN) return own;
      return { ...own, request: withLong(request, "value", this.#search.add(value, false)) };
    });
  }

  /**
   * Notes the entries that a member has added to its log.
   * @param lastIndex the end of its log before.
   */
  noteLog(member: Member, lastIndex: LogIndex): void {
    for (let index = Math.max(lastIndex + 1, member.firstIndex); index <= member.lastIndex; index++) {
      const own = member.entryAt(index), long = longBytesOf(this.sharedEntry(own));
      if (long !== null && longBytesOf(own) === null) holdLong(own, "data", long);
    }
  }

  /** An equal entry that the members of the cluster share. */
  sharedEntry(entry: Entry): Entry {
    const { index, term, kind, data } = entry;
    const known = this.#entries.get(index);
    if (known === entry) return entry;
    if (known?.term === term && known.kind === kind && equalBytes(known.data, data)) return known;
    const shared = this.#newEntry(entry);
    // The newest entry is the last one of the map.
    this.#entries.delete(index);
    this.#entries.set(index, shared);
    if (this.#entries.size > ENTRY_COUNT_MAX) this.#entries.delete(this.#entries.keys().next().value!);
    return shared;
  }

  /** The object that all members share for an entry of a member's log. */
  entryOf(own: Entry): Entry {
    const known = this.#entries.get(own.index);
    return known?.term === own.term ? known : own;
  }

  /**
   * Replaces copied values with references into the key history.
   * @param pages must be full.
   */
  settle(pages: Iterable<RecordPage>): void {
    this.#search.settle(pages);
  }

  #sharedMessage(message: Message): Message {
    const { entries, context } = message;
    const shared = {
      ...message,
      kind: this.#intern(message.kind),
      to: this.#intern(message.to),
      entries: entries.length === 0 ? undefined : entries.map(this.#receivedEntry),
      context: context.length === 0 ? EMPTY_BYTES : ownBytes(context),
    };
    return messageOf(shared, { from: this.#intern(message.from), term: message.term });
  }

  #intern<T extends string>(word: T): T {
    const known = this.#interned.get(word);
    if (known === undefined) this.#interned.set(word, word);
    return known as T | undefined ?? word;
  }

  readonly #receivedEntry = (entry: Entry): Entry => {
    // A forwarded proposal has no place in the log yet.
    if (entry.index === 0) return this.#newEntry(entry);
    return this.sharedEntry(entry);
  };

  #newEntry({ index, term, kind, data: received }: Entry): Entry {
    const data = ownBytes(received);
    if (data.length < LONG_BYTES_MIN) return { index, term, kind: this.#intern(kind), data };
    return withLong({ index, term, kind: this.#intern(kind) }, "data", this.#search.add(data, true));
  }
}
