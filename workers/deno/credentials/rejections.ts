// Logs refused connections, with the address, the reason and what to do. Clients and peers retry several times a
// second, so the same refusal is repeated ever more rarely.

import { explainTls, type TlsProblem } from "#core/etcd/diagnosis/certificates.ts";
import { Reminders } from "#core/etcd/diagnosis/reminders.ts";
import type { StructuredLine } from "../process/log.ts";

/** The first byte of a TLS connection. No HTTP request begins with it. */
export const TLS_HANDSHAKE = 22;

export type WarnOfTls = (line: string, structured?: StructuredLine) => void;

export interface Remote {
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
  readonly servername?: string | false | null | undefined;
}

export type LogRejection = (remote: Remote, problem: TlsProblem) => void;

export function rejectionLog(port: "client" | "peer", warn: WarnOfTls): LogRejection {
  const reminders = new Reminders();
  return ({ remoteAddress, remotePort, servername }, problem) => {
    const { cause, remedy } = explainTls(problem, { port, checker: "this member" });
    if (!reminders.isDue(`${remoteAddress} ${cause.text}`, performance.now())) return;
    const address = remoteAddress === undefined
      ? ""
      : `${remoteAddress.replace(/^::ffff:/, "")}:${remotePort}`;
    warn(`rejected connection${address && ` from "${address}"`} (${cause.text}). ${remedy.text}`, {
      msg: `rejected connection on ${port} endpoint`,
      "remote-addr": address,
      "server-name": servername || "",
      error: cause.text,
      advice: remedy.text,
    });
  };
}
