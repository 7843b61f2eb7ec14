// @ts-check
// A secret that begins the path of every request, as in the address that a command prints.

import { Buffer } from "node:buffer";
import { randomBytes, timingSafeEqual } from "node:crypto";

export function newSecret() {
  return randomBytes(16).toString("hex");
}

/**
 * @param {string} path such as "/SECRET/v3/kv/range"
 * @param {string} secret
 * @returns {string | null} the rest, such as "/v3/kv/range"; null if the path does not begin with the secret
 */
export function afterSecret(path, secret) {
  const [, first = "", rest = ""] = /^\/([^/]*)(.*)$/s.exec(path) ?? [];
  const [given, expected] = [Buffer.from(first), Buffer.from(secret)];
  return given.length === expected.length && timingSafeEqual(given, expected) ? rest : null;
}
