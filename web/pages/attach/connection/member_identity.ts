// Which member answers at an endpoint, asked without a login.

import type { Endpoint } from "./endpoints.ts";
import { Gateway } from "./gateway.ts";
import { type HexId, readStatus } from "./responses.ts";

/** Null if none answers, or if it does not tell. */
export async function memberIdAt(endpoint: Endpoint, signal: AbortSignal): Promise<HexId | null> {
  const gateway = new Gateway(endpoint, signal);
  const status = await gateway.ask("/v3/maintenance/status", {});
  if (status.kind === "ok") return readStatus(status.value)?.header.memberId ?? null;
  if (status.kind === "silent") return null;
  // Since etcd 3.5, the status needs a login. This page does not.
  const vars = await gateway.get("/debug/vars");
  const { id } = Object(vars.kind === "ok" && vars.value["raft.status"]);
  return typeof id === "string" ? id : null;
}
