// HTTP requests to a local member, whether Flotilla's or etcd. They use node:http, because fetch would send
// them to $http_proxy.

import { VIEWER_ACCEPTS } from "#core/etcd/api/viewer.ts";
import { setTimeout as sleep } from "node:timers/promises";
import http from "node:http";
import { text } from "node:stream/consumers";
import { abortRequest } from "#workers/deno/net/abort_request.ts";

export const TIMEOUT_MS = 1_500;
// An agent turns Nagle's algorithm off by default.
const agent = new http.Agent({ keepAlive: true });

export interface StatusResponse {
  readonly header: { readonly member_id: string };
  readonly leader: string;
  readonly version: string;
}

export interface RequestOptions {
  readonly timeoutMs?: number;
  /** From /v3/auth/authenticate. */
  readonly token?: string | undefined;
}

/**
 * @param body makes it a POST.
 * @returns the JSON response. It has the field `error` only if the request failed.
 */
export async function askMember<T extends object = StatusResponse>(
  clientUrl: string,
  path: string,
  body?: object,
  options: RequestOptions = {},
): Promise<Partial<T> & { readonly error?: string }> {
  const failure = (error: string) => ({ error } as Partial<T> & { error: string });
  try {
    const { status, content } = await request(clientUrl + path, body, options);
    if (!content.startsWith("{")) return failure(`HTTP ${status}: ${content.trim().slice(0, 200)}`);
    const answer = JSON.parse(content);
    // A stream, such as a lease's keep-alive, reports its error as an object.
    if (answer.error?.message) return failure(answer.error.message);
    return status === 200
      ? answer
      : failure(String(answer.message ?? answer.error ?? answer.reason ?? status));
  } catch (error) {
    const { code, message } = error as Error & { code?: string };
    return failure(code === "ECONNREFUSED" ? "connection refused" : message);
  }
}

/** Rejects if no complete response arrives in time. */
export function request(
  url: string,
  body?: object,
  { timeoutMs = TIMEOUT_MS, token }: RequestOptions = {},
): Promise<{ readonly status: number; readonly content: string }> {
  const { promise, resolve, reject } = Promise.withResolvers<{ status: number; content: string }>();
  const options = {
    agent,
    method: body ? "POST" : "GET",
    headers: { accept: VIEWER_ACCEPTS, ...token && { authorization: token } },
  };
  const sent = http.request(url, options, (response) => {
    text(response).then((content) => resolve({ status: response.statusCode!, content }), reject);
  });
  const timer = setTimeout(() => {
    reject(new Error(`no response within ${timeoutMs / 1000} s`));
    abortRequest(sent);
  }, timeoutMs);
  sent.on("error", reject).end(body && JSON.stringify(body));
  return promise.finally(() => clearTimeout(timer));
}

/**
 * Repeats a request until it returns true.
 * @returns false when `isOver` says so first.
 */
export async function until(isDone: () => Promise<boolean>, isOver: () => boolean): Promise<boolean> {
  while (!isOver()) {
    if (await isDone()) return true;
    await sleep(50);
  }
  return false;
}
