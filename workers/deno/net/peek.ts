// Looks at the first bytes of a connection, before another reader takes it over.

import { Buffer } from "node:buffer";
import type net from "node:net";

/** Connections that send nothing for this long are closed. */
const SILENCE_MS_MAX = 30_000;

/**
 * Reads until `isEnough` holds, and then calls `onStart`, which must put the bytes back with `unshift`.
 *
 * It never waits for a "readable" event while bytes are buffered, because none may come:
 *
 * 1. A client sends its first bytes in two packets. The first is read.
 * 2. During that `read`, Deno takes the second from the system and buffers it, without an event.
 * 3. The client waits for a response, and sends nothing more.
 */
export function peek(
  socket: net.Socket,
  isEnough: (start: Buffer) => boolean,
  onStart: (start: Buffer) => void,
): void {
  const giveUp = () => socket.destroy();
  let start: Buffer = Buffer.alloc(0);
  const readBuffered = () => {
    do {
      const more: Buffer | null = socket.read();
      if (more === null) return;
      start = Buffer.concat([start, more]);
    } while (!isEnough(start));
    socket.off("readable", readBuffered);
    socket.off("timeout", giveUp);
    socket.setTimeout(0);
    onStart(start);
  };
  socket.setTimeout(SILENCE_MS_MAX, giveUp);
  socket.on("readable", readBuffered);
  if (socket.readableLength > 0) readBuffered();
}
