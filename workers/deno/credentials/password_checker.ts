// Hashes and checks passwords before a request goes to the member. (etcd hashes when an entry is applied; see
// core/member/auth/requests.ts)

import { ETCD_ERRORS, type EtcdError, isEtcdError } from "#core/base/etcd_error.ts";
import type { Credentials, NewPassword } from "#core/member/auth/requests.ts";
import type { MemberPort } from "#core/etcd/api/stream_services.ts";
import type { PasswordRequest } from "#core/etcd/api/unary_method.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import { Passwords } from "./passwords.ts";
import type { SignedTokens } from "./signed_tokens.ts";
import { placeholderPassword } from "./stored_password.ts";

/** Limit of passwords that are being hashed or checked. Further ones are refused. */
const PENDING_COUNT_MAX = 256;
const TOKEN_LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
const TOKEN_LENGTH = 16;

type OnAnswer = (answer: ClientResponse) => void;

export class PasswordChecker {
  readonly #member: Pick<MemberPort, "request">;
  readonly #cost: number;
  readonly #tokens: SignedTokens | null;
  readonly #passwords = new Passwords();
  readonly #hasPeersOfEtcd34: () => boolean;
  #pendingCount = 0;

  /**
   * @param cost of bcrypt: the number of rounds is 2 to this power; 4 to 31.
   * @param tokens signs tokens; null for simple tokens.
   * @param hasPeersOfEtcd34 those need the password itself; see core/member/wire/password_entry.ts.
   */
  constructor(
    member: Pick<MemberPort, "request">,
    cost: number,
    tokens: SignedTokens | null,
    hasPeersOfEtcd34: () => boolean = () => false,
  ) {
    this.#hasPeersOfEtcd34 = hasPeersOfEtcd34;
    this.#member = member;
    this.#cost = cost;
    this.#tokens = tokens;
  }

  /**
   * Carries out the request.
   * @returns a function to call when the client is gone.
   */
  request(request: PasswordRequest, credentials: Credentials | undefined, onAnswer: OnAnswer): () => void {
    if (this.#pendingCount >= PENDING_COUNT_MAX) {
      onAnswer(ETCD_ERRORS.tooManyRequests);
      return () => {};
    }
    this.#pendingCount += 1;
    let isCancelled = false;
    this.#execute(request, credentials, () => isCancelled)
      .catch((error): EtcdError => ({ kind: "error", code: "unknown", message: (error as Error).message }))
      .then((answer) => {
        this.#pendingCount -= 1;
        if (!isCancelled) onAnswer(answer);
      });
    return () => {
      isCancelled = true;
    };
  }

  close(): void {
    this.#passwords.close();
  }

  async #execute(
    request: PasswordRequest,
    credentials: Credentials | undefined,
    isCancelled: () => boolean,
  ): Promise<ClientResponse> {
    const { name, password } = request;
    switch (request.kind) {
      case "authenticateBy":
        return await this.#authenticate(name, password, isCancelled);
      case "userAddWith": {
        const logged = await this.#logged(password);
        if ("kind" in logged) return logged;
        return await this.#requestMember(
          { kind: "userAdd", name, ...logged, noPassword: false },
          credentials,
        );
      }
      case "passwordTo": {
        const logged = await this.#logged(password);
        if ("kind" in logged) return logged;
        return await this.#requestMember({ kind: "userChangePassword", name, ...logged }, credentials);
      }
    }
  }

  /** The password as its entry will hold it. */
  async #logged(password: string): Promise<NewPassword | EtcdError> {
    const passwordHash = await this.#passwords.hash(password, this.#cost);
    // After a linearizable read, the member list is current and a quorum has answered. Without it, an entry with
    // only a hash could wait in the log for an etcd 3.4 that has yet to start.
    const confirmed = await this.#requestMember({ kind: "authStatus" }, { kind: "member" });
    if (isEtcdError(confirmed)) return confirmed;
    if (!this.#hasPeersOfEtcd34()) return { passwordHash, passwordFor34: placeholderPassword() };
    // An empty field would mean that the password is left out. bcrypt ends a password with a zero byte and repeats
    // it, so a single zero byte has the same hashes as the empty password.
    return { passwordHash, passwordFor34: password === "" ? "\0" : password };
  }

  /** Try once more when users or roles changed meanwhile, because the password may have changed with them. */
  async #authenticate(name: string, password: string, isCancelled: () => boolean): Promise<ClientResponse> {
    for (;;) {
      const before = await this.#passwordOf(name);
      if (isEtcdError(before)) {
        // An unknown user must take as long as a wrong password. Otherwise the time would show which users
        // exist. (etcd 3.4 answers at once)
        if (before.message === ETCD_ERRORS.authFailed.message) {
          await this.#passwords.matches(password, placeholderHash(this.#cost));
        }
        return before;
      }
      if (!await this.#passwords.matches(password, before.passwordHash)) return ETCD_ERRORS.authFailed;
      if (isCancelled()) return ETCD_ERRORS.requestCancelled;
      const answer = await this.#requestMember({ kind: "authenticate", name, simpleToken: randomToken() });
      if (isEtcdError(answer)) return answer;
      const after = await this.#passwordOf(name);
      if (isEtcdError(after)) return after;
      if (after.authRevision !== before.authRevision) continue;
      if (this.#tokens === null) return answer;
      const token = this.#tokens.sign(name, before.authRevision);
      return typeof token === "string" ? { ...answer, result: { kind: "token", token } } : token;
    }
  }

  async #passwordOf(name: string) {
    const answer = await this.#requestMember({ kind: "passwordOf", name });
    if (isEtcdError(answer)) return answer;
    if (answer.result.kind !== "password") throw new Error(`${answer.result.kind} for a password`);
    return answer.result;
  }

  #requestMember(request: ClientRequest, credentials?: Credentials): Promise<ClientResponse> {
    return new Promise((resolve) => void this.#member.request(request, resolve, credentials));
  }
}

/** A valid hash that no password matches. */
export function placeholderHash(cost: number): string {
  return `$2b$${String(cost).padStart(2, "0")}$${".".repeat(53)}`;
}

function randomToken(): string {
  let token = "";
  while (token.length < TOKEN_LENGTH) {
    // 208 is four times the number of letters. Using larger bytes would make the first letters more likely.
    for (const byte of crypto.getRandomValues(new Uint8Array(TOKEN_LENGTH))) {
      if (byte < 4 * TOKEN_LETTERS.length && token.length < TOKEN_LENGTH) {
        token += TOKEN_LETTERS[byte % TOKEN_LETTERS.length];
      }
    }
  }
  return token;
}
