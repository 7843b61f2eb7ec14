// --auth-token=jwt: signed tokens with a user's name. Every member with the key can verify them, also after a
// restart. They are invalid after their expiry, and after any change of users or roles. (auth/jwt.go)

import { Buffer } from "node:buffer";
import { createPrivateKey, createPublicKey, type KeyObject, X509Certificate } from "node:crypto";
// Imported only when signed tokens are used.
import type jsonwebtoken from "jsonwebtoken";
import { fileText } from "#core/base/file_text.ts";
import type { EtcdError } from "#core/base/etcd_error.ts";
import type { Credentials } from "#core/member/auth/requests.ts";
import type { AuthToken, SignMethod } from "#core/etcd/flags/auth_token_flag.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { PEM_FILE, readPem } from "./pem.ts";
import { readLimited } from "../process/read_limited.ts";

export type JwtFlag = Extract<AuthToken, { readonly kind: "jwt" }>;

const VERIFY_ONLY: EtcdError = {
  kind: "error",
  code: "unknown",
  message: "auth: token signing attempted with verify-only key",
};

export class SignedTokens {
  readonly #jwt: typeof jsonwebtoken;
  readonly #method: SignMethod;
  readonly #ttlMs: number;
  readonly #keys: Keys;

  private constructor(jwt: typeof jsonwebtoken, { signMethod, ttlMs }: JwtFlag, keys: Keys) {
    this.#jwt = jwt;
    this.#method = signMethod;
    this.#ttlMs = ttlMs;
    this.#keys = keys;
  }

  /** Reads the keys, and checks that they match each other. */
  static async open(flag: JwtFlag): Promise<SignedTokens | Refusal> {
    const keys = readKeys(flag);
    if ("message" in keys) return keys;
    const { default: jwt } = await import("jsonwebtoken");
    const tokens = new SignedTokens(jwt, flag, keys);
    if (keys.privateKey === null) return tokens;
    try {
      jwt.verify(tokens.#signed("", 0, 60_000), keys.publicKey, { algorithms: [flag.signMethod] });
      return tokens;
    } catch (error) {
      return refusal(
        `the keys of --auth-token cannot be used for ${flag.signMethod}: ${(error as Error).message}`,
        "use a pair of keys that belong together and fit the sign-method",
      );
    }
  }

  /** @param revision of users and roles when the password was checked. */
  sign(name: string, revision: number): string | EtcdError {
    return this.#keys.privateKey === null ? VERIFY_ONLY : this.#signed(name, revision, this.#ttlMs);
  }

  /** The verified content of a token. An invalid or expired token is treated like an unknown simple token. */
  credentialsOf(token: string): Credentials {
    try {
      const claims = this.#jwt.verify(token, this.#keys.publicKey, { algorithms: [this.#method] });
      if (typeof claims === "object") {
        const { username, revision } = claims as { readonly username?: unknown; readonly revision?: unknown };
        if (typeof username === "string" && Number.isSafeInteger(revision)) {
          return { kind: "signed", name: username, revision: revision as number };
        }
      }
    } catch {
      // A token without a name is invalid, too.
    }
    return { kind: "token", token };
  }

  #signed(username: string, revision: number, ttlMs: number): string {
    // Whole seconds, rounded up so that a token never expires early.
    const exp = Math.ceil((Date.now() + ttlMs) / 1000);
    return this.#jwt.sign({ username, revision, exp }, this.#keys.privateKey!, {
      algorithm: this.#method,
      noTimestamp: true,
    });
  }
}

interface Keys {
  readonly publicKey: KeyObject | Buffer;
  /** Null for a member that can only verify. */
  readonly privateKey: KeyObject | Buffer | null;
}

function readKeys({ signMethod, publicKeyFile, privateKeyFile }: JwtFlag): Keys | Refusal {
  let path = privateKeyFile;
  try {
    if (signMethod.startsWith("HS")) {
      const secret = Buffer.from(readLimited(path, PEM_FILE));
      return { publicKey: secret, privateKey: secret };
    }
    const privateKey = path === "" ? null : createPrivateKey(readPem(path, "key"));
    if (publicKeyFile === "") return { publicKey: createPublicKey(privateKey!), privateKey };
    path = publicKeyFile;
    return { publicKey: publicKeyIn(fileText(readLimited(path, PEM_FILE))), privateKey };
  } catch (error) {
    return refusal(
      `cannot read ${path} (--auth-token): ${(error as Error).message}`,
      "name a key in PEM form",
    );
  }
}

function publicKeyIn(pem: string): KeyObject {
  return pem.includes("BEGIN CERTIFICATE") ? new X509Certificate(pem).publicKey : createPublicKey(pem);
}
