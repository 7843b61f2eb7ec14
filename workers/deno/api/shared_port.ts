// One port for http:// and https:// URLs. The first byte of a connection shows which: that of a TLS handshake
// is 22, and no HTTP request begins with it. (embed/serve.go: cmux)

import net from "node:net";
import { TLS_HANDSHAKE } from "../credentials/rejections.ts";
import { peek } from "../net/peek.ts";

/** @param secure takes the connections with TLS. It needs no port of its own. */
export function sharedServer(secure: net.Server, onPlain: (socket: net.Socket) => void): net.Server {
  return net.createServer({ noDelay: true }, (socket) => {
    socket.on("error", () => socket.destroy());
    peek(socket, () => true, (start) => {
      socket.unshift(start);
      if (start[0] === TLS_HANDSHAKE) secure.emit("connection", socket);
      else onPlain(socket);
    });
  });
}
