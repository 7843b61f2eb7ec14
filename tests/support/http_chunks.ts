// Reads a streamed response chunk by chunk, as Python's `requests` does. Other HTTP clients hide where a chunk ends.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import net from "node:net";

const TIMEOUT_MS = 60_000;

/** Posts `body`, and gives the text of each chunk. The connection closes when the caller stops reading. */
export async function* chunksOf(endpoint: string, path: string, body: unknown): AsyncGenerator<string> {
  const { hostname: host, port } = new URL(`http://${endpoint}`), json = JSON.stringify(body);
  const socket = net.connect({ host, port: Number(port) });
  socket.setTimeout(TIMEOUT_MS, () => socket.destroy(new Error(`no more chunks for ${json}`)));
  socket.write(`POST ${path} HTTP/1.1\r\nHost: ${endpoint}\r\nContent-Length: ${json.length}\r\n\r\n${json}`);
  const arriving = socket[Symbol.asyncIterator]();
  let held = Buffer.alloc(0);

  async function readTo(length: number): Promise<void> {
    const parts = [held];
    for (let heldBytes = held.length; heldBytes < length; heldBytes += parts.at(-1)!.length) {
      const { done, value } = await arriving.next();
      assert(!done, "the connection has ended");
      parts.push(value);
    }
    if (parts.length > 1) held = Buffer.concat(parts);
  }

  /** Takes out the text before the first `end` at or after `from`. */
  async function takeUntil(end: string, from = 0): Promise<string> {
    await readTo(from);
    while (!held.includes(end, from)) await readTo(held.length + 1);
    const at = held.indexOf(end, from), text = held.toString("utf8", 0, at);
    held = held.subarray(at + end.length);
    return text;
  }

  try {
    assert.match(await takeUntil("\r\n\r\n"), /transfer-encoding: chunked/i);
    while (true) {
      const size = parseInt(await takeUntil("\r\n"), 16);
      if (size === 0) return;
      yield await takeUntil("\r\n", size);
    }
  } finally {
    socket.destroy();
  }
}
