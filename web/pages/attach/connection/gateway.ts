// A client for a member's JSON gateway, which returns failures as values. Browsers hide why a request failed,
// so the client probes for the reason where it can.

import { VIEWER_ACCEPTS } from "#core/etcd/api/viewer.ts";
import { withDeadline } from "./deadline.ts";
import { jsonOf } from "./json_lines.ts";
import type { Json, NoResponse, Refused, RequestResult } from "./answer.ts";
import { type Endpoint, isMixedContent } from "./endpoints.ts";
import { type Login, needsLogin, TokenSource } from "./login.ts";

export type { Json, NoResponse, Refused, RequestResult } from "./answer.ts";

/** Longest answer that is read. A page of keys is far smaller. */
export const ANSWER_BYTES_MAX = 32 << 20;
const REQUEST_TIMEOUT_MS = 4_000;
const PROBE_MS_MAX = 2_000;
/** A closed port is probed at most once in this time. */
const PROBE_EVERY_MS = 10_000;

const OWN_HEADERS = { accept: VIEWER_ACCEPTS };
const FETCH_DEFAULTS: RequestInit = {
  credentials: "omit",
  referrerPolicy: "no-referrer",
  cache: "no-store",
  redirect: "error",
};

/** One member's gateway. Nothing here rejects or throws. */
export class Gateway {
  /** Called with each refusal that requires a login, and with null after each successful KV request. */
  onAccess: (refusal: Refused | null) => void = () => {};
  /** Asked before the password is sent. */
  mayLogIn: () => Promise<boolean> = () => Promise.resolve(true);
  readonly endpoint: Endpoint;
  /** What each path is appended to: the endpoint, or a URL with a secret that stands for it. */
  readonly base: string;
  readonly #signal: AbortSignal;
  /** When a probe last found no server, by the page's clock. */
  #probeFailedAtMs = -Infinity;
  readonly #tokens: TokenSource;

