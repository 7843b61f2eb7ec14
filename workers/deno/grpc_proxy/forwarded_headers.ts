// The headers of a client that the proxy forwards: its token, and whether it requires a leader.
// (proxy/grpcproxy: withClientAuthToken)

import type { Header, HeaderMap } from "../http2/header_map.ts";

export type Metadata = HeaderMap;

const NAMES = ["token", "authorization", "hasleader"];

export function forwardedHeaders(metadata: Metadata): readonly Header[] {
  return NAMES.flatMap((name): Header[] => metadata.has(name) ? [[name, metadata.get(name)!]] : []);
}
