// @ts-check
// Defends against DNS rebinding: a web page can point its own domain at this machine, and would then share an
// origin with our server. Its requests still name that domain in `Host`.

/** Public DNS serves none of these names, so a stranger's page cannot be loaded from one. */
const PRIVATE_NAME = /^[^.]+$|\.(local|lan|internal|svc|home\.arpa)$/;
const LOOPBACK_ORIGIN = /^https?:\/\/(([\w-]+\.)*localhost|127(\.\d+){3}|\[::1\])(:\d+)?$/;

/** The default of --cors and --host-whitelist. It may also stand in a list. */
export const LOCAL = "local";

/**
 * @param {string | undefined} header the request's `Host`
 * @param {string} listenHost the address or name that the server was told to listen on
 */
export function isOwnHost(header, listenHost) {
  const [, name] = /^(\[[\da-f:.]+\]|[\w.-]+?)\.?(?::\d+)?$/.exec(header?.toLowerCase() ?? "") ?? [];
  if (name === undefined) return false;
  const isAddress = /^\[|^\d+\.\d+\.\d+\.\d+$/.test(name);
  if (isAddress || /(^|\.)localhost$/.test(name) || name === listenHost.toLowerCase()) return true;
  return !/^(127\.|::1$|localhost$)/.test(listenHost) && PRIVATE_NAME.test(name);
}

/**
 * @param {string} origin
 * @param {readonly string[]} origins --cors; `local` stands for the pages that this machine serves on loopback
 */
export function isListedOrigin(origin, origins) {
  return origins.includes(origin.toLowerCase()) || (origins.includes(LOCAL) && LOOPBACK_ORIGIN.test(origin));
}
