// Which requests need a logged-in user or root, apart from key permissions. Every emulated release has these
// guards, which etcd added in 3.4.42 and 3.5.28 (CVE-2026-33413). They run before a request is proposed, so
// committed entries apply as they always did. (v3rpc/maintenance.go, etcdserver/v3_server.go)

import type { ReleaseName } from "../release.ts";

export type RequestGuard = "root" | "anyUser";

/** Who may make the request while authentication is on; null where its own rules decide. */
export function guardOf(
  request: { readonly kind: string; readonly action?: string },
  release: ReleaseName,
): RequestGuard | null {
  switch (request.kind) {
    case "compact":
    case "moveLeader":
      return "root";
    case "status":
      return release === "3.5" ? "root" : "anyUser";
    case "alarm":
      return request.action === "get" ? "anyUser" : "root";
    case "memberList":
    case "leaseGrant":
    case "leaseRevoke":
    case "leaseKeepAlive":
    case "leaseTimeToLive":
    case "leaseLeases":
      return "anyUser";
    default:
      return null;
  }
}
