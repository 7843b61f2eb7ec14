// Streams of JSON, one value a line, as etcd's gateway and our members send them.

import { isRecord, parsedJson } from "#core/base/json.ts";

export type Json = Readonly<Record<string, unknown>>;

/** Longer lines are not valid. A watch answer may carry many events of 1.5 MiB. */
const LINE_CHARS_MAX = 64 << 20;

/** Calls `onLine` for each line until the stream ends or `onLine` returns false. Never rejects. */
export async function readLines(
  body: ReadableStream<Uint8Array>,
  onLine: (line: Json) => boolean,
): Promise<void> {
  const reader = body.getReader();
  const decoder = new TextDecoder();
  let rest: string[] = [], restChars = 0;
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return;
      const pieces = decoder.decode(value, { stream: true }).split("\n");
      for (const [at, piece] of pieces.entries()) {
        rest.push(piece);
        restChars += piece.length;
        if (restChars > LINE_CHARS_MAX) return;
        if (at === pieces.length - 1) break;
        const line = jsonOf(rest.join(""));
        rest = [];
        restChars = 0;
        if (line !== null && !onLine(line)) return;
      }
    }
  } catch {
    // The stream broke off: the caller opens another one.
  } finally {
    void reader.cancel().catch(() => {});
  }
}

/** Null for text that is not a JSON object. */
export function jsonOf(text: string): Json | null {
  const value = parsedJson(text);
  return isRecord(value) ? value : null;
}
