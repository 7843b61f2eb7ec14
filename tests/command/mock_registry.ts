// A registry of tiny packages on loopback, behind what a campus puts in front of one: TLS with a private CA, a
// path, a login and a proxy. The proxy forwards only to this registry, whatever host it is asked for.

import type { Buffer } from "node:buffer";
import { createHash } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import { type AddressInfo, connect } from "node:net";
import { basename } from "node:path";
import { gzipSync } from "node:zlib";
import { createTar } from "nanotar";
import type { Certificate } from "../tcp/credentials/certificates.ts";

export const TOKEN = "registry-secret", PROXY_LOGIN = "student:proxy-secret";
/** Under this path, the registry asks for the token. */
export const PRIVATE_PATH = "/repository/private/";

export class MockRegistry {
  readonly #tarballs = new Map<string, Map<string, Buffer>>();
  readonly #manifests = new Map<string, object>();
  readonly #stalled = new Map<string, () => void>();
  readonly #servers: Readonly<Record<"http" | "https" | "proxy", http.Server>>;

  private constructor({ cert, key }: Certificate) {
    const serve: http.RequestListener = (request, response) => this.#serve(request, response);
    this.#servers = {
      http: http.createServer(serve),
      https: https.createServer(
        { cert: Deno.readTextFileSync(cert), key: Deno.readTextFileSync(key) },
        serve,
      ),
      proxy: http.createServer((request, response) =>
        this.#admits(request) ? serve(request, response) : response.writeHead(407).end()
      ),
    };
    this.#servers.proxy.on("connect", (request, socket) => {
      socket.on("error", () => {});
      if (!this.#admits(request)) return void socket.end("HTTP/1.1 407 Log in\r\n\r\n");
      const upstream = connect(this.port("https"), "127.0.0.1").on("error", () => socket.destroy());
      socket.write("HTTP/1.1 200 OK\r\n\r\n");
      socket.pipe(upstream).pipe(socket);
    });
  }

  static async start(certificate: Certificate): Promise<MockRegistry> {
    const registry = new MockRegistry(certificate);
    for (const server of Object.values(registry.#servers)) {
      await once(server.listen(0, "127.0.0.1"), "listening");
    }
    return registry;
  }

  port(kind: "http" | "https" | "proxy"): number {
    return (this.#servers[kind].address() as AddressInfo).port;
  }

  /** Returns the package's integrity, which is the same for the same files. */
  publish(manifest: { name: string; version: string }, files: Record<string, string>): string {
    const entries = Object.entries({ "package.json": JSON.stringify(manifest), ...files })
      .map(([name, data]) => ({ name: `package/${name}`, data, attrs: { mode: "755", mtime: 1 } }));
    const tarball = gzipSync(createTar(entries)), { name, version } = manifest;
    this.#manifests.set(`${name}@${version}`, manifest);
    this.#tarballs.set(name, (this.#tarballs.get(name) ?? new Map()).set(version, tarball));
    return integrityOf(tarball);
  }

  unpublish(name: string): void {
    this.#tarballs.delete(name);
  }

  /** Leaves the next download of this package unanswered. Resolves when it is asked for. */
  stall(name: string): Promise<void> {
    return new Promise((resolve) => this.#stalled.set(name, resolve));
  }

  close(): void {
    for (const server of Object.values(this.#servers)) server.close().closeAllConnections();
  }

  #admits({ headers }: http.IncomingMessage): boolean {
    return headers["proxy-authorization"] === `Basic ${btoa(PROXY_LOGIN)}`;
  }

  #serve({ url, headers, socket }: http.IncomingMessage, response: http.ServerResponse): void {
    const { origin, pathname } = new URL(
      url!,
      `${"encrypted" in socket ? "https" : "http"}://${headers.host}`,
    );
    const base = pathname.startsWith(PRIVATE_PATH) ? PRIVATE_PATH : "/";
    if (base === PRIVATE_PATH && headers.authorization !== `Bearer ${TOKEN}`) {
      return void response.writeHead(401).end();
    }
    const [name, file] = decodeURIComponent(pathname.slice(base.length)).split("/-/") as [string, string?];
    const tarballs = this.#tarballs.get(name);
    if (tarballs === undefined) return void response.writeHead(404).end();
    if (file !== undefined) {
      this.#stalled.get(name)?.();
      if (this.#stalled.delete(name)) return;
      const version = /[\d.]+(?=\.tgz$)/.exec(file)![0];
      return void response.end(tarballs.get(version));
    }
    const versions = [...tarballs].map(([version, bytes]) => {
      const dist = {
        tarball: `${origin}${base}${name}/-/${basename(name)}-${version}.tgz`,
        integrity: integrityOf(bytes),
      };
      return [version, { ...this.#manifests.get(`${name}@${version}`), dist }];
    });
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify({ name, "dist-tags": {}, versions: Object.fromEntries(versions) }));
  }
}

function integrityOf(bytes: Buffer): string {
  return `sha512-${createHash("sha512").update(bytes).digest("base64")}`;
}
