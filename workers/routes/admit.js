// @ts-check
// Checks a request against its listener's routes. It decodes the path once, before any check, and handlers
// use that path. This is JavaScript because the launcher, which serves the page, runs under Node.

import { hostAdvice, originAdvice } from "./advice.js";
import { isListedOrigin, isOwnHost, LOCAL } from "./own_host.js";

/**
 * Which `Host` a route takes. The check prevents DNS rebinding; with TLS, the certificate already does.
 * - `own`: see own_host.js
 * - `whitelisted`: those of --host-whitelist (CVE-2018-5702)
 * - `monitor`: the same, but `local` admits all, since a scraper may use any name and learns no key
 * - `peer`: those of --host-whitelist, and always those that `local` stands for
 *
 * @typedef {"any" | "own" | "whitelisted" | "monitor" | "peer"} Hosts
 */

/**
 * Which web pages may send the request. Browsers send a plain POST and open a WebSocket without a preflight.
 * - `cors`: the listener's own pages, and those that it lists; WebSocket libraries name the listener itself
 *
 * @typedef {"any" | "cors" | "none"} Origins
 */

/**
 * @template {string} Name
 * @typedef {object} Route
 * @property {Name} name
 * @property {string | RegExp} path
 * @property {readonly string[]} methods
 * @property {Hosts} hosts
 * @property {Origins} origins
 */

/**
 * @typedef {object} Policy
 * @property {string} [listenHost] the address or name that the listener was told to listen on
 * @property {readonly string[]} [hosts] --host-whitelist; "*" or an empty list for all
 * @property {readonly string[]} [origins] --cors; "*" for all
 * @property {() => readonly string[]} [ownUrls] where the listener is advertised; `local` admits their names
 * @property {boolean} [hasFlags] whether a user can change `hosts` and `origins` by these flags
 */

/**
 * @typedef {object} Asked
 * @property {string} [method]
 * @property {string} [url] as in the request line
 * @property {Readonly<Record<string, string | string[] | undefined>>} headers by names in lower case
 * @property {object} [socket]
 */

/** @typedef {{ name: null, status: number, reason: string, headers: Record<string, string> }} Refused */

/**
 * @template {string} const Name
 * @param {readonly (readonly [Name, string | RegExp, methods: string, Hosts, Origins])[]} rows
 * @returns {readonly Route<Name>[]}
 */
export function routes(rows) {
  return rows.map(([name, path, methods, hosts, origins]) => ({
    name,
    path,
    methods: methods.split(" "),
    hosts,
    origins,
  }));
}

/**
 * @template {string} Name
 * @param {readonly Route<Name>[]} table
 * @param {Asked} request
 * @param {Policy} [policy]
 * @returns {{ name: Name, path: string, query: string } | Refused}
 */
export function admit(table, request, policy = {}) {
  const { method = "GET", headers } = request;
  // A client that uses the listener as its proxy sends a whole URL.
  const [, encoded = "", query = ""] =
    /^(?:https?:\/\/[^/?#]*)?\/?([^?#]*)(?:\?([^#]*))?/i.exec(request.url ?? "") ?? [];
  const path = decoded(`/${encoded}`);
  if (path === null) return refused(400, "invalid URL escape");
  const matching = table.filter((row) =>
    typeof row.path === "string" ? row.path === path : row.path.test(path)
  );
  const route = matching.find(({ methods }) => methods.includes(method));
  if (route === undefined) {
    const allowed = matching.flatMap(({ methods }) => methods).filter((one) => one !== "OPTIONS");
    if (allowed.length === 0) return refused(404, "404 page not found");
    return refused(405, "Method Not Allowed", { Allow: allowed.join() });
  }
  // A refused page may read the advice, which tells it nothing about the cluster.
  const readable = policy.hasFlags && headers.origin
    ? { "Access-Control-Allow-Origin": String(headers.origin) }
    : {};
  if (!takesHost(route.hosts, request, policy)) {
    const unknown = `the host name ${JSON.stringify(hostName(headers))} is not known here`;
    return route.hosts === "own"
      ? refused(403, `${unknown}: open the address that was printed, or name this one with --host`)
      : refused(421, `${unknown}: ${hostAdvice(hostName(headers), policy.hosts)}`, readable);
  }
  if (!takesOrigin(route.origins, headers, policy)) {
    if (route.origins === "none") return refused(403, "not for web pages");
    return policy.hasFlags
      ? refused(403, originAdvice(String(headers.origin ?? "null"), policy.origins), readable)
      : refused(403, "not for the pages of other sites");
  }
  return { name: route.name, path, query };
}

/**
 * @param {import("node:http").ServerResponse} response
 * @param {Refused} refusal
 */
export function sendRefusal(response, { status, reason, headers }) {
  response.writeHead(status, headers).end(`${reason}\n`);
}

/**
 * @param {number} status
 * @param {string} reason
 * @returns {Refused}
 */
export function refused(status, reason, headers = {}) {
  const plainText = { "Content-Type": "text/plain; charset=utf-8", "X-Content-Type-Options": "nosniff" };
  return { name: null, status, reason, headers: { ...plainText, ...headers } };
}

/** @param {string} path */
function decoded(path) {
  try {
    return decodeURIComponent(path);
  } catch {
    return null;
  }
}

/**
 * @param {Hosts} rule
 * @param {Asked} request
 * @param {Policy} policy
 */
function takesHost(rule, { method = "GET", headers, socket = {} }, policy) {
  const { hosts = [], listenHost = "127.0.0.1", ownUrls = () => [] } = policy;
  if (rule === "any" || ("encrypted" in socket && socket.encrypted === true)) return true;
  const host = String(headers.host ?? "");
  if (rule === "own") return isOwnHost(host, listenHost);
  if (hosts.length === 0 || hosts.includes("*") || hosts.includes(hostName(headers).toLowerCase())) {
    return true;
  }
  const hasLocal = hosts.includes(LOCAL);
  if (!hasLocal && rule !== "peer") return false;
  // A browser names its host in every request, and its origin in all but GET and HEAD.
  const isProgram = host === "" || (headers.origin === undefined && method !== "GET" && method !== "HEAD");
  if (hasLocal && (isProgram || rule === "monitor")) return true;
  return isOwnHost(host, "0.0.0.0") || ownUrls().some((url) => isOwnHost(host, hostOfUrl(url)));
}

/** @param {string} url */
function hostOfUrl(url) {
  return URL.canParse(url) ? new URL(url).hostname.replace(/\.$/, "") : "localhost";
}

/**
 * Without the port, and without the brackets of an IPv6 address.
 *
 * @param {Asked["headers"]} headers
 */
function hostName({ host = "" }) {
  return /^\[(.*)\](?::\d*)?$/.exec(String(host))?.[1] ?? String(host).replace(/:\d*$/, "");
}

/**
 * @param {Origins} rule
 * @param {Asked["headers"]} headers
 * @param {Policy} policy
 */
function takesOrigin(rule, headers, { origins = [] }) {
  // An image or a link has no Origin, but browsers say which site asked for it.
  const { origin, host, "sec-fetch-site": site = "none", "sec-fetch-dest": target } = headers;
  if (rule === "none") return origin === undefined && site === "none";
  if (rule === "any" || origins.includes("*")) return true;
  // Whether an image or a script loads tells its page whether a key exists. A link shows the page nothing.
  if (origin === undefined) return site !== "cross-site" || target === "document";
  return isListedOrigin(String(origin), origins) ||
    [`http://${host}`, `https://${host}`].includes(String(origin));
}
