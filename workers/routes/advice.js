// @ts-check
// Tells a refused page or program the flag that would admit it. Any site can read this, so it never shows what the
// flag lists now.

import { LOCAL } from "./own_host.js";

/** Both are safe to paste into a shell, in quotes at most. */
const ORIGIN = /^[a-z][a-z\d+.-]*:\/\/[\w.:[\]-]+$/;
const HOST = /^[\w.:-]+$/;

/**
 * @param {string} origin
 * @param {readonly string[]} [origins] --cors
 */
export function originAdvice(origin, origins = []) {
  if (!ORIGIN.test(origin)) {
    return "a page from a file, a sandboxed frame or a tag of another site has no origin that --cors could list: " +
      "serve the page from http://localhost, and use fetch";
  }
  return `the origin ${origin} is not admitted: ${flagAdvice("cors", origin, origins)}`;
}

/**
 * @param {string} name
 * @param {readonly string[]} [hosts] --host-whitelist
 */
export function hostAdvice(name, hosts = []) {
  return HOST.test(name) ? `${flagAdvice("host-whitelist", name, hosts)}, or use TLS` : "use an IP address";
}

/**
 * @param {string} flag
 * @param {string} item
 * @param {readonly string[]} list
 */
function flagAdvice(flag, item, list) {
  const value = list.includes(LOCAL) ? `${LOCAL},${item}` : item;
  const others = list.some((one) => one !== LOCAL) ? " and the rest of that list" : "";
  return `restart with --${flag} ${value.includes("[") ? `'${value}'` : value}${others}`;
}
