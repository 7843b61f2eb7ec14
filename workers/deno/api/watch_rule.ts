// Who may watch a member, and who may partition it. SECURITY.md states the rule.

import { FLOTILLA } from "#core/base/command_name.ts";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import type { Endpoint } from "#core/etcd/flags/urls.ts";

/** Without the JSON gateway, a web page cannot read the keys, so it must not see them in the trace. */
export function tracesByDefault({ isTraceGiven, jsonGateway }: MemberConfig): boolean {
  return !isTraceGiven && jsonGateway;
}

/** Why the member's flags rule out faults; null if any local program could remove members anyway. */
export function flagObjection(config: MemberConfig): string | null {
  const urls = [...config.listenClientUrls, ...config.recent.listenClientHttpUrls];
  if (!urls.some((url) => admitsAnyProgram(url, config))) {
    return "faults are off, because this member takes only clients with a certificate or a socket file";
  }
  const isTraceOff = config.isTraceGiven && !config.traceServed;
  const remedies = [
    ...(isTraceOff ? ["without --experimental-flotilla-trace=false (also in its member/start.json)"] : []),
    ...(config.jsonGateway ? [] : ["with --enable-grpc-gateway"]),
  ];
  return remedies.length === 0
    ? null
    : `faults are off by this member's flags; start it ${remedies.join(" and ")}`;
}

export const AUTH_OBJECTION =
  `faults cannot be injected while authentication is on; turn it off with ${FLOTILLA} ctl --user root auth disable`;

/** A socket file has permissions. As in etcd, trusted authorities alone make a certificate necessary. */
function admitsAnyProgram({ scheme }: Endpoint, { clientTls }: MemberConfig): boolean {
  const needsCertificate = clientTls.clientCertAuth || clientTls.trustedCaFile !== "";
  return scheme === "http" || (scheme === "https" && !needsCertificate);
}
