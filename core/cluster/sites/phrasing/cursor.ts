// A position among the words of a placement.

import { Failure } from "#core/base/reason.ts";
import { PLACEMENT_REASONS as REASONS } from "../placement_reasons.ts";
import { is, type Kind, notUnderstood, type Word, type WordOf } from "./words.ts";

export class Cursor {
  at = 0;
  readonly words: readonly Word[];

  constructor(words: readonly Word[]) {
    this.words = words;
  }

  peek(ahead = 0): Word | undefined {
    return this.words[this.at + ahead];
  }

  /** The next word, if it is of one of these kinds. */
  take<K extends Kind>(...kinds: readonly K[]): WordOf<K> | null {
    const word = this.peek();
    if (!is(word, ...kinds)) return null;
    this.at++;
    return word;
  }

  takeAll<K extends Kind>(...kinds: readonly K[]): WordOf<K>[] {
    const start = this.at;
    while (is(this.peek(), ...kinds)) this.at++;
    return this.since(start) as WordOf<K>[];
  }

  since(start: number): Word[] {
    return this.words.slice(start, this.at);
  }

  /** Takes no words if `read` returns null. */
  attempt<T>(read: () => T | null): T | null {
    const start = this.at;
    const result = read();
    if (result === null) this.at = start;
    return result;
  }

  /** Whether `read` would find something this many words ahead. */
  finds(read: (cursor: Cursor) => unknown, ahead = 0): boolean {
    const copy = new Cursor(this.words);
    copy.at = this.at + ahead;
    return read(copy) !== null;
  }

  /** The refusal for the next word, or for a text that breaks off. */
  unexpected(): Failure {
    const word = this.peek();
    if (word === undefined || is(word, "separator", "colon")) {
      return new Failure(REASONS.placementUnreadable());
    }
    let length = 1;
    while (is(this.peek(length), "unknown") && this.peek(length)!.isJoined) length++;
    return notUnderstood(this.words.slice(this.at, this.at + length));
  }
}
