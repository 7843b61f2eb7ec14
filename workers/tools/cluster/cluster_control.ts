// The runner's control port, on loopback. A request is one line of words. The response is lines, the last of which is
// "ok" or "error: …". Other connections, such as a browser's, are closed after their first line.

import net from "node:net";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { FAULT_USAGES, faultActions } from "./faults.ts";
import { ClusterError, type LocalCluster } from "./local_cluster.ts";

/** The port of goreman. */
export const CONTROL_PORT = 8555;
const HOST = "127.0.0.1";
const REQUEST_CHARACTERS_MAX = 1_024;
const VERBS = [
  "start",
  "stop",
  "restart",
  "list",
  "status",
  "stop-all",
  "restart-all",
  ...Object.keys(FAULT_USAGES),
];

/** Null when the port is open; else the reason why not. */
export function serveControl(cluster: LocalCluster, port: number): Promise<string | null> {
  const server = net.createServer((socket) => {
    let text = "";
    socket.setEncoding("utf8");
    socket.on("error", () => {});
    socket.on("data", (chunk: string) => {
      text += chunk;
      const end = text.indexOf("\n");
      if (end < 0 && text.length < REQUEST_CHARACTERS_MAX) return;
      socket.pause();
      const words = text.slice(0, Math.max(0, end)).trim().split(/\s+/);
      if (!VERBS.includes(words[0] ?? "")) return void socket.destroy();
      void perform(cluster, words).then((lines) => socket.end(lines.join("\n") + "\n"));
    });
  });
  return new Promise((resolve) => {
    server.once("error", (error: Error & { code?: string }) => {
      resolve(
        error.code === "EADDRINUSE"
          ? `port ${port} is taken: another cluster runs here; stop it, or choose a port with -p`
          : `control port ${port}: ${error.message}; choose another with -p`,
      );
    });
    server.listen({ port, host: HOST }, () => resolve(null));
  });
}

async function perform(cluster: LocalCluster, words: readonly string[]): Promise<string[]> {
  const { runner } = cluster;
  const [verb = "", ...names] = words;
  if (verb in FAULT_USAGES) {
    try {
      await cluster.act(faultActions(cluster.status, words));
      return [...statusLines(cluster.status), "ok"];
    } catch (error) {
      if (!(error instanceof ClusterError)) throw error;
      return [`error: ${error.message}`];
    }
  }
  switch (verb) {
    case "list":
      return [...runner.names, "ok"];
    case "status":
      if (names.includes("--json")) return [JSON.stringify(cluster.status, null, 2), "ok"];
      return [...runner.names.map((name) => `${runner.isRunning(name) ? "*" : " "}${name}`), "ok"];
    case "stop-all":
      await runner.stopAll();
      return ["ok"];
    case "restart-all":
      await runner.stopAll();
      for (const name of runner.names) runner.start(name);
      return ["ok"];
  }
  if (names.length === 0) return [`error: ${verb} needs the name of a member or a process`];
  for (const given of names) {
    const member = runner.names.includes(given)
      ? undefined
      : cluster.members.find(({ name }) => name === given);
    const name = member?.process ?? given;
    const stopped = verb === "start" || (verb === "restart" && !runner.isRunning(name))
      ? null
      : await runner.stop(name);
    const error = stopped ?? (verb === "stop" ? null : runner.start(name));
    if (error !== null) return [`error: ${error}`];
  }
  return ["ok"];
}

/** A line for each member, with its faults. */
function statusLines({ members, cuts, delays, layout }: LocalStatus): string[] {
  return members.map(({ name, site, running, paused }) => {
    const cutFrom = cuts.filter(({ from }) => from === name).map(({ to }) => to).sort();
    const delayed = delays.filter(({ from }) => from === name).map(({ to, delayMs }) =>
      `+${delayMs} ms to ${to}`
    );
    const faults = [...(cutFrom.length > 0 ? [`cut off from ${cutFrom.join(" ")}`] : []), ...delayed];
    const state = paused ? "paused" : running ? "running" : "stopped";
    return [name, ...(layout.sites.length > 1 ? [site] : []), [state, ...faults].join(", ")].join("  ");
  });
}

/** The response of the runner at that port; null when there is none. */
export function askRunner(port: number, words: readonly string[]): Promise<readonly string[] | null> {
  const [verb = ""] = words;
  // Without this check, an unknown verb would get no response and look like a runner that is not started.
  if (!VERBS.includes(verb)) {
    return Promise.resolve([`error: unknown command "${verb}"; there are ${VERBS.join(", ")}`]);
  }
  return new Promise((resolve) => {
    let text = "";
    const socket = net.connect({ port, host: HOST });
    socket.setEncoding("utf8");
    socket.on("connect", () => socket.write(words.join(" ") + "\n"));
    socket.on("data", (chunk: string) => text += chunk);
    socket.on("error", () => resolve(null));
    socket.on("close", () => resolve(text === "" ? null : text.trimEnd().split("\n")));
  });
}
