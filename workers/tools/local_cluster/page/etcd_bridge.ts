// Lets the live view read and change one real etcd member, whose own JSON gateway is off. Each member has a port of
// its own, because a browser opens only six connections to one, and a paused member would hold them all.

import type { JsonValue } from "@bufbuild/protobuf";
import { utf8 } from "#core/base/bytes.ts";
import { GRPC_CODE_NUMBER } from "#core/base/etcd_error.ts";
import { parseJsonExactly } from "#core/member/wire/json_numbers.ts";
import { gatewayMethodOf } from "#workers/deno/api/json_routes.ts";
import { admit } from "#workers/routes/admit.js";
import { ROUTES } from "#workers/routes/routes.js";
import { afterSecret } from "#workers/routes/secret.js";
import { request as httpRequest } from "../client/gateway.ts";
import { openCall } from "../client/member_calls.ts";
import { HOST } from "../processes/members.ts";

/** Above etcd's largest request, in base64. */
const BODY_BYTES_MAX = 4 * 1024 * 1024;
/** A watch whose page has left this many responses unread is ended, and the page opens another. */
const UNREAD_COUNT_MAX = 4_096;
/** Longer than the live view waits for anything. */
const FIRST_RESPONSE_MS_MAX = 150_000;
/** The live view takes this status for a member that is down. */
const BAD_GATEWAY = 502;

export interface BridgeAccess {
  readonly secret: string;
  /** That of the live view. */
  readonly origin: string;
  /** Closes the bridge. */
  readonly signal: AbortSignal;
}

/** @returns the URL that stands for the member's client URL. It includes the secret. */
export function serveBridge(clientUrl: string, { secret, origin, signal }: BridgeAccess): string {
  const server = Deno.serve({ hostname: HOST, port: 0, signal, onListen: () => {} }, async (request) => {
    const { method, url } = request, headers = Object.fromEntries(request.headers);
    const route = admit(ROUTES.etcdBridge, { method, url, headers }, { origins: [origin] });
    const path = route.name === null ? null : afterSecret(route.path, secret);
    if (path === null) return new Response("Open the address that the command printed.", { status: 403 });
    const response = route.name === "preflight"
      ? new Response(null, { headers: { "access-control-allow-headers": "authorization" } })
      : await (route.name === "page" ? page(clientUrl + path) : call(clientUrl, { path, request }));
    response.headers.set("access-control-allow-origin", origin);
    return response;
  });
  return `http://${HOST}:${server.addr.port}/${secret}`;
}

function page(url: string): Promise<Response> {
  return httpRequest(url).then(
    ({ status, content }) => new Response(content, { status }),
    () => new Response(null, { status: BAD_GATEWAY }),
  );
}

async function call(
  clientUrl: string,
  { path, request }: { readonly path: string; readonly request: Request },
): Promise<Response> {
  const method = gatewayMethodOf(path);
  if (method === undefined) return failure("Not Found", 404);
  if (!(Number(request.headers.get("content-length") ?? Infinity) <= BODY_BYTES_MAX)) {
    return failure("etcdserver: request is too large", 400);
  }
  try {
    const body = parseJsonExactly(await request.text()) as JsonValue;
    const token = request.headers.get("authorization") ?? undefined;
    return await forward(clientUrl, { path, body, token }, method.methodKind !== "unary");
  } catch (error) {
    return failure((error as Error).message, 400);
  }
}

/** Resolves at the first response of the member. A stream's responses are lines, as at etcd's gateway. */
function forward(
  clientUrl: string,
  asked: Parameters<typeof openCall>[1],
  isStream: boolean,
): Promise<Response> {
  const { promise, resolve } = Promise.withResolvers<Response>();
  /** Null once the call is over. */
  let lines: ReadableStreamDefaultController<Uint8Array> | null = null;
  const body = new ReadableStream<Uint8Array>({
    start: (controller) => void (lines = controller),
    cancel() {
      lines = null;
      cancel();
    },
  });
  const end = (responseIfFirst: Response) => {
    clearTimeout(timer);
    cancel();
    lines?.close();
    lines = null;
    resolve(responseIfFirst);
  };
  const noResponse = () => end(new Response(null, { status: BAD_GATEWAY }));
  const cancel = openCall(clientUrl, asked, {
    onValue(value) {
      clearTimeout(timer);
      lines?.enqueue(utf8(`${JSON.stringify(isStream ? { result: value } : value)}\n`));
      resolve(response);
      if ((lines?.desiredSize ?? 0) < -UNREAD_COUNT_MAX) noResponse();
    },
    onEnd(code, message) {
      if (message === null) return noResponse();
      end(failure(message, code === "unavailable" ? 503 : 400, GRPC_CODE_NUMBER[code]));
    },
  });
  const response = new Response(body, { headers: { "content-type": "application/json" } });
  const timer = setTimeout(noResponse, FIRST_RESPONSE_MS_MAX);
  return promise;
}

function failure(message: string, status: number, code = GRPC_CODE_NUMBER.invalidArgument): Response {
  return Response.json({ error: message, message, code }, { status });
}