  /**
   * @param signal aborts all requests under way; later requests return silence.
   * @param login the user for the requests; null for none.
   */
  constructor(endpoint: Endpoint, signal: AbortSignal, login: Login | null = null, base: string = endpoint) {
    this.endpoint = endpoint;
    this.base = base;
    this.#signal = signal;
    this.#tokens = new TokenSource(login, async ({ name, password }) => {
      if (!await this.mayLogIn()) return { kind: "silent", why: "unreachable" };
      const init = { method: "POST", body: JSON.stringify({ name, password }) };
      return await this.#fetchJson("/v3/auth/authenticate", init, REQUEST_TIMEOUT_MS);
    });
  }

  /** Sends one JSON value and returns one: `ask("/v3/kv/put", { key, value })`. */
  async ask(path: string, body: Json, msMax = REQUEST_TIMEOUT_MS): Promise<RequestResult<Json>> {
    // A body without a content type of its own is sent as text/plain, which needs no CORS preflight. etcd
    // reads it as JSON.
    const init = { method: "POST", body: JSON.stringify(body) };
    const result = await this.#tokens.show(
      path,
      (headers) => this.#fetchJson(path, { ...init, headers: { ...OWN_HEADERS, ...headers } }, msMax),
    );
    if (result.kind === "refused" && needsLogin(result)) this.onAccess(result);
    else if (result.kind === "ok" && path.startsWith("/v3/kv/")) this.onAccess(null);
    return result;
  }

  get(path: string, msMax = REQUEST_TIMEOUT_MS): Promise<RequestResult<Json>> {
    return this.#fetchJson(path, { method: "GET" }, msMax);
  }

  /** Fetches a path as text. Returns null on any failure. */
  text(path: string): Promise<string | null> {
    return withDeadline(REQUEST_TIMEOUT_MS, async (signal) => {
      const opened = await this.#open(path, { method: "GET" }, signal);
      return opened.kind === "ok" ? await readBody(opened.value).catch(() => null) : null;
    });
  }

  /**
   * Opens a stream of lines. Returns the body of the answer, or the reason why there is none.
   * @param signal ends the stream.
   */
  open(
    path: string,
    init: RequestInit,
    signal: AbortSignal,
  ): Promise<RequestResult<ReadableStream<Uint8Array>>> {
    return this.#tokens.show(
      path,
      (headers) => this.#open(path, { ...init, headers: { ...OWN_HEADERS, ...headers } }, signal),
    );
  }

  async #open(
    path: string,
    init: RequestInit,
    signal: AbortSignal,
  ): Promise<RequestResult<ReadableStream<Uint8Array>>> {
    try {
      const response = await fetch(this.base + path, {
        ...FETCH_DEFAULTS,
        ...init,
        signal: AbortSignal.any([signal, this.#signal]),
      });
      if (!response.ok) return refusalOf(response.status, await readBody(response.body));
      return response.body === null
        ? { kind: "silent", why: "foreign" }
        : { kind: "ok", value: response.body };
    } catch (error) {
      return await this.#diagnoseFailure(error);
    }
  }

  async #fetchJson(path: string, init: RequestInit, msMax: number): Promise<RequestResult<Json>> {
    try {
      return await withDeadline(msMax, async (deadline) => {
        const signal = AbortSignal.any([this.#signal, deadline]);
        const response = await fetch(this.base + path, { ...FETCH_DEFAULTS, ...init, signal });
        const text = await readBody(response.body);
        if (!response.ok) return refusalOf(response.status, text);
        const json = jsonOf(text);
        return json === null ? { kind: "silent", why: "foreign" } : { kind: "ok", value: json };
      });
    } catch (error) {
      return await this.#diagnoseFailure(error);
    }
  }

  /**
   * A browser reports a closed port and a forbidden answer as the same error. Only a request in no-cors mode
   * distinguishes them.
   */
  async #diagnoseFailure(error: unknown): Promise<NoResponse> {
    const why = (error as Error).name;
    if (error instanceof TooLarge) return { kind: "silent", why: "tooLarge" };
    if (why === "TimeoutError") return { kind: "silent", why: "timeout" };
    if (why === "AbortError" || this.#signal.aborted) return { kind: "silent", why: "unreachable" };
    if (await this.#probe()) return { kind: "silent", why: "cors" };
    // Newer browsers allow mixed content on the local network, so it is only one possible cause.
    const mayBeBlocked = isMixedContent(this.endpoint, globalThis.location?.protocol ?? "");
    return { kind: "silent", why: mayBeBlocked ? "mixed" : "unreachable" };
  }

  async #probe(): Promise<boolean> {
    if (performance.now() - this.#probeFailedAtMs < PROBE_EVERY_MS) return false;
    try {
      const signal = AbortSignal.any([this.#signal, AbortSignal.timeout(PROBE_MS_MAX)]);
      // In no-cors mode the browser accepts no other redirect mode than "follow".
      const init: RequestInit = { ...FETCH_DEFAULTS, redirect: "follow", mode: "no-cors", signal };
      const seen = await fetch(`${this.base}/version`, init);
      if (seen.type === "opaque") return true;
    } catch {
      // No server answers at this address.
    }
    this.#probeFailedAtMs = performance.now();
    return false;
  }
}

class TooLarge extends Error {}

async function readBody(body: ReadableStream<Uint8Array> | null): Promise<string> {
  if (body === null) return "";
  const decoder = new TextDecoder();
  const reader = body.getReader();
  let text = "", bytes = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return text + decoder.decode();
    bytes += value.length;
    if (bytes > ANSWER_BYTES_MAX) {
      await reader.cancel();
      throw new TooLarge();
    }
    text += decoder.decode(value, { stream: true });
  }
}

/** {"error": "…", "code": 14} since etcd 3.0; later releases send only `message`. */
function refusalOf(status: number, text: string): Refused | NoResponse {
  const json = jsonOf(text);
  const message = json?.["message"] ?? json?.["error"];
  if (typeof message === "string") return { kind: "refused", message, status };
  if (status === 403 && text.includes("--cors")) return { kind: "silent", why: "origin" };
  if (status === 421 && text.includes("--host-whitelist")) return { kind: "silent", why: "host" };
  // A proxy answers for a member that is down.
  if (status === 502) return { kind: "silent", why: "unreachable" };
  return status === 503 && json !== null
    ? { kind: "refused", message: JSON.stringify(json), status }
    : { kind: "silent", why: "foreign" };
}
