// The visitor's login at a cluster that has users. Name and password stay in memory while the page is
// attached. Each member issues a token for them, and a new one when the old token is no longer valid.

import type { Json, NoResponse, Refused, RequestResult } from "./answer.ts";

export interface Login {
  readonly name: string;
  readonly password: string;
}

/** Before etcd 3.5, these need no login. They are tried without one, which also works without a quorum. */
const OPEN_PATHS: ReadonlySet<string> = new Set(["/v3/maintenance/status", "/v3/cluster/member/list"]);

export class TokenSource {
  readonly #login: Login | null;
  readonly #authenticate: (login: Login) => Promise<RequestResult<Json>>;
  #token: Promise<RequestResult<string>> | null = null;
  readonly #openPaths = new Set(OPEN_PATHS);

  /** @param authenticate asks the member for a token. */
  constructor(login: Login | null, authenticate: (login: Login) => Promise<RequestResult<Json>>) {
    this.#login = login;
    this.#authenticate = authenticate;
  }

  /** Runs `ask` with the visitor's token, where there is a login and the path needs one. */
  async show<T>(
    path: string,
    ask: (headers: Readonly<Record<string, string>>) => Promise<RequestResult<T>>,
  ): Promise<RequestResult<T>> {
    if (this.#login === null || this.#openPaths.has(path)) {
      const result = await ask({});
      if (this.#login === null || result.kind !== "refused" || !needsLogin(result)) return result;
      this.#openPaths.delete(path);
    }
    for (let isRetry = false;; isRetry = true) {
      const pendingToken = this.#token ??= this.#fetchToken(this.#login);
      const token = await pendingToken;
      if (token.kind !== "ok") {
        // A refused password is not tried again. After any other failure the next request asks for a token
        // again.
        if (!isPasswordWrong(token) && this.#token === pendingToken) this.#token = null;
        return token;
      }
      const result = await ask(token.value === "" ? {} : { authorization: token.value });
      if (isRetry || result.kind !== "refused" || !isTokenInvalid(result)) return result;
      if (this.#token === pendingToken) this.#token = null;
    }
  }

  /** Returns "" where the cluster requires no login. */
  async #fetchToken(login: Login): Promise<RequestResult<string>> {
    const result = await this.#authenticate(login);
    if (result.kind === "ok") return { kind: "ok", value: String(result.value["token"] ?? "") };
    return result.kind === "refused" && /authentication is not enabled/.test(result.message)
      ? { kind: "ok", value: "" }
      : result;
  }
}

function isPasswordWrong(result: Refused | NoResponse): boolean {
  return result.kind === "refused" && /authentication failed/.test(result.message);
}

/**
 * Whether a new token is needed. Tokens expire when their member stops, after idling, and when users change.
 * The empty token stops working when authentication is enabled.
 */
function isTokenInvalid({ message }: Refused): boolean {
  return /invalid auth token|revision of auth store is old|user name is empty/.test(message);
}

/** Whether a refusal means that a login is missing or wrong. */
export function needsLogin({ message }: Refused): boolean {
  return /user name is empty|authentication failed/.test(message);
}

/** Whether a member has responded, but not to this user. */
export function isAccessDenied(error: Refused | NoResponse): boolean {
  return loginProblemOf([error], null) !== null;
}

export type LoginProblem = "missing" | "wrong" | "notRoot";

/** @param statusErrors of the requests for the members' status, which etcd 3.5 answers only for root. */
export function loginProblemOf(
  statusErrors: readonly (Refused | NoResponse | null)[],
  loginError: Refused | null,
): LoginProblem | null {
  const refusals = [...statusErrors, loginError].filter((error) => error?.kind === "refused");
  if (refusals.some(isPasswordWrong)) return "wrong";
  if (refusals.some(needsLogin)) return "missing";
  return refusals.some((error) => /permission denied/.test(error.message)) ? "notRoot" : null;
}
