// The terminal's requests that are no actions: they have no chapter, and Undo passes over them.

import { summaryOf } from "#core/member/clients/request_facts.ts";
import type { ClientRequest } from "#core/member/io.ts";

const QUERIES: readonly ClientRequest["kind"][] = [
  "authenticate",
  "authStatus",
  "hash",
  "hashKv",
  "leaseKeepAlive",
  "leaseLeases",
  "leaseTimeToLive",
  "memberList",
  "roleGet",
  "roleList",
  "status",
  "userGet",
  "userList",
];

export function isQuery(request: ClientRequest): boolean {
  if (request.kind === "alarm") return request.action === "get";
  // A read of some keys has a chapter, and one of all keys has none.
  return request.kind === "range" ? summaryOf(request) === undefined : QUERIES.includes(request.kind);
}
