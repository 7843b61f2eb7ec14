// One port for http:// and https:// URLs. The first byte of a connection shows which: that of a TLS handshake
// is 22, and no HTTP request begins with it. (embed/serve.go: cmux)

import type { Buffer } from "node:buffer";
import net from "node:net";
import { TLS_HANDSHAKE } from "../credentials/rejections.ts";

/**
 * @param secure takes the connections with TLS. It needs no port of its own.
 * @param silenceMsMax connections that send nothing for this long are closed.
 */
export function sharedServer(
  secure: net.Server,
  onPlain: (socket: net.Socket) => void,
  silenceMsMax: number,
): net.Server {
  return net.createServer({ noDelay: true }, (socket) => {
    const giveUp = () => socket.destroy();
    socket.on("error", giveUp);
    socket.setTimeout(silenceMsMax, giveUp);
    const onReadable = () => {
      const start: Buffer | null = socket.read();
      if (start === null) return;
      socket.off("readable", onReadable);
      socket.off("timeout", giveUp);
      socket.setTimeout(0);
      const isSecure = start[0] === TLS_HANDSHAKE;
      if (!isSecure) onPlain(socket);
      socket.unshift(start);
      if (isSecure) secure.emit("connection", socket);
    };
    socket.on("readable", onReadable);
  });
}
