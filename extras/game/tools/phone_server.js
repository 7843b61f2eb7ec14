// @ts-check
// The phones' HTTP server: three files, and four requests of one line each. A phone asks for its next screen
// and the request is held until there is one. That needs nothing but XMLHttpRequest, and shows within seconds
// which phones are gone.
//
//   POST /join    "4729 left"    200 a token · 403 wrong code · 429 too many wrong codes · 503 too many phones
//   POST /screen  "TOKEN 12"     200 the screen after version 12 · 204 nothing new
//   POST /answer  "TOKEN 57 y"   204
//   POST /leave   "TOKEN"        204; each of the three: 401 for an unknown token

import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { readBody } from "./read_body.js";
import { dispatcher } from "../../../workers/routes/dispatch.js";
import { GAME_ROUTES } from "./routes.js";

const LINE_BYTES_MAX = 64;
const CONNECTION_COUNT_MAX = 1_000;
/** Limits per minute: wrong codes from one address, and distinct addresses that sent a wrong code. */
const WRONG_CODES_MAX = 10;
const WRONG_ADDRESSES_MAX = 200;

const FILES = /** @type {const} */ ([
  ["/", "index.html", "text/html"],
  ["/phone.js", "phone.js", "text/javascript"],
  ["/phone.css", "phone.css", "text/css"],
]);

const LINES = new Map([
  ["/join", /^(\d{4}) (left|right)$/],
  ["/screen", /^([0-9a-f]{32}) (\d{1,9})$/],
  ["/answer", /^([0-9a-f]{32}) (\d{1,9}) ([yn])$/],
  ["/leave", /^([0-9a-f]{32})$/],
]);

const HEADERS = {
  "Cache-Control": "no-store",
  "Content-Security-Policy": "default-src 'self'; img-src data:; base-uri 'none'; frame-ancestors 'none'",
  "X-Content-Type-Options": "nosniff",
};

/** @typedef {(status: number, body?: string, type?: string) => void} Send */

/**
 * @param {import("./relay.js").Relay} relay
 * @param {string} listenHost
 * @returns {import("node:http").Server} not listening yet
 */
export function phoneServer(relay, listenHost) {
  const files = new Map(FILES.map(([path, name, type]) => [
    /** @type {string} */ (path),
    { type, text: readFileSync(new URL(`./phone/${name}`, import.meta.url), "utf8") },
  ]));
  const join = joiner(relay);
  const server = createServer(
    { headersTimeout: 10_000, requestTimeout: 10_000 },
    dispatcher(GAME_ROUTES.phones, {
      policy: () => ({ listenHost }),
      onRefused: (_refusal, _request, response) => response.setHeader("Connection", "close"),
      async handle({ path, request, response }) {
        /** @type {Send} */
        const send = (status, body = "", type = "text/plain") => {
          response.writeHead(status, { ...HEADERS, "Content-Type": `${type}; charset=utf-8` }).end(body);
        };
        const file = files.get(path);
        if (file !== undefined) return send(200, file.text, file.type);
        const line = await readBody(request, LINE_BYTES_MAX).catch(() => null);
        const [, first, second = "", third] = LINES.get(path)?.exec(line ?? "") ?? [];
        if (first === undefined) {
          response.setHeader("Connection", "close");
          return send(400);
        }
        if (path === "/join") {
          return join({
            code: first,
            side: second,
            from: request.socket.remoteAddress ?? "",
          }, send);
        }
        const phone = relay.phoneOf(first);
        if (phone === undefined) return send(401);
        if (path === "/screen") {
          return relay.next(
            phone,
            Number(second),
            (shown) => shown === null ? send(204) : send(200, JSON.stringify(shown), "application/json"),
          );
        }
        if (path === "/answer") relay.answer(phone, Number(second), third === "y");
        else relay.leave(phone);
        send(204);
      },
    }),
  );
  server.maxConnections = CONNECTION_COUNT_MAX;
  return server;
}

/**
 * Returns the handler for /join. It is rate-limited, because a four-digit code is easy to guess.
 *
 * @param {import("./relay.js").Relay} relay
 * @returns {(asked: { code: string, side: string, from: string }, send: Send) => void}
 */
function joiner(relay) {
  /** @type {Map<string, number>} */
  const wrongCounts = new Map();
  let sinceMs = performance.now();
  return ({ code, side, from }, send) => {
    if (performance.now() - sinceMs > 60_000) {
      wrongCounts.clear();
      sinceMs = performance.now();
    }
    const wrongCount = wrongCounts.get(from) ?? 0;
    if (wrongCount >= WRONG_CODES_MAX || wrongCounts.size >= WRONG_ADDRESSES_MAX) return send(429);
    if (code !== relay.code) {
      wrongCounts.set(from, wrongCount + 1);
      return send(403);
    }
    const token = relay.join(side);
    return token === null ? send(503) : send(200, token);
  };
}
