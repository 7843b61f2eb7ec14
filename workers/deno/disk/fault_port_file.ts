// `cluster run` connects only to loopback. A member that serves no HTTP there cannot be asked for the port of its
// fault listener, so it leaves the number in its data directory while it runs, like a PID file.

import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import { isWildcardHost } from "#core/etcd/flags/urls.ts";

const pathIn = (dataDir: string) => `${dataDir}/member/fault_port`;

/** @param port null when the listener closes. */
export function recordFaultPort(config: MemberConfig, port: number | null): void {
  try {
    if (port === null || canBeAsked(config)) Deno.removeSync(pathIn(config.dataDir));
    else Deno.writeTextFileSync(pathIn(config.dataDir), `${port}\n`);
  } catch {
    // The file is absent, or the disk is full. The member works without it.
  }
}

/** After a crash, the port may be closed, or another program's. */
export function recordedFaultPort(dataDir: string): number | null {
  try {
    return Number(Deno.readTextFileSync(pathIn(dataDir))) || null;
  } catch {
    return null;
  }
}

function canBeAsked({ listenClientUrls, recent }: MemberConfig): boolean {
  const isGrpcAlone = recent.listenClientHttpUrls.length > 0;
  return !isGrpcAlone &&
    listenClientUrls.some(({ host }) =>
      host === "localhost" || host.startsWith("127.") || isWildcardHost(host)
    );
}
