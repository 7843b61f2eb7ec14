// Kubernetes' API server, controller manager and scheduler on loopback, with a small client.

import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import type { MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { freePortRange } from "#workers/tools/local_members/ports.ts";
import { waitFor } from "#workers/tools/local_cluster/client/waiting.ts";
import type { Bench } from "../support/tools.ts";

export const PROGRAMS = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

/** Repeats the check until it does not throw. */
export function holds(what: string, check: () => Promise<unknown>): Promise<void> {
  const later = (error: unknown) => new Promise<string>((resolve) => setTimeout(resolve, 500, String(error)));
  return waitFor(what, () => check().then(() => null, later), { timeoutMs: 240_000, onWait: console.log });
}

export class ControlPlane {
  readonly #bench: Bench;
  readonly #endpoints: string;
  readonly #port = freePortRange(1);
  readonly #url = `https://127.0.0.1:${this.#port}`;
  readonly #token = crypto.randomUUID();
  #client: Deno.HttpClient | undefined;

  constructor(bench: Bench, endpoints: readonly string[]) {
    this.#bench = bench;
    this.#endpoints = endpoints.join();
    const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
    const config = {
      "current-context": "test",
      contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
      users: [{ name: "test", user: { token: this.#token } }],
      clusters: [{ name: "test", cluster: { server: this.#url, "certificate-authority": "apiserver.crt" } }],
    };
    Deno.writeTextFileSync(
      `${bench.root}/account.key`,
      String(privateKey.export({ type: "pkcs1", format: "pem" })),
    );
    Deno.writeTextFileSync(`${bench.root}/tokens`, `${this.#token},admin,1,system:masters\n`);
    Deno.writeTextFileSync(`${bench.root}/config`, JSON.stringify(config));
  }

  async startApiServer(...flags: string[]): Promise<MemberProcess> {
    const { root } = this.#bench;
    const server = this.#bench.run("kube-apiserver", [
      `--etcd-servers=${this.#endpoints}`,
      "--etcd-compaction-interval=20s",
      "--bind-address=127.0.0.1",
      "--advertise-address=127.0.0.1",
      `--secure-port=${this.#port}`,
      "--endpoint-reconciler-type=none",
      `--cert-dir=${root}`,
      `--token-auth-file=${root}/tokens`,
      "--authorization-mode=RBAC",
      `--service-account-key-file=${root}/account.key`,
      `--service-account-signing-key-file=${root}/account.key`,
      `--service-account-issuer=${this.#url}`,
      "--service-cluster-ip-range=10.0.0.0/24",
      "--disable-admission-plugins=TaintNodesByCondition",
      ...flags,
    ]);
    await server.printed(/Serving securely/);
    this.#client ??= Deno.createHttpClient({ caCerts: [Deno.readTextFileSync(`${root}/apiserver.crt`)] });
    await holds("the API server", async () => (await this.request("/readyz")).text());
    return server;
  }

  startControllers(): void {
    const { root } = this.#bench;
    // By default, they exit after ten seconds without renewing their leadership.
    const flags = [
      `--kubeconfig=${root}/config`,
      "--secure-port=0",
      "--leader-elect-lease-duration=400s",
      "--leader-elect-renew-deadline=360s",
    ];
    this.#bench.run("kube-scheduler", flags);
    this.#bench.run("kube-controller-manager", [
      ...flags,
      "--controllers=*,-nodelifecycle",
      `--flex-volume-plugin-dir=${root}/flex`,
    ]);
  }

  async request(path: string, init: RequestInit = {}): Promise<Response> {
    const headers = {
      authorization: `Bearer ${this.#token}`,
      "content-type": "application/apply-patch+yaml",
    };
    const response = await fetch(this.#url + path, {
      signal: AbortSignal.timeout(20_000),
      ...init,
      headers,
      client: this.#client!,
    });
    if (!response.ok) assert.fail(`${path}: ${response.status} ${await response.text()}`);
    return response;
  }

  /** Server-side apply, which is safe to repeat. */
  apply(path: string, object: { metadata?: object; [field: string]: unknown }): Promise<void> {
    const metadata = { name: path.replace(/\/status$/, "").split("/").at(-1), ...object.metadata };
    const init = { method: "PATCH", body: JSON.stringify({ apiVersion: "v1", ...object, metadata }) };
    return holds(path, async () => (await this.request(`${path}?fieldManager=test`, init)).text());
  }

  /**
   * Reads a paginated list.
   * @param path must already contain a query string.
   */
  async namesAt(path: string): Promise<string[]> {
    const names: string[] = [];
    for (let next = ""; next !== undefined;) {
      const { items, metadata } = await (await this.request(`${path}&limit=70&continue=${next}`)).json();
      for (const item of items) names.push(item.metadata.name);
      next = metadata.continue;
    }
    return names.sort();
  }
}
