// The headers of a client that the proxy forwards: its token, and whether it requires a leader.
// (proxy/grpcproxy: withClientAuthToken)

import { REQUIRE_LEADER } from "../client/grpc_channel.ts";
import type { Header, HeaderMap } from "../http2/header_map.ts";

export type Metadata = HeaderMap;

const TOKEN_NAMES = ["token", "authorization"];

export function forwardedHeaders(metadata: Metadata): readonly Header[] {
  const headers = tokenHeaders(metadata);
  return requiresLeader(metadata) ? [...headers, REQUIRE_LEADER] : headers;
}

export function tokenHeaders(metadata: Metadata): readonly Header[] {
  return TOKEN_NAMES.flatMap((name): Header[] => metadata.has(name) ? [[name, metadata.get(name)!]] : []);
}

export function requiresLeader(metadata: Metadata): boolean {
  const [name, value] = REQUIRE_LEADER;
  return metadata.get(name) === value;
}
