// Notifies systemd that this process is ready (Type=notify), by one datagram to the socket in $NOTIFY_SOCKET.
// (sd_notify(3); etcdmain/util.go notifySystemd)

import type { Log } from "./log.ts";

/** No effect without $NOTIFY_SOCKET. Needs Deno's --unstable-net for Unix datagrams. */
export async function notifySystemd(log: Log): Promise<void> {
  const socketPath = Deno.env.get("NOTIFY_SOCKET");
  if (socketPath === undefined || socketPath === "") return;
  // "@" stands for the zero byte of an abstract socket, which has no file.
  const target = socketPath.startsWith("@") ? "\0" + socketPath.slice(1) : socketPath;
  try {
    // Deno binds every datagram socket. systemd runs only on Linux, where an abstract name needs no folder.
    const socket = Deno.listenDatagram({
      transport: "unixpacket",
      path: `\0flotilla-${crypto.randomUUID()}`,
    });
    await socket.send(new TextEncoder().encode("READY=1"), { transport: "unixpacket", path: target });
    socket.close();
  } catch (error) {
    log.warn("etcdmain", `failed to notify systemd for readiness: ${error}`);
  }
}
