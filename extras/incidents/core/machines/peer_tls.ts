// Simulates peer TLS as etcd does it: a member rereads its certificate for each connection, but reads its
// trusted CA only at startup. An open connection survives the expiry of a certificate.

import { resolvePath } from "./file_tree.ts";
import { type Certificate, certificateError, readPem } from "./certificates.ts";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import type { EtcdProcess } from "./etcd_process.ts";
import { HOME } from "./home.ts";
import type { Machine } from "./machine.ts";

export class PeerTls {
  readonly #authorities = new WeakMap<EtcdProcess, Certificate | null>();
  readonly #open = new WeakMap<EtcdProcess, WeakSet<EtcdProcess>>();

  /** Call this when a process has started. */
  started(etcd: EtcdProcess, machine: Machine): void {
    this.#authorities.set(etcd, authorityIn(machine, etcd.config));
  }

  /** Performs the handshake. Returns null on success, or else the error that each side sees. */
  connect(from: Machine, to: Machine, now: number): { readonly here: string; readonly there: string } | null {
    const [dialling, serving] = [from.etcd, to.etcd!];
    if (dialling !== null && this.#open.get(dialling)?.has(serving) === true) return null;
    const config = dialling?.config ?? from.loadedConfig();
    if (config.kind === "refused") return { here: config.message, there: "EOF" };
    const problem = this.#problem({ from, to, config, now });
    if (problem !== null || dialling === null) return problem;
    const open = this.#open.get(dialling) ?? new WeakSet();
    this.#open.set(dialling, open.add(serving));
    return null;
  }

  #problem({ from, to, config, now }: {
    readonly from: Machine;
    readonly to: Machine;
    readonly config: MemberConfig;
    readonly now: number;
  }): { readonly here: string; readonly there: string } | null {
    const serving = to.etcd!;
    const own = from.etcd === null ? authorityIn(from, config) : this.#authorities.get(from.etcd) ?? null;
    // With --peer-auto-tls a member makes its own certificate, and accepts every other.
    const server = config.peerTls.auto
      ? null
      : serving.config.peerTls.auto
      ? "x509: certificate signed by unknown authority"
      : keyMismatchError(to, serving.config) ??
        certificateError(certificateIn(to, serving.config), {
          authority: own,
          address: to.address,
          now,
          usage: "serverAuth",
        });
    if (server !== null) return { here: server, there: "remote error: tls: bad certificate" };
    const { auto, clientCertAuth, trustedCaFile } = serving.config.peerTls;
    if (auto || (!clientCertAuth && trustedCaFile === "")) return null;
    const authority = this.#authorities.get(serving) ?? null;
    const client = certificateIn(from, config);
    // etcd compares the addresses of a client, too, if its certificate names any. (pkg/transport:
    // checkCertSAN)
    const address = client === null || client.addresses.length === 0 ? null : from.address;
    const refused = keyMismatchError(from, config) ??
      certificateError(client, { authority, address, now, usage: "clientAuth" });
    if (refused === null) return null;
    return {
      here: "remote error: tls: bad certificate",
      there: `tls: failed to verify client certificate: ${refused}`,
    };
  }
}

/** The first file of the flags that cannot be read, as etcd complains about it; null when there is none. */
export function missingTlsFile(machine: Machine, { peerTls }: MemberConfig): string | null {
  if (peerTls.auto) return null;
  const files = [peerTls.certFile, peerTls.keyFile, peerTls.trustedCaFile].filter((file) => file !== "");
  const missing = files.find((file) => !machine.files.exists(resolvePath(HOME, file)));
  return missing === undefined ? null : `open ${missing}: no such file or directory`;
}

/** The error for a certificate that does not match its private key; null if it matches. */
function keyMismatchError(machine: Machine, config: MemberConfig): string | null {
  const certificate = certificateIn(machine, config);
  const key = readPem(machine.readText(resolvePath(HOME, config.peerTls.keyFile)), "key");
  return certificate === null || certificate.key === key?.key
    ? null
    : "tls: private key does not match public key";
}

function certificateIn(machine: Machine, { peerTls }: MemberConfig): Certificate | null {
  return readPem(machine.readText(resolvePath(HOME, peerTls.certFile)), "certificate");
}

function authorityIn(machine: Machine, { peerTls }: MemberConfig): Certificate | null {
  return readPem(machine.readText(resolvePath(HOME, peerTls.trustedCaFile)), "certificate");
}
