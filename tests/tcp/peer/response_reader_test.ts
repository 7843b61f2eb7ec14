// Tests the parser for the HTTP response that carries a peer's stream, with the bytes split at any point.

import assert from "node:assert/strict";
import { ResponseReader } from "#workers/deno/peer/response_reader.ts";
import { Prng } from "#core/base/prng.ts";

const CHUNKED = "HTTP/1.1 200 OK\r\nX-Server-Version: 3.4.23\r\ntransfer-encoding: Chunked\r\n\r\n";

/** What a reader makes of these bytes when they arrive in parts of these sizes. */
function read(text, sizeOf = () => Infinity) {
  const seen = { head: null, body: "", end: null };
  const reader = new ResponseReader({
    onHead: (head) => seen.head = [head.status, head.reason, Object.fromEntries(head.headers)],
    onBody: (bytes) => seen.body += new TextDecoder().decode(bytes),
    onEnd: (why) => seen.end = why,
  });
  const bytes = new TextEncoder().encode(text);
  for (let at = 0; at < bytes.length;) {
    const part = bytes.slice(at, at + sizeOf());
    reader.take(part);
    at += part.length;
    // The next read uses the same memory.
    part.fill(0);
  }
  return seen;
}

Deno.test("a chunked response parses the same wherever the stream is split", () => {
  const text = `${CHUNKED}5\r\nhello\r\n1A;x=y\r\nabcdefghijklmnopqrstuvwxyz\r\n0\r\n\r\n`;
  const whole = read(text);
  assert.deepEqual(whole, {
    head: [200, "OK", { "x-server-version": "3.4.23", "transfer-encoding": "Chunked" }],
    body: "helloabcdefghijklmnopqrstuvwxyz",
    end: "connection closed",
  });
  const prng = new Prng(1);
  for (let i = 0; i < 200; i++) assert.deepEqual(read(text, () => 1 + prng.below(9)), whole);
});

Deno.test("a response without chunked encoding ends when the connection closes", () => {
  assert.deepEqual(read("HTTP/1.0 412 Precondition Failed\r\na:b\r\n\r\nrest"), {
    head: [412, "Precondition Failed", { a: "b" }],
    body: "rest",
    end: null,
  });
});

Deno.test("an invalid HTTP/1.1 response fails with a reason", () => {
  const reasons = [
    ["SSH-2.0-OpenSSH\r\n\r\n", /not HTTP/],
    [`HTTP/1.1 200 OK\r\n${"a: b\r\n".repeat(20_000)}`, /headers .* too long/],
    [`${CHUNKED}\r\n`, /malformed chunk/],
    [`${CHUNKED}123456789\r\n`, /malformed chunk/],
  ];
  for (const [text, reason] of reasons) assert.match(read(text).end, reason);
});

Deno.test("random bytes never cause an exception or more output than input", () => {
  const prng = new Prng(2);
  for (let i = 0; i < 500; i++) {
    const text = Array.from({ length: prng.below(60) }, () => "0a\r\n;f\u0001"[prng.below(7)]).join("");
    const { body } = read(CHUNKED + text, () => 1 + prng.below(20));
    assert(body.length <= text.length);
  }
});
