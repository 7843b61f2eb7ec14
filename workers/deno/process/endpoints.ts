// Reads the value of --endpoints.

import { parseUrl } from "#core/etcd/flags/urls.ts";

/**
 * "A,B", with or without schemes, as client URLs, or the error in one of them.
 * @param scheme for endpoints without one. Without TLS flags, https:// is refused.
 */
export function readEndpoints(
  text: string,
  scheme: "http" | "https" | null = null,
): readonly string[] | { readonly why: string } {
  const urls: string[] = [];
  for (const part of text.split(",").map((part) => part.trim()).filter((part) => part !== "")) {
    const endpoint = parseUrl(part.includes("://") ? part : `${scheme ?? "http"}://${part}`);
    if ("why" in endpoint) return { why: `endpoint "${part}": ${endpoint.why}; write it as 127.0.0.1:2379` };
    if (endpoint.scheme !== "http" && (scheme === null || endpoint.scheme !== "https")) {
      return { why: `endpoint "${part}": ${endpoint.scheme}:// is not supported here; use http://` };
    }
    urls.push(endpoint.url);
  }
  return urls.length > 0 ? urls : { why: "no endpoints found; name some with --endpoints" };
}
