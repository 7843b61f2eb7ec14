// --auth-token: the kind of token that clients get for their password. (auth: NewTokenProvider, jwtOptions)

import { durationMs } from "./duration.ts";
import type { FlagReader } from "./flag_reader.ts";

/** The signature algorithms of RFC 7518 that etcd accepts. */
export const SIGN_METHODS = [
  "RS256",
  "RS384",
  "RS512",
  "PS256",
  "PS384",
  "PS512",
  "ES256",
  "ES384",
  "ES512",
  "HS256",
  "HS384",
  "HS512",
] as const;
export type SignMethod = typeof SIGN_METHODS[number];

const TTL_MS_DEFAULT = 300_000;

export type AuthToken =
  /** Random texts that the members store. */
  | { readonly kind: "simple" }
  /** Signed tokens, which any member with the key can verify. (RFC 7519) */
  | {
    readonly kind: "jwt";
    readonly signMethod: SignMethod;
    /** PEM, a key or a certificate; "" when the private key file contains it. */
    readonly publicKeyFile: string;
    /** PEM, or the secret itself for HS…; "" for a member that only verifies. */
    readonly privateKeyFile: string;
    readonly ttlMs: number;
  };

/** "simple", or "jwt,pub-key=FILE,priv-key=FILE,sign-method=RS256,ttl=10m" with the options in any order. */
export function readAuthToken(reader: FlagReader): AuthToken {
  const simple = { kind: "simple" } as const;
  const invalid = (why: string) => {
    reader.invalid("auth-token", why);
    return simple;
  };
  const [kind, ...parts] = reader.text("auth-token").split(",");
  if (kind === "simple" || kind === "") return simple;
  if (kind !== "jwt") return invalid("must be simple, or jwt with its options");
  const options = new Map<string, string>();
  for (const part of parts) {
    const at = part.indexOf("=");
    const name = part.slice(0, at);
    if (at < 0) return invalid(`"${part}" is not an option; write name=value`);
    if (!OPTIONS.has(name)) {
      return invalid(`"${name}" is not an option; the options are ${[...OPTIONS].join(", ")}`);
    }
    if (options.has(name)) return invalid(`${name} is given twice`);
    options.set(name, part.slice(at + 1));
  }
  const signMethod = SIGN_METHODS.find((method) => method === options.get("sign-method"));
  if (signMethod === undefined) return invalid(`sign-method must be one of ${SIGN_METHODS.join(", ")}`);
  const publicKeyFile = options.get("pub-key") ?? "", privateKeyFile = options.get("priv-key") ?? "";
  if (signMethod.startsWith("HS") && privateKeyFile === "") {
    return invalid(`${signMethod} needs priv-key, a file with the secret`);
  }
  if (publicKeyFile === "" && privateKeyFile === "") return invalid("needs pub-key, priv-key or both");
  const ttlMs = durationMs(options.get("ttl") ?? `${TTL_MS_DEFAULT}ms`);
  if (ttlMs === null || ttlMs === 0) return invalid("ttl must be a time such as 10m");
  return { kind: "jwt", signMethod, publicKeyFile, privateKeyFile, ttlMs };
}

const OPTIONS: ReadonlySet<string> = new Set(["pub-key", "priv-key", "sign-method", "ttl"]);
