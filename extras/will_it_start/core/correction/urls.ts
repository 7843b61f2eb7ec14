// Writes a URL from its parts.

import type { Endpoint } from "#core/etcd/flags/urls.ts";

export function urlOf({ scheme, host, port }: Omit<Endpoint, "url">): string {
  const isIpv6 = host.includes(":");
  return isIpv6 ? `${scheme}://[${host}]:${port}` : `${scheme}://${host}:${port}`;
}
