// @ts-check
// A static host for one version of the built site. It serves from memory, so no request is ever turned into a
// file path.

import { Buffer } from "node:buffer";
import { createHash } from "node:crypto";
import { createServer } from "node:http";
import { extname } from "node:path";
import { refused, sendRefusal } from "../../routes/admit.js";
import { dispatcher } from "../../routes/dispatch.js";
import { ROUTES } from "../../routes/routes.js";
import { withProgram } from "./page_head.js";
import { HOST } from "./serve.js";
import { headersOf } from "./site_headers.js";

/** @type {Readonly<Record<string, string>>} */
const MEDIA_TYPES = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".md": "text/markdown; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".xml": "application/xml",
  ".ico": "image/x-icon",
  ".webmanifest": "application/manifest+json",
};

/**
 * @typedef {import("node:http").IncomingMessage} Request
 * @typedef {import("node:http").ServerResponse} Response
 */

/**
 * @param {import("./site_files.js").Site} site
 * @param {object} [options]
 * @param {string} [options.host] where the server will listen
 * @param {string} [options.command] what runs Flotilla on this machine, for the commands that the page prints
 * @param {boolean} [options.offlineCopy] whether browsers may store the site; only worth it on a fixed port
 * @param {readonly import("../../routes/admit.js").Route<string>[]} [options.routes] a command's own routes
 * @param {(name: string, request: Request, response: Response) => unknown} [options.handle] answers those
 * @returns {import("node:http").Server} not listening yet
 */
export function siteServer(site, { host = HOST, command, offlineCopy = false, routes = [], handle } = {}) {
  // The command may hold a path, which is of no use on another machine.
  const files = command !== undefined && host === HOST ? withCommand(site, command) : site;
  /** @param {import("../../routes/dispatch.js").Exchange} exchange */
  const answer = ({ name, path, request, response }) => {
    if (name !== "file") return handle?.(name, request, response);
    if (!offlineCopy && path === "/sw.js") return void response.writeHead(204).end();
    if (files.has(`${path}/index.html`)) {
      const last = encodeURIComponent(path.slice(path.lastIndexOf("/") + 1));
      return void response.writeHead(301, { Location: `./${last}/` }).end();
    }
    const file = path.endsWith("/") ? `${path}index.html` : path;
    const content = files.get(file);
    if (content === undefined) return sendRefusal(response, refused(404, "There is no such file."));
    return sendFile(request, response, { file, content });
  };
  const policy = () => ({ listenHost: host });
  return createServer(dispatcher([...routes, ...ROUTES.site], { handle: answer, policy }));
}

/**
 * @param {import("./site_files.js").Site} site
 * @param {string} command
 */
export function withCommand(site, command) {
  const page = site.get("/index.html");
  if (page === undefined) return site;
  const html = withProgram(page.toString(), { command });
  return new Map(site).set("/index.html", Buffer.from(html));
}

/**
 * @param {Request} request
 * @param {Response} response
 * @param {{ file: string, content: Buffer }} found
 */
function sendFile(request, response, { file, content }) {
  // The tag depends on the content alone, so it holds across restarts, rebuilds and upgrades.
  const tag = `"${createHash("sha256").update(content).digest("base64url")}"`;
  const headers = { ...headersOf(file), ETag: tag };
  if (request.headers["if-none-match"]?.includes(tag)) return void response.writeHead(304, headers).end();
  response.writeHead(200, {
    ...headers,
    "Content-Type": MEDIA_TYPES[extname(file)] ?? "application/octet-stream",
    "Content-Length": content.length,
  });
  response.end(request.method === "HEAD" ? undefined : content);
}
