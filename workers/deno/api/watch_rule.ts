// Who may watch a member, and who may partition it. SECURITY.md states the rule.

import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import type { Endpoint } from "#core/etcd/flags/urls.ts";
import type { FaultObjection } from "#core/etcd/link_faults.ts";

/** Without the JSON gateway, a web page cannot read the keys, so it must not see them in the trace. */
export function tracesByDefault({ isTraceGiven, jsonGateway }: MemberConfig): boolean {
  return !isTraceGiven && jsonGateway;
}

/** Why the member's flags rule out faults; null if any local program could remove members anyway. */
export function flagObjection(config: MemberConfig): FaultObjection | null {
  const urls = [...config.listenClientUrls, ...config.recent.listenClientHttpUrls];
  if (!urls.some((url) => admitsAnyProgram(url, config))) return "faultsClosed";
  const isTraceOff = config.isTraceGiven && !config.traceServed;
  if (isTraceOff) return config.jsonGateway ? "faultsTraceOff" : "faultsBothOff";
  return config.jsonGateway ? null : "faultsNoGateway";
}

/** A socket file has permissions. As in etcd, trusted authorities alone make a certificate necessary. */
function admitsAnyProgram({ scheme }: Endpoint, { clientTls }: MemberConfig): boolean {
  const needsCertificate = clientTls.clientCertAuth || clientTls.trustedCaFile !== "";
  return scheme === "http" || (scheme === "https" && !needsCertificate);
}
