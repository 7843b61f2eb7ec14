// Serves the URL that `cluster start` or `cluster view` prints.
// It redirects to the live view and executes that view's
// commands.
// Any web page can send requests to loopback or use DNS rebinding. A request must therefore have this
// server's Host, the token from the printed URL and, except for the initial redirect, the live view's Origin.

import type { LocalStatus } from "#core/cluster/local_status.ts";
import type { ServedPage } from "../../cli/page_server.ts";
import { ClusterError } from "../text/cluster_error.ts";
import type { ClusterOperator } from "../managed/cluster_operator.ts";
import { serveBridge } from "./etcd_bridge.ts";
import { HOST } from "../processes/members.ts";
import { readPageRequest } from "./page_request.ts";
import { admit } from "#workers/routes/admit.js";
import { ROUTES } from "#workers/routes/routes.js";
import { afterSecret, newSecret } from "#workers/routes/secret.js";

const BODY_BYTES_MAX = 16_384;

/** A cluster that this process runs, or one that runs elsewhere. */
export interface Shown extends Pick<ClusterOperator, "status" | "act"> {
  /** For a cluster that does not follow its members by itself. */
  readonly beforeStatus?: () => Promise<void>;
  readonly cutAtMs?: number | undefined;
}

export class PageControl {
  /** Includes the token. */
  readonly url: string;
  readonly #cluster: Shown;
  readonly #servePage: () => Promise<ServedPage>;
  readonly #token = newSecret();
  readonly #abort = new AbortController();
  readonly #host: string;
  #page: Promise<ServedPage> | null = null;
  #origin: string | null = null;
  /** By client URL; null if the page reads the members itself. */
  readonly #bridges: Map<string, string> | null;

  /** @param servePage is called at the first visit: in a checkout, it bundles the page. */
  constructor(cluster: Shown, servePage: () => Promise<ServedPage>, { runsEtcd = false } = {}) {
    this.#bridges = runsEtcd ? new Map() : null;
    this.#cluster = cluster;
    this.#servePage = servePage;
    const options = { hostname: HOST, port: 0, signal: this.#abort.signal, onListen: () => {} };
    this.#host = `${HOST}:${Deno.serve(options, (request) => this.#answer(request)).addr.port}`;
    this.url = `http://${this.#host}/${this.#token}`;
  }

  async close(): Promise<void> {
    this.#abort.abort();
    (await this.#page?.catch(() => null))?.close();
  }

  async #answer(request: Request): Promise<Response> {
    const { method, url } = request, sent = Object.fromEntries(request.headers), { origin, host } = sent;
    const origins = this.#origin === null ? [] : [this.#origin];
    const route = admit(ROUTES.liveView, { method, url, headers: sent }, { origins });
    if (route.name === null || host !== this.#host || afterSecret(route.path, this.#token) === null) {
      return refused();
    }
    if (route.name === "redirect") return origin === undefined ? await this.#redirectToPage() : refused();
    if (origin !== this.#origin) return refused();
    const headers = { "access-control-allow-origin": origin, "cache-control": "no-store" };
    try {
      if (request.method === "POST") await this.#act(request);
      else await this.#cluster.beforeStatus?.();
      return Response.json(this.#statusFor(origin), { headers });
    } catch (error) {
      if (!(error instanceof ClusterError)) throw error;
      return Response.json({ error: error.message }, { status: 400, headers });
    }
  }

  #statusFor(origin: string): LocalStatus {
    const status = { ...this.#cluster.status, cutAtMs: this.#cluster.cutAtMs };
    if (this.#bridges === null) return status;
    const access = { secret: this.#token, origin, signal: this.#abort.signal };
    for (const { clientUrl } of status.members) {
      this.#bridges.getOrInsertComputed(clientUrl, () => serveBridge(clientUrl, access));
    }
    return { ...status, bridges: Object.fromEntries(this.#bridges) };
  }

  async #redirectToPage(): Promise<Response> {
    const { url } = await (this.#page ??= this.#servePage());
    if (!URL.canParse(url)) {
      return new Response("The page could not be served; the terminal says why.", { status: 500 });
    }
    this.#origin = new URL(url).origin;
    const location = `${url}#/attach?${new URLSearchParams({
      [this.#cluster.status.isByHand ? "view" : "control"]: this.url,
    })}`;
    return new Response(null, { status: 303, headers: { location, "referrer-policy": "no-referrer" } });
  }

  /** @throws ClusterError */
  async #act(request: Request): Promise<void> {
    const length = Number(request.headers.get("content-length") ?? Infinity);
    const body: unknown = length <= BODY_BYTES_MAX ? await request.json().catch(() => null) : null;
    const { members, unmanaged } = this.#cluster.status;
    const { commands, login } = readPageRequest(body, [...members.map(({ name }) => name), ...unmanaged]);
    await this.#cluster.act(commands, { login });
  }
}

function refused(): Response {
  return new Response("Open the address that the command printed.", { status: 403 });
}
