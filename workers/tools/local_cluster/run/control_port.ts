// The runner's control port, on loopback. A request is one line of words. The response is lines, the last of
// which is "ok" or begins an error. Other connections, such as a browser's, are closed after their first
// line.

import net from "node:net";
import { reasonOf } from "#core/base/reason.ts";
import { ClusterError } from "../text/cluster_error.ts";
import type { ClusterOperator } from "../managed/cluster_operator.ts";
import { HOST } from "../processes/members.ts";
import type { CallOptions } from "../cluster.ts";
import { perform, VERBS } from "./run_request.ts";
import { RUN } from "../text/sentences.ts";
import { phraseIn } from "../text/sentences_zh.ts";
import { sayWaiting } from "../client/waiting.ts";

/** The same default as goreman's. */
export const CONTROL_PORT = 8555;
const REQUEST_CHARACTERS_MAX = 4_096;
/** The prefix of the word that carries the URL-encoded user name and password. */
const LOGIN = "--login?";
/** The word that asks for lines in Chinese. */
const IN_CHINESE = "--lang=zh";
/** Begins a line that reports progress. */
const NOTICE = "notice: ";
/** A busy runner sends its first notice within SILENCE_NOTICE_MS, and later ones within SILENCE_MS_MAX. */
const SILENCE_NOTICE_MS = 6_000;
const SILENCE_MS_MAX = 30_000;

/**
 * @param port 0 for any.
 * @returns the port.
 * @throws ClusterError
 */
export function serveControl(operator: ClusterOperator, port: number): Promise<number> {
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
      if (VERBS.includes(words[0] ?? "")) void respond(operator, words, socket);
      else socket.destroy();
    });
  });
  return new Promise((resolve, reject) => {
    server.once("error", (error: Error & { code?: string }) => {
      const message = error.code === "EADDRINUSE"
        ? `port ${port} is taken: another cluster runs here; stop it, or choose a port with -p`
        : `control port ${port}: ${error.message}; choose another with -p`;
      reject(new ClusterError(message));
    });
    server.listen({ port, host: HOST }, () => resolve((server.address() as net.AddressInfo).port));
  });
}

async function respond(
  operator: ClusterOperator,
  words: readonly string[],
  socket: net.Socket,
): Promise<void> {
  const loginWord = words.find((word) => word.startsWith(LOGIN));
  const { name, password = "" } = Object.fromEntries(new URLSearchParams(loginWord?.slice(LOGIN.length)));
  const language = words.includes(IN_CHINESE) ? "zh" : "en", phrase = phraseIn(language);
  const lines = await perform(operator, words.filter((word) => word !== loginWord && word !== IN_CHINESE), {
    language,
    login: name === undefined ? undefined : { name, password },
    onWait: (notice) => socket.write(`${NOTICE}${notice}\n`),
  }).then(
    (printed) => [...printed.map(phrase), "ok"],
    (error: Error) => [`error: ${phrase(reasonOf(error)).replaceAll("\n", " ")}`],
  );
  socket.resume().end(lines.join("\n") + "\n");
}

export function isListening(port: number): Promise<boolean> {
  const socket = net.connect({ port, host: HOST });
  return new Promise<boolean>((resolve) =>
    socket.on("connect", () => resolve(true)).on("error", () => resolve(false))
  )
    .finally(() => socket.destroy());
}

/**
 * @returns the lines to print.
 * @throws ClusterError
 */
export async function askRunner(
  port: number,
  words: readonly string[],
  options: CallOptions = {},
): Promise<readonly string[]> {
  const [verb = ""] = words, { login, onWait, language } = options, address = `${HOST}:${port}`;
  // Without this check, an unknown verb would get no response and look like a runner that is not started.
  if (!VERBS.includes(verb)) {
    throw new ClusterError(RUN.unknownVerb(verb, VERBS.join(", ")));
  }
  const lines: string[] = [];
  let partial = "";
  const socket = net.connect({ port, host: HOST }).setEncoding("utf8").on("error", () => {});
  const silence = setTimeout(
    () => sayWaiting(RUN.because(RUN.clusterAt(address), RUN.noResponse()), options),
    SILENCE_NOTICE_MS,
  );
  socket.setTimeout(SILENCE_MS_MAX, () => socket.destroy());
  const more = [
    ...login ? [LOGIN + new URLSearchParams(login)] : [],
    ...language === "zh" ? [IN_CHINESE] : [],
  ];
  socket.write([...words, ...more].join(" ") + "\n");
  socket.on("data", (chunk: string) => {
    clearTimeout(silence);
    const received = (partial + chunk).split("\n");
    partial = received.pop()!;
    for (const line of received) {
      line.startsWith(NOTICE) ? onWait?.(line.slice(NOTICE.length)) : lines.push(line);
    }
  });
  await new Promise((resolve) => socket.on("close", resolve));
  clearTimeout(silence);
  const last = lines.pop() ?? "";
  if (last === "ok") return lines;
  const error = /^error: (.*)/.exec(last)?.[1];
  throw new ClusterError(error === undefined ? RUN.noRunner(verb, address) : RUN.fromRunner(error));
}
