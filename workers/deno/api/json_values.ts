// Splits a text stream into JSON values, which the gateway's streaming calls send one after the other, with
// or without blanks between them. It only finds the end of each value; the parser checks the syntax. A value
// stays in the parts in which it has arrived, because to join a large one takes milliseconds.

const BRACKET_OR_QUOTE = /["{}[\]]/g;

/** A text in parts. */
export type TextParts = readonly string[];

export class JsonValueSplitter {
  /** The beginning of the present value. */
  #parts: string[] = [];
  #depth = 0;
  #isInString = false;
  /** Whether the next character is escaped. */
  #isEscaped = false;

  /** The values that are complete now. */
  push(text: string): TextParts[] {
    const values: TextParts[] = [];
    if (text === "") return values;
    let start = 0;
    for (let at = this.#isInString ? this.#endOfString(text, 0) : 0; at < text.length;) {
      BRACKET_OR_QUOTE.lastIndex = at;
      const found = BRACKET_OR_QUOTE.exec(text);
      if (found === null) break;
      at = found.index + 1;
      const [character] = found;
      if (character === '"') at = this.#endOfString(text, at);
      else if (character === "{" || character === "[") this.#depth += 1;
      else if (--this.#depth <= 0) {
        this.#parts.push(text.slice(start, at));
        values.push(this.#take());
        start = at;
      }
    }
    if (start < text.length) this.#parts.push(text.slice(start));
    return values;
  }

  /** The rest at the end of the stream: an incomplete value, or one without brackets. */
  end(): TextParts {
    return this.#take();
  }

  /** @returns the index after the string that continues at `from`, or the end of the text. */
  #endOfString(text: string, from: number): number {
    this.#isInString = true;
    let at = from + Number(this.#isEscaped);
    this.#isEscaped = false;
    // Most strings have no escaped characters, and keys and values are long.
    for (;;) {
      const quote = text.indexOf('"', at);
      const end = quote < 0 ? text.length : quote;
      const isEscaped = backslashesBefore(text, end, at) % 2 === 1;
      if (quote < 0) {
        this.#isEscaped = isEscaped;
        return end;
      }
      at = quote + 1;
      if (isEscaped) continue;
      this.#isInString = false;
      return at;
    }
  }

  #take(): TextParts {
    const value = this.#parts;
    this.#parts = [];
    this.#depth = 0;
    return value;
  }
}

function backslashesBefore(text: string, end: number, from: number): number {
  let at = end;
  while (at > from && text[at - 1] === "\\") at -= 1;
  return end - at;
}
